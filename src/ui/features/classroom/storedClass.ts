/** Persists the tab's class in sessionStorage, so that it survives a reload. Read at startup, so it must stay small. */
import type { VoteCounts } from './voteCounts.ts';

const KEY = 'etcdscope.class';

export interface StoredClass {
  /** Name of the channel to the presenter notes. */
  readonly name: string;
  /** ms since 1970. */
  readonly begunAt: number;
  readonly minutes: number;
  /** Whether presentation mode was on before the class. */
  readonly wasLarge: boolean;
  /** By `questionKey`. */
  readonly votes: Readonly<Record<string, readonly VoteCounts[]>>;
}

/** Undefined: there is no class, or storage is unavailable. */
export function loadClass(): StoredClass | undefined {
  try {
    const stored = sessionStorage.getItem(KEY);
    return stored === null ? undefined : (JSON.parse(stored) as StoredClass); // only `saveClass` writes this key
  } catch {
    return undefined;
  }
}

export function saveClass(stored: StoredClass | undefined): void {
  try {
    if (stored === undefined) sessionStorage.removeItem(KEY);
    else sessionStorage.setItem(KEY, JSON.stringify(stored));
  } catch {
    // Forbidden or full: a reload ends the class.
  }
}

/** Persists the tab's class in sessionStorage, so that it survives a reload. Read at startup, so it must stay small. */

import { WEB_STORAGE } from '../../persistence/storage.ts';
import type { VoteCounts } from './voteCounts.ts';

export interface StoredClass {
  /** Name of the channel to the presenter notes. */
  readonly name: string;
  /** ms since 1970. */
  readonly begunAt: number;
  readonly minutes: number;
  /** Whether presentation mode was on before the class. */
  readonly wasLarge: boolean;
  /** By `questionKey` or `lessonQuestionKey`. */
  readonly votes: Readonly<Record<string, readonly VoteCounts[]>>;
}

/** Lasts as long as the page if storage refuses the class. */
let unstored: StoredClass | undefined;

/** Undefined: there is no class. */
export function loadClass(): StoredClass | undefined {
  return unstored ?? (WEB_STORAGE.classroom.read() as StoredClass | undefined); // only `saveClass` writes this item
}

export function saveClass(stored: StoredClass | undefined): void {
  unstored = WEB_STORAGE.classroom.write(stored) ? undefined : stored;
}

/** Persists lesson progress in localStorage. It never leaves the browser. */
import type { KeyValueStorage } from '../../core/stores/settings.ts';

/** A new format gets a new number. */
const KEY = 'etcdscope.lessons.1';

export interface Progress {
  /** The step seen last, from 0. */
  readonly step: number;
  readonly isDone: boolean;
  /** Its challenge was met. */
  readonly isMet: boolean;
}

/** By lesson id. */
export type ProgressByLesson = Readonly<Record<string, Progress>>;

/** Invalid records are ignored. */
export function readProgress(storage: KeyValueStorage | undefined): ProgressByLesson {
  try {
    const value: unknown = JSON.parse(storage?.getItem(KEY) ?? '{}');
    if (typeof value !== 'object' || value === null) return {};
    return Object.fromEntries(Object.entries(value).filter((entry): entry is [string, Progress] => isProgress(entry[1])));
  } catch {
    return {};
  }
}

/** `isDone` and `isMet` never go back to false. */
export function saveProgress(storage: KeyValueStorage | undefined, id: string, now: Partial<Progress>): void {
  const all = readProgress(storage);
  const { step = 0, isDone = false, isMet = false } = all[id] ?? {};
  const next: Progress = { step: now.step ?? step, isDone: isDone || now.isDone === true, isMet: isMet || now.isMet === true };
  try {
    storage?.setItem(KEY, JSON.stringify({ ...all, [id]: next }));
  } catch {
    // Forbidden or full: the lesson works without it.
  }
}

function isProgress(value: unknown): value is Progress {
  if (typeof value !== 'object' || value === null) return false;
  const { step, isDone, isMet } = value as Record<string, unknown>; // checked above to be an object
  return Number.isSafeInteger(step) && (step as number) >= 0 && typeof isDone === 'boolean' && typeof isMet === 'boolean';
}

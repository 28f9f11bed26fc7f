/** Persists the progress in lessons and drills in localStorage. It never leaves the browser. */

import type { LessonVersion } from '../core/stores/activity.ts';
import { WEB_STORAGE } from './storage.ts';

export interface LessonProgress {
  /** The step seen last, from 0. */
  readonly step: number;
  /** The version of the lesson that `step` refers to. */
  readonly version?: LessonVersion | undefined;
  readonly isDone: boolean;
  /** Its challenge was met. */
  readonly isMet: boolean;
}

/** By the id of the lesson or drill. */
export type ProgressByLesson = Readonly<Record<string, LessonProgress>>;

export function isInProgress(progress: LessonProgress | undefined): boolean {
  return progress !== undefined && !progress.isDone && progress.step > 0;
}

/** Invalid records are ignored. */
export function readProgress(): ProgressByLesson {
  const value = WEB_STORAGE.lessonProgress.read();
  if (typeof value !== 'object' || value === null) return {};
  return Object.fromEntries(Object.entries(value).filter((entry): entry is [string, LessonProgress] => isProgress(entry[1])));
}

/** `isDone` and `isMet` never go back to false. */
export function saveProgress(id: string, now: Partial<LessonProgress>): void {
  const all = readProgress();
  const { step = 0, version, isDone = false, isMet = false } = all[id] ?? {};
  const next: LessonProgress = {
    step: now.step ?? step,
    version: now.step === undefined ? version : now.version,
    isDone: isDone || now.isDone === true,
    isMet: isMet || now.isMet === true,
  };
  WEB_STORAGE.lessonProgress.write({ ...all, [id]: next });
}

function isProgress(value: unknown): value is LessonProgress {
  if (typeof value !== 'object' || value === null) return false;
  const { step, isDone, isMet } = value as Record<string, unknown>; // checked above to be an object
  return Number.isSafeInteger(step) && (step as number) >= 0 && typeof isDone === 'boolean' && typeof isMet === 'boolean';
}

/** Persists the progress in lessons and drills in localStorage. It never leaves the browser. */

import { boolean, integer, objectOf, optional } from './parsers.ts';
import { parseLessonVersion, WEB_STORAGE } from './storage.ts';
import { MAP } from './storedRecord.ts';

const parseProgress = objectOf({
  /** The step seen last, from 0. */
  step: integer,
  /** The version of the lesson that `step` refers to. */
  version: optional(parseLessonVersion),
  isDone: boolean,
  /** Its challenge was met. */
  isMet: boolean,
});
const record = WEB_STORAGE.lessonProgress.open(parseProgress, { layout: MAP });

export type LessonProgress = ReturnType<typeof parseProgress>;

/** By the id of the lesson or drill. */
export type ProgressByLesson = Readonly<Record<string, LessonProgress>>;

export function isInProgress(progress: LessonProgress | undefined): boolean {
  return progress !== undefined && !progress.isDone && progress.step > 0;
}

export function readProgress(): ProgressByLesson {
  return Object.fromEntries(record.entries());
}

/** `isDone` and `isMet` never go back to false. */
export function saveProgress(id: string, now: Partial<LessonProgress>): void {
  const before = record.read(id);
  const { step = 0, isDone = false, isMet = false } = before ?? {};
  const version = now.step === undefined ? before?.version : now.version;
  const next: LessonProgress = {
    step: now.step ?? step,
    ...(version && { version }),
    isDone: isDone || now.isDone === true,
    isMet: isMet || now.isMet === true,
  };
  record.write(next, id);
}

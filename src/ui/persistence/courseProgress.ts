/** Persists the progress in lessons and drills in localStorage. It never leaves the browser. */

import { boolean, integer, objectOf, optional } from './parsers.ts';
import { parseChosenAnswers, parseLessonVersion, WEB_STORAGE } from './storage.ts';
import { MAP } from './storedRecord.ts';

const parseProgress = objectOf({
  /** The step seen last, from 0. */
  step: integer,
  chosen: optional(parseChosenAnswers),
  /** When the user reached `step`, in ms since 1970. */
  reachedAt: optional(integer),
  /** The version of the lesson that `step` and `chosen` refer to. */
  version: optional(parseLessonVersion),
  isDone: boolean,
  /** The user had completed the lesson before they reached `step`, which is not its end. */
  isRetaken: optional(boolean),
  /** Its challenge was met. */
  isMet: boolean,
});
const record = WEB_STORAGE.lessonProgress.open(parseProgress, { layout: MAP });

export type LessonProgress = ReturnType<typeof parseProgress>;

/** By the id of the lesson or drill. */
export type ProgressByLesson = Readonly<Record<string, LessonProgress>>;

export function isInProgress(progress: LessonProgress | undefined): boolean {
  return progress !== undefined && (!progress.isDone || progress.isRetaken === true) && progress.step > 0;
}

export function readProgress(): ProgressByLesson {
  return Object.fromEntries(record.entries());
}

/** A new `step` replaces the whole position. `isDone` and `isMet` never go back to false. */
export function saveProgress(id: string, now: Partial<LessonProgress>): void {
  const before = record.read(id);
  const isRetaken = before?.isDone === true && now.isDone === false;
  const position = now.step === undefined ? before : { ...now, ...(isRetaken && { isRetaken }) };
  const next: LessonProgress = {
    step: 0,
    ...position,
    isDone: before?.isDone === true || now.isDone === true,
    isMet: before?.isMet === true || now.isMet === true,
  };
  record.write(next, id);
}

/**
 * Migrates what was stored about an earlier version of a lesson. A position is stored with the step indexes of its version's
 * questions. The questions of a built-in lesson are matched by their ids, and those of a teacher's lesson by their content. Pure.
 */
import { digestOf, isOwnLessonId } from '../../../../base/index.ts';
import type { Question } from '../../../../workers/index.ts';
import { FILE_LESSON_ID, type LessonPlace, type LessonVersion } from '../../../core/stores/activity.ts';
import type { PlayedLesson } from './assignedLesson.ts';
import { INDEXED_QUESTIONS, LEGACY_QUESTIONS } from './releasedQuestions.ts';
import { questionSteps, stepsOf } from './steps.ts';

const versions = new WeakMap<PlayedLesson, LessonVersion>();

export function versionOf(lesson: PlayedLesson): LessonVersion {
  const version = versions.get(lesson) ?? computeVersion(lesson);
  versions.set(lesson, version);
  return version;
}

function computeVersion(lesson: PlayedLesson): LessonVersion {
  const steps = stepsOf(lesson);
  const questions = questionSteps(steps);
  const marks = steps.flatMap((step) => (step.type === 'ask' ? [step.mark] : []));
  if (isOwnLessonId(lesson.id)) {
    const digest = digestOf(lesson);
    return { digest, questions, questionKeys: contentKeysOf(marks, digest) };
  }
  const digest = digestOf(lesson.scenes);
  const ids = marks.flatMap(({ id }) => id ?? []);
  // A run file never changes, and earlier releases stored its votes by index.
  const hasKeys = lesson.id !== FILE_LESSON_ID && ids.length === marks.length;
  return hasKeys ? { digest, questions, questionKeys: ids } : { digest, questions };
}

/** Identical questions cannot be told apart after an edit, so their keys hold for one version only. */
function contentKeysOf(marks: readonly Question[], digest: string): readonly string[] {
  const keys = marks.map((mark) => digestOf([mark.text, mark.answers.map(({ text, isRight }) => [text, isRight])]));
  return keys.map((key, i) => (keys.indexOf(key) === keys.lastIndexOf(key) ? key : `${digest}/${i}`));
}

export function isCurrentVersion(lesson: PlayedLesson, version: LessonVersion | undefined): boolean {
  return version?.digest === versionOf(lesson).digest;
}

/**
 * A place in another version moves to the last question that it had reached, or to the start. Answers move with their questions.
 */
export function migratePlace(lesson: PlayedLesson, place: LessonPlace): LessonPlace {
  if (isCurrentVersion(lesson, place.version)) return place;
  const version = versionOf(lesson);
  const stored = place.version?.questions;
  const before: readonly number[] = Array.isArray(stored) ? stored : (LEGACY_QUESTIONS[lesson.id]?.steps ?? []);
  const storedKeys = place.version?.questionKeys ?? INDEXED_QUESTIONS[lesson.id] ?? [];
  const after = before.map((_, i) => {
    const question = version.questionKeys?.indexOf(storedKeys[i] ?? '') ?? i;
    return version.questions[question];
  });
  const reached = after.slice(0, before.findLastIndex((step) => step <= place.step) + 1);
  const chosen = place.chosen.flatMap(([step, answer]) => {
    const moved = after[before.indexOf(step)];
    return moved === undefined ? [] : [[moved, answer] as const];
  });
  return { id: place.id, step: reached.findLast((step) => step !== undefined) ?? 0, chosen, version };
}

/**
 * Migrates what was stored about an earlier version of a lesson. A position is stored with the step indexes of its version's questions.
 * All versions of a built-in lesson have the same questions in the same order; a teacher's are matched by their content. Pure.
 */
import { digestOf, isOwnLessonId } from '../../../../base/index.ts';
import type { LessonPlace, LessonVersion } from '../../../core/stores/activity.ts';
import type { PlayedLesson } from './assignedLesson.ts';
import { questionSteps, stepsOf } from './steps.ts';

interface LegacyQuestions {
  readonly steps: readonly number[];
  /** How the keys of their votes begin: a class stored votes by a question's time and English text. */
  readonly voteKeys: readonly string[];
}

/** The questions of the releases that stored no version. This table never changes. */
export const LEGACY_QUESTIONS: Readonly<Record<string, LegacyQuestions>> = {
  L01: { steps: [1], voteKeys: ['1233000 The'] },
  L02: { steps: [0, 4], voteKeys: ['1002000 This', '6405000 After'] },
  L03: { steps: [1, 5], voteKeys: ['1353000 n3', '970000 n1'] },
  L04: { steps: [1, 5], voteKeys: ['2000 n1', '32000 Entries'] },
  L05: { steps: [0], voteKeys: ['1303000 The'] },
  L06: { steps: [1, 4], voteKeys: ['2086000 n2', '2473000 All'] },
  L07: { steps: [1, 4], voteKeys: ['6983000 n3', '982000 Still'] },
  L08: { steps: [1], voteKeys: ['22000 n1'] },
  L10: { steps: [1], voteKeys: ['2012000 n1'] },
  L11: { steps: [3], voteKeys: ['1083000 The'] },
  L12: { steps: [0], voteKeys: ['1353000 n1'] },
  L13: { steps: [0], voteKeys: ['1373000 x=1'] },
  L14: { steps: [0, 5], voteKeys: ['1603000 n3', '3063000 The'] },
  L16: { steps: [1, 5], voteKeys: ['1003000 Both', '3541000 A'] },
  L17: { steps: [2, 4], voteKeys: ['992000 Next', '1033000 a'] },
  L18: { steps: [0, 4], voteKeys: ['1353000 /cron/jobs/job1', '2156000 The'] },
  L20: { steps: [2, 5], voteKeys: ['7105000 One', '5053000 In'] },
  L21: { steps: [1], voteKeys: ['1032000 Which'] },
  L22: { steps: [2, 6], voteKeys: ['13231000 n4', '7027000 n3'] },
  L23: { steps: [1, 4], voteKeys: ['1271000 n3', '1380000 The'] },
};

const versions = new WeakMap<PlayedLesson, LessonVersion>();

export function versionOf(lesson: PlayedLesson): LessonVersion {
  const version = versions.get(lesson) ?? computeVersion(lesson);
  versions.set(lesson, version);
  return version;
}

function computeVersion(lesson: PlayedLesson): LessonVersion {
  const steps = stepsOf(lesson);
  const questions = questionSteps(steps);
  if (!isOwnLessonId(lesson.id)) return { digest: digestOf(lesson.scenes), questions };
  const digest = digestOf(lesson);
  const keys = steps.flatMap((step) =>
    step.type === 'ask' ? digestOf([step.mark.text, step.mark.answers.map(({ text, isRight }) => [text, isRight])]) : [],
  );
  // Identical questions cannot be told apart after an edit, so their keys hold for one version only.
  const questionKeys = keys.map((key, i) => (keys.indexOf(key) === keys.lastIndexOf(key) ? key : `${digest}/${i}`));
  return { digest, questions, questionKeys };
}

export function isCurrentVersion(lesson: PlayedLesson, version: LessonVersion | undefined): boolean {
  return version?.digest === versionOf(lesson).digest;
}

/** A place in another version moves to the last question that it had reached, or to the start. Answers move with their questions. */
export function migratePlace(lesson: PlayedLesson, place: LessonPlace): LessonPlace {
  if (isCurrentVersion(lesson, place.version)) return place;
  const version = versionOf(lesson);
  const stored = place.version?.questions;
  const before: readonly number[] = Array.isArray(stored) ? stored : (LEGACY_QUESTIONS[lesson.id]?.steps ?? []);
  const after = before.map((_, i) => version.questions[version.questionKeys?.indexOf(place.version?.questionKeys?.[i] ?? '') ?? i]);
  const reached = after.slice(0, before.findLastIndex((step) => step <= place.step) + 1);
  const chosen = place.chosen.flatMap(([step, answer]) => {
    const moved = after[before.indexOf(step)];
    return moved === undefined ? [] : [[moved, answer] as const];
  });
  return { id: place.id, step: reached.findLast((step) => step !== undefined) ?? 0, chosen, version };
}

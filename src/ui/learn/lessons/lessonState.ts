/** The lesson player's state: the current step, the chosen answers and the challenge's status. */

import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Mark, SavedRun } from '../../../workers/index.ts';
import type { LessonActivity } from '../../core/stores/activity.ts';
import type { AssignedLesson, PlayedLesson } from './assignedLesson.ts';
import { committedAnswers, lastAllowedStep } from './assignedLesson.ts';
import { versionOf } from './lessonVersion.ts';
import type { PlayerStep } from './steps.ts';
import { stepsOf } from './steps.ts';

export interface LessonStart {
  /** Counted from 0. 'stored': where the user has left off in the course. */
  readonly step?: number | 'stored' | undefined;
  /** The row of the tutorial that opens the lesson. Its bar describes the step, so the scene does not play up to it first. */
  readonly tutorialRow?: number;
}

export interface LessonState {
  readonly lesson: PlayedLesson;
  /** Defined if the lesson is a task of an assignment. */
  readonly assigned?: AssignedLesson | undefined;
  readonly steps: readonly PlayerStep[];
  /** Index of the step that is shown, or was shown last. */
  readonly at: number;
  readonly where: LessonActivity['where'];
  /** Answer indexes by step index. */
  readonly chosen: ReadonlyMap<number, number>;
  /** Steps advance automatically. */
  readonly isAutoplay: boolean;
}

/** Undefined: no lesson is open. */
export type LessonStore = StoreApi<{ readonly current: LessonState | undefined }>;

export function createLessonStore(): LessonStore {
  return createStore(() => ({ current: undefined }));
}

export function lessonActivity({ lesson, at, chosen, where }: LessonState, tutorialRow: number | undefined): LessonActivity {
  return {
    type: 'lesson',
    where,
    tutorialRow,
    position: { id: lesson.id, step: at, chosen: [...chosen], version: versionOf(lesson) },
  };
}

export function sceneOf({ lesson, steps, at }: LessonState): SavedRun | undefined {
  return lesson.scenes[steps[at]?.scene ?? 0];
}

/** A lesson with things to try ends by handing its run over to the user, who then acts in it as in a branch. */
export function isHandedOver({ lesson, steps, at, where }: LessonState): boolean {
  return lesson.try !== undefined && steps[at]?.type === 'end' && where === 'branch';
}

export function lastStepOf({ assigned, steps, chosen }: LessonState): number {
  return assigned ? lastAllowedStep(steps, chosen) : steps.length - 1;
}

/** The state at a step, or at the nearest one that may be shown. */
export function stateAt(
  lesson: PlayedLesson,
  assigned: AssignedLesson | undefined,
  step: number,
  answers: Iterable<readonly [number, number]>,
): LessonState {
  const steps = stepsOf(lesson);
  const chosen = assigned ? committedAnswers(assigned, steps) : new Map(answers);
  const first: LessonState = { lesson, assigned, steps, at: 0, where: 'between', chosen, isAutoplay: false };
  return { ...first, at: Math.max(0, Math.min(step, lastStepOf(first))) };
}

/** The answer to a question, for its own step and for the one that explains it. */
export function answerAt({ steps, at, chosen }: Pick<LessonState, 'steps' | 'at' | 'chosen'>): number | undefined {
  return chosen.get(steps[at]?.type === 'explain' ? steps.slice(0, at).findLastIndex(({ type }) => type === 'ask') : at);
}

type Answer = Extract<Mark, { readonly type: 'question' }>['answers'][number];

/** Indexes of the answers to explain: the chosen one, then the correct one if it differs. */
export function answersToExplain(answers: readonly Answer[], chosen: number | undefined): readonly number[] {
  const right = answers.findIndex(({ isRight }) => isRight);
  if (chosen === undefined) return [right];
  return answers[chosen]?.isRight === true ? [chosen] : [chosen, right];
}

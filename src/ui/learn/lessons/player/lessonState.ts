/** The position in a lesson: its current step and the chosen answers. Pure. */

import type { Mark, Question, SavedRun } from '../../../../workers/index.ts';
import type { LessonActivity, LessonPlace } from '../../../core/stores/activity.ts';
import type { AssignedLesson, PlayedLesson } from './assignedLesson.ts';
import { committedAnswers, lastAllowedStep } from './assignedLesson.ts';
import { isCurrentVersion, versionOf } from './lessonVersion.ts';
import type { PlayerStep } from './steps.ts';
import { stepsOf } from './steps.ts';

export interface LessonStart {
  /** Counted from 0. 'stored': where the user has left off in the course. Omitted: the first, with an offer to continue. */
  readonly step?: number | 'stored' | undefined;
  /** For the editor: shows the step at once and paused, in the run on the page if that is its scene. It is no progress. */
  readonly isPreview?: boolean | undefined;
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
  /** At a step, the student has the prompt and the quick actions. The first action starts a branch. */
  readonly isTakenOver: boolean;
  /** Of the tasks in a cluster that was handed over. */
  readonly doneTaskCount: number;
  /** The step of the question that the user has gone back to from the ending. */
  readonly reviewed?: number | undefined;
  /** See `LessonPlace.openedFrom`. */
  readonly openedFrom?: string | undefined;
}

export function placeOf(state: LessonState): LessonPlace {
  const { lesson, at, chosen, doneTaskCount, reviewed, openedFrom, isTakenOver, isAutoplay } = state;
  return {
    id: lesson.id,
    step: at,
    chosen: [...chosen],
    version: versionOf(lesson),
    ...(doneTaskCount > 0 && { doneTaskCount }),
    ...(reviewed !== undefined && { reviewed }),
    ...(openedFrom !== undefined && { openedFrom }),
    ...(isTakenOver && { isTakenOver }),
    ...(isAutoplay && { isAutoplay }),
  };
}

export function lessonActivity(state: LessonState): LessonActivity {
  return { type: 'lesson', where: state.where, position: placeOf(state) };
}

/** Whether the run on the page is the lesson's own, and not a branch or the challenge. */
export function isInScene({ where }: LessonState): boolean {
  return where === 'step' || where === 'between';
}

/** Adds the answers of an earlier visit to the same lesson. Homework has its own record of them. */
export function withEarlierAnswers(state: LessonState, earlier: LessonState | undefined): LessonState {
  if (earlier === undefined || state.assigned !== undefined || earlier.lesson.id !== state.lesson.id) return state;
  if (!isCurrentVersion(state.lesson, versionOf(earlier.lesson))) return state;
  return { ...state, chosen: new Map([...earlier.chosen, ...state.chosen]) };
}

export function sceneOf({ lesson, steps, at }: LessonState): SavedRun | undefined {
  return lesson.scenes[steps[at]?.scene ?? 0];
}

/** A lesson with things to try ends by handing its run over to the user, who then acts in it as in a branch. */
export function isHandedOver({ lesson, steps, at, where }: LessonState): boolean {
  return lesson.try !== undefined && steps[at]?.type === 'end' && where === 'branch';
}

export type StepPosition = Pick<LessonState, 'steps' | 'at' | 'where' | 'reviewed'>;

/** The label of the primary button, if that button performs an action which the shown step names. */
export function buttonOf(position: StepPosition): Mark['text'] | undefined {
  if (position.where !== 'step' || returnsToEnding(position)) return undefined;
  const step = position.steps[position.at];
  if (step?.type === 'explain') return step.mark.reveal?.button;
  return step?.type === 'caption' && step.mark.type === 'caption' ? step.mark.button : undefined;
}

/** At the explanation of a question under review, Next returns to the ending. */
export function returnsToEnding({ steps, at, where, reviewed }: StepPosition): boolean {
  return where === 'step' && steps[at]?.type === 'explain' && questionStepBefore(steps, at) === reviewed;
}

function questionStepBefore(steps: readonly PlayerStep[], at: number): number {
  return steps.slice(0, at).findLastIndex(({ type }) => type === 'ask');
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
  const first: LessonState = {
    lesson,
    assigned,
    steps,
    at: 0,
    where: 'between',
    chosen,
    isAutoplay: false,
    isTakenOver: false,
    doneTaskCount: 0,
  };
  return { ...first, at: Math.max(0, Math.min(step, lastStepOf(first))) };
}

/** The answer to a question, for its own step and for the one that explains it. */
export function answerAt({ steps, at, chosen }: Pick<LessonState, 'steps' | 'at' | 'chosen'>): number | undefined {
  return chosen.get(steps[at]?.type === 'explain' ? questionStepBefore(steps, at) : at);
}

type Answer = Question['answers'][number];

/** Indexes of the answers to explain: the chosen one, then every other correct one. */
export function answersToExplain(answers: readonly Answer[], chosen: number | undefined): readonly number[] {
  const right = answers.flatMap(({ isRight }, i) => (isRight && i !== chosen ? [i] : []));
  return chosen === undefined ? right : [chosen, ...right];
}

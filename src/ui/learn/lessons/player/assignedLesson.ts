/** A lesson that is part of an assignment: its first answers are final, and nothing after an unanswered question is shown. Pure. */

import type { Challenge, Lesson } from '../../../../lessons/index.ts';
import { type SavedRun, stopsOf } from '../../../../workers/index.ts';
import type { Continuation } from '../../challenge/challengeSession.ts';
import { type PlayerStep, questionSteps } from './steps.ts';

/** The fields of a lesson that the player needs. An assigned one has no challenge: that is a task of its own. */
export interface PlayedLesson extends Pick<Lesson, 'id' | 'title' | 'scenes'> {
  readonly summary?: Lesson['summary'] | undefined;
  readonly try?: Lesson['try'] | undefined;
  readonly look?: Lesson['look'] | undefined;
  readonly challenge?: Challenge;
}

export interface AssignedLesson {
  /** The assignment's own copy, under an id that no built-in lesson has. */
  readonly lesson: PlayedLesson;
  /** The built-in lesson that it replaces while the assignment is open. */
  readonly copyOf: string | undefined;
  /** Shown at the last step. */
  readonly backToTasks: Continuation;
  /** The first answer to each question, as an index into its answers. */
  answers(): readonly (number | undefined)[];
  commit(question: number, answer: number): void;
  /** The step at which the student left off; 0 once the lesson has been finished. */
  storedStep(): number;
  onStep(step: number, isLast: boolean): void;
}

/** The first answers, in the form of `LessonState.chosen`. */
export function committedAnswers(assigned: AssignedLesson, steps: readonly PlayerStep[]): ReadonlyMap<number, number> {
  const answers = assigned.answers();
  return new Map(
    questionSteps(steps).flatMap((at, question) => {
      const step = steps[at];
      const answer = answers[question] ?? -1;
      return step?.type === 'ask' && step.mark.answers[answer] !== undefined ? [[at, answer] as const] : [];
    }),
  );
}

/** The last step that may be shown: the first unanswered question, or the end. */
export function lastAllowedStep(steps: readonly PlayerStep[], chosen: ReadonlyMap<number, number>): number {
  const open = steps.findIndex((step, at) => step.type === 'ask' && !chosen.has(at));
  return open === -1 ? steps.length - 1 : open;
}

/**
 * Keeps only the times of the marks, at which playback stops. The player has the texts, so no link, file, saved run or branch that
 * is made of this run holds an answer or a later caption.
 */
export function withoutTexts(scene: SavedRun, { title }: PlayedLesson): SavedRun {
  return {
    ...scene,
    marks: stopsOf(scene.marks).map(({ at, draw }) => ({ type: 'caption', at, text: title, ...(draw && { draw }) })),
  };
}

/** The lesson player's state: the current step, the chosen answers and the challenge's status. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Mark } from '../../../workers/index.ts';
import type { AssignedLesson, PlayedLesson } from './assignedLesson.ts';
import type { Step } from './steps.ts';

export interface LessonState {
  readonly lesson: PlayedLesson;
  /** Defined if the lesson is a task of an assignment. */
  readonly assigned?: AssignedLesson | undefined;
  readonly steps: readonly Step[];
  /** Index of the step that is shown, or was shown last. */
  readonly at: number;
  /**
   * 'step': the step's text is shown. 'between': the playhead is between steps. 'away': the current run is not the lesson's, e.g. a
   * branch. 'challenge': the user is working on the challenge.
   */
  readonly where: 'step' | 'between' | 'away' | 'challenge';
  /** Answer indexes by step index. */
  readonly chosen: ReadonlyMap<number, number>;
  /** Steps advance automatically. */
  readonly isAutoplay: boolean;
}

/** Undefined: no lesson is open. */
export type LessonStore = StoreApi<{ readonly led: LessonState | undefined }>;

export function createLessonStore(): LessonStore {
  return createStore(() => ({ led: undefined }));
}

/** The answer to a question, for its own step and for the one that explains it. */
export function answerAt({ steps, at, chosen }: Pick<LessonState, 'steps' | 'at' | 'chosen'>): number | undefined {
  return chosen.get(steps[at]?.type === 'explain' ? at - 1 : at);
}

type Answer = Extract<Mark, { readonly type: 'question' }>['answers'][number];

/** Indexes of the answers to explain: the chosen one, then the correct one if it differs. */
export function answersToExplain(answers: readonly Answer[], chosen: number | undefined): readonly number[] {
  const right = answers.findIndex(({ isRight }) => isRight);
  if (chosen === undefined) return [right];
  return answers[chosen]?.isRight === true ? [chosen] : [chosen, right];
}

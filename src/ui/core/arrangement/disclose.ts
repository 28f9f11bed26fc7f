/**
 * Decides what the page may reveal. Each open exercise withholds the facts that would answer it, and regions leave those out of the
 * DOM. Pure.
 */
import type { Mark, RunChallenge } from '../../../workers/index.ts';
import { isRevealed } from '../run/annotationNavigation.ts';
import type { Activity } from '../stores/activity.ts';

/** Whether each fact may be revealed. */
export const FULL_DISCLOSURE = {
  /** The headline's sentence on the cluster's state. */
  status: true,
  /** Why the cluster is in its state, and who has a quorum. */
  explanations: true,
  /** A request's true outcome, which its client cannot know, such as a stale read. */
  outcomes: true,
  /** Future events, such as a watch's pending events. */
  predictions: true,
  /** Trace events and notes after the playhead, and other branches. */
  future: true,
  /** The names in the store, as suggestions. */
  names: true,
  /** Each member's role and its side of a partition. */
  roles: true,
  /** Why a request waits or has failed. */
  diagnoses: true,
  /** The simulator's state that an operator cannot see: Raft logs, stores, messages and faults. */
  internals: true,
  /** The run's unsafe switches, and whether a member's decision was right. */
  switches: true,
  /** False until the challenge has a verdict or is revealed. */
  solution: true,
};

export type Disclosure = Readonly<typeof FULL_DISCLOSURE>;

/** The fact that a hint, a view or a command reveals. */
export type Reveals = keyof Disclosure | 'nothing';

const WITHHELD = {
  question: ['status', 'explanations', 'outcomes', 'predictions', 'future', 'names'],
  comingQuestion: ['future'],
  challenge: ['solution', 'explanations', 'outcomes'],
  drill: ['status', 'predictions', 'roles', 'diagnoses', 'internals'],
  mystery: ['switches'],
} satisfies Record<string, readonly (keyof Disclosure)[]>;

/** Only the activity is known of a run that is not on the page. */
interface Situation {
  readonly activity: Activity;
  readonly isInAssignment?: boolean;
  /** The run's challenge, until its verdict or a request to reveal it. */
  readonly challenge?: RunChallenge | undefined;
  /** The annotations at the paused playhead. */
  readonly marks?: readonly Mark[];
  /** A class has yet to reach a question, and would remember what the timeline showed on the way. */
  readonly hasComingQuestion?: boolean;
  readonly answered?: ReadonlyMap<Mark, readonly number[]>;
}

export function disclose(situation: Situation): Disclosure {
  const { activity } = situation;
  // A teacher who reviews an attempt sees everything.
  const challenge = activity.type === 'grading' ? undefined : situation.challenge;
  const withheld = [
    ...(hasOpenQuestion(situation) ? WITHHELD.question : []),
    ...(situation.hasComingQuestion ? WITHHELD.comingQuestion : []),
    ...(challenge !== undefined ? WITHHELD.challenge : []),
    ...(challenge?.story !== undefined ? WITHHELD.drill : []),
    ...(activity.type === 'mystery' && activity.status === 'open' ? WITHHELD.mystery : []),
  ];
  return { ...FULL_DISCLOSURE, ...Object.fromEntries(withheld.map((fact) => [fact, false])) };
}

export function allows(disclosure: Disclosure, reveals: Reveals): boolean {
  return reveals === 'nothing' || disclosure[reveals];
}

function hasOpenQuestion({ activity, isInAssignment = false, marks = [], answered = new Map() }: Situation): boolean {
  if (activity.type !== 'lesson') {
    const question = marks.find(({ type }) => type === 'question');
    return question !== undefined && !isRevealed(question, answered);
  }
  const { where, position } = activity;
  if (!position?.version?.questions.includes(position.step)) return false;
  // A student may find the answer by experiment, except in homework.
  return where === 'step' || (where === 'branch' && isInAssignment && !position.chosen.some(([step]) => step === position.step));
}

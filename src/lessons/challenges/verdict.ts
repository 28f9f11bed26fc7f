/** How an attempt at a challenge ends. */
import type { ActionKind } from '../../runs/index.ts';
import type { SimTime } from '../../sim/index.ts';

export type Outcome =
  /** The goal was reached. */
  | 'solved'
  /** The goal cannot be reached, and the user has tried enough to see that. */
  | 'impossible'
  /** The time limit has passed. */
  | 'timeout'
  /** An action was not allowed. */
  | 'forbidden'
  /** The condition `always` did not hold. */
  | 'violated'
  /** The journal differs from the challenge's own before the start. */
  | 'changedStart'
  /** The journal has an action that the page cannot have made. */
  | 'invalid'
  /** The attempt has too many actions or events. */
  | 'tooLong'
  /** Only in grading: the replay was stopped at its limit of real time, so the attempt has not been judged. */
  | 'tooSlow'
  /** The attempt was handed in before any other outcome. */
  | 'unfinished'
  /** One of the challenge's own conditions has an error. */
  | 'unreadable';

export interface ChallengeVerdict {
  readonly outcome: Outcome;
  /** The moment that decided it. */
  readonly at: SimTime;
  /** For `forbidden`: the kind of that action. */
  readonly kind?: ActionKind;
  /** Index into `missed` of the latest feedback, unless the attempt has passed. */
  readonly miss?: number;
}

export function isPassed({ outcome }: Pick<ChallengeVerdict, 'outcome'>): boolean {
  return outcome === 'solved' || outcome === 'impossible';
}

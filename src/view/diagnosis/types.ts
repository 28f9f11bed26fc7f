/**
 * The diagnosis of a request that gets no response, for the console's hints. Members are identified by name.
 */

import type { Remedy, WithClaims } from '../availability/index.ts';
import type { Obstacle } from '../facts/memberObstacle.ts';
import type { RequestState } from '../frame/callPhase.ts';
import type { ActionDescription } from '../frame/faultTypes.ts';

export interface Diagnosis extends WithClaims {
  /** The member that was asked. */
  readonly member: string;
  /** Where the request is, as recorded; undefined if that is unknown, or says no more than `obstacle`. */
  readonly request: RequestState | undefined;
  readonly obstacle: Obstacle | undefined;
  /** The member has come back to a leader since the request began. */
  readonly hasRejoined?: boolean;
  /** Alternatives. Empty if the model is certain of none. */
  readonly advice: readonly Advice[];
  /** The active faults; empty if the obstacle and the advice explain enough, or if the member serves requests in spite of them. */
  readonly faults: readonly ActionDescription[];
}

/** Apply the remedy if there is one, then send the request again: to `retryAt`, or else to the same member. */
export interface Advice extends WithClaims {
  readonly remedy?: Remedy;
  readonly retryAt: string | undefined;
  /** The first attempt succeeds, because no election has to come first. */
  readonly isAtOnce: boolean;
}

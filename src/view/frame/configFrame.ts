/** Defines a cluster's configuration in a frame. */
import { ordinalsUpTo } from '../../sim/index.ts';

/** A configuration. Lists hold ordinals, ascending. Raft §6. */
export interface ConfigFrame {
  /** Index of the entry that created it; 0 = the initial configuration. */
  readonly index: number;
  readonly voters: readonly number[];
  /** The old voters during joint consensus, when both halves must agree. Empty otherwise. */
  readonly votersOutgoing: readonly number[];
  readonly learners: readonly number[];
  /** Outgoing voters that will be learners. */
  readonly learnersNext: readonly number[];
  /** Number of voters whose peer URL matches no slot. They still count towards the quorum. */
  readonly unplacedVoters: number;
  readonly unplacedOutgoing: number;
  /** The unsafe switch `half-is-quorum` is on. */
  readonly isHalfQuorum?: true;
}

export function initialConfig(members: number): ConfigFrame {
  const voters = ordinalsUpTo(members);
  const none: readonly number[] = [];
  return { index: 0, voters, votersOutgoing: none, learners: none, learnersNext: none, unplacedVoters: 0, unplacedOutgoing: 0 };
}

/** Defines what the fold records about the cluster for the Timeline view. Members are identified by ordinal. */

/** `blocked`: the member waits for an fsync that outlasts an election timeout. */
export type MemberCondition = 'none' | 'paused' | 'blocked' | 'learner' | 'removed';

/** The connectivity of one member. A cut that another member's `cutOff` or one-way condition implies does not count. */
export type LinkCondition =
  | { readonly type: 'whole' }
  /** No message passes between its group and the other members, and its group is no quorum. */
  | { readonly type: 'cutOff' }
  /** All its links work in one direction only. */
  | { readonly type: 'onlySends' | 'onlyReceives' }
  /** Its link with one peer is cut in both directions, towards that peer, or from it. */
  | { readonly type: 'link' | 'linkTo' | 'linkFrom'; readonly peer: number }
  | { readonly type: 'someLinks' };

/** The state of the cluster until the next period begins. Its lists are by ordinal - 1. */
export interface ClusterPeriod {
  readonly from: number;
  /** Whether `leaderWithQuorum` finds a leader that is still a member. A removed one accepts no write while it waits to exit. */
  readonly hasLeader: boolean;
  readonly conditions: readonly MemberCondition[];
  readonly links: readonly LinkCondition[];
}

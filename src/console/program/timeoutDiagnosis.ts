/**
 * Diagnoses of why a call got no response, in terms of links and members. The page derives them from the current frame for hints.
 */

/** Members are identified by name. `ask` suggests another member that would respond. */
export type Diagnosis =
  /** No member listens at the address. `members` lists the valid addresses. */
  | { readonly is: 'nowhere'; readonly address: string; readonly members: readonly string[] }
  /** The client itself can reach no member. */
  | { readonly is: 'isolatedClient'; readonly client: number }
  /** The member has been removed from the cluster. */
  | { readonly is: 'removed'; readonly name: string; readonly ask: string | undefined }
  /** The member's process is not running. */
  | { readonly is: 'stopped'; readonly name: string; readonly ask: string | undefined; readonly isPaused?: true }
  /** It is blocked in fsync, or the leader or the voters that it needs are. `blocked` names them. */
  | { readonly is: 'fsync'; readonly name: string; readonly blocked: readonly string[]; readonly ask: string | undefined }
  /** The leader has a quorum, but messages to it (`to`) or only those from it (`from`) are lost. */
  | {
      readonly is: 'link';
      readonly name: string;
      readonly leader: string;
      readonly lost: 'to' | 'from';
      /** The link is cut by a partition, so healing the partition fixes it. */
      readonly isSplit: boolean;
      readonly ask: string | undefined;
    }
  /**
   * The member reaches too few voters, counting itself if it votes. Of the others, `stopped` are down and `cut` are behind cut
   * links.
   */
  | {
      readonly is: 'quorum';
      readonly name: string;
      readonly reached: number;
      /** Its messages reach a quorum; only the responses are lost. */
      readonly isHeard: boolean;
      readonly voters: number;
      readonly needed: number;
      readonly stopped: readonly string[];
      /** Those of `stopped` that are only paused. */
      readonly paused?: readonly string[];
      readonly cut: readonly string[];
      /** A partition cuts some of those links, and there would be a quorum without the cuts. */
      readonly isSplit: boolean;
      readonly ask: string | undefined;
    }
  /** A message fault lets none of the messages through that the request needs. `message` is '' if it loses all types. */
  | { readonly is: 'messages'; readonly name: string; readonly message: string; readonly isHeld: boolean }
  /** A quorum is reachable, but no leader has been elected yet. */
  | { readonly is: 'election'; readonly name: string }
  /** The problem has since been resolved. */
  | { readonly is: 'over'; readonly name: string };

/** The state of a write when its client stopped waiting; `none` if the request was not a write. */
export type WriteOutcome = 'committed' | 'lost' | 'open' | 'none';

/** A write whose outcome was unknown when its client gave up, and its eventual outcome if that is known by now. */
export interface OpenWrite {
  /** The call's ID in the run. */
  readonly call: number;
  /** The log index at which it was committed; 0 = permanently lost. */
  readonly became?: number | undefined;
}

/** The voters that a member cannot reach, because they are down or a link is cut. */
export interface UnreachableVoters {
  readonly stopped: readonly string[];
  readonly cut: readonly string[];
}

/** The check that decided what a member did with a message, with the values that it compared. Members are ordinals. */
import type { ProgressState } from '../../engine/raft/index.ts';
import type { SimTime } from '../run/scenario.ts';
import type { Configuration, RecordedProgress, Tally } from './raftState.ts';

export interface LogPosition {
  readonly term: number;
  readonly index: number;
}

/** Checks of a MsgVote or MsgPreVote. */
export type VoteCheck =
  /** The vote was free, and the candidate's log is at least as up to date. Raft §5.2, §5.4.1. */
  | { readonly type: 'voteGranted'; readonly candidateLast: LogPosition; readonly ownLast: LogPosition }
  /** The candidate's log is less up to date. Raft §5.4.1. */
  | { readonly type: 'logBehind'; readonly candidateLast: LogPosition; readonly ownLast: LogPosition }
  /** Raft §5.2. */
  | { readonly type: 'alreadyVoted'; readonly term: number; readonly vote: number }
  /**
   * The voter has a leader, last heard `heardAgo` µs before (0 if it is the leader itself). A request for a higher term is ignored
   * for `minTimeout` µs after that, counted in ticks; one for the current term is rejected. Thesis §4.2.3.
   */
  | { readonly type: 'leaderAlive'; readonly lead: number; readonly heardAgo: SimTime; readonly minTimeout: SimTime }
  /** The message's term is lower than the receiver's. Raft §5.1. */
  | { readonly type: 'staleTerm' };

/** Checks of a MsgApp, MsgHeartbeat or MsgSnap. Raft §5.3, §7. */
type FollowerCheck =
  /**
   * `appended` entries were new. If `truncatedFrom` > 0, the entries from that index on conflicted and were removed first; the
   * first had `truncatedTerm`. `ownTerm`, at prevLogIndex, differs from prevLogTerm only with `skip-prev-log-check`.
   */
  | {
      readonly type: 'appendAccepted';
      readonly prev: LogPosition;
      readonly ownTerm: number;
      readonly appended: number;
      readonly truncatedFrom: number;
      readonly truncatedTerm: number;
      readonly matchIndex: number;
    }
  /** The log ends before prevLogIndex. */
  | { readonly type: 'prevMissing'; readonly prev: LogPosition; readonly lastIndex: number; readonly hint: LogPosition }
  /** The entry at prevLogIndex has `ownTerm` instead of prevLogTerm. */
  | { readonly type: 'prevMismatch'; readonly prev: LogPosition; readonly ownTerm: number; readonly hint: LogPosition }
  /** prevLogIndex is below the commit index, so the receiver only reports its commit index. */
  | { readonly type: 'belowCommit'; readonly prev: LogPosition; readonly commit: number }
  | { readonly type: 'heartbeatAccepted' }
  | { readonly type: 'snapshotInstalled'; readonly snapshot: LogPosition }
  /** `committed`: its index is committed already. `inLog`: the log has its entry, so only the commit index advances. */
  | { readonly type: 'snapshotIgnored'; readonly snapshot: LogPosition; readonly reason: 'committed' | 'inLog' | 'notMember' };

/** A leader's progress for the sender. */
export interface ProgressMark {
  readonly matchIndex: number;
  readonly nextIndex: number;
  readonly state: ProgressState;
}

/** Checks of a MsgAppResp or MsgHeartbeatResp on the leader. `after` includes the appends that the leader sent in response. */
type LeaderCheck =
  /**
   * A quorum holds the log up to `quorumAt.index`. That is committed only if its entry is of the leader's term; `commit` is the
   * resulting commit index. Raft §5.3, §5.4.2.
   */
  | {
      readonly type: 'ackCounted';
      readonly before: ProgressMark;
      readonly after: ProgressMark;
      readonly progress: readonly RecordedProgress[];
      readonly config: Configuration;
      readonly quorumAt: LogPosition;
      readonly commit: number;
    }
  /** It acknowledges no more than the leader knew. */
  | { readonly type: 'staleAck'; readonly matchIndex: number }
  /** The leader lowered nextIndex: by the hint while probing, to matchIndex + 1 while replicating. Raft §5.3. */
  | {
      readonly type: 'backedOff';
      readonly rejectedIndex: number;
      /** Only with a switch. */
      readonly ignoresHint?: true;
      readonly hint: LogPosition;
      readonly before: ProgressMark;
      readonly after: ProgressMark;
    }
  /** It rejects an append that the leader has already moved past. */
  | { readonly type: 'staleRejection'; readonly progress: ProgressMark }
  /** The sender counts as active. `confirmedReads` reads got their quorum with this response. Thesis §6.2, §6.4. */
  | {
      readonly type: 'heartbeatAcked';
      readonly progress: ProgressMark;
      readonly lastIndex: number;
      readonly confirmedReads: number;
    };

/** Checks of a MsgProp, MsgReadIndex, MsgReadIndexResp, MsgTransferLeader or MsgTimeoutNow. */
type RequestCheck =
  | { readonly type: 'proposalAppended' }
  | { readonly type: 'forwarded'; readonly lead: number }
  /** `transfer`: a leadership transfer is pending. `removed`: the leader has applied its own removal. */
  | { readonly type: 'dropped'; readonly reason: 'noLeader' | 'transfer' | 'removed' | 'tooLarge' }
  /**
   * The leader noted its commit index, and confirms its leadership before it responds, unless it is the only voter. Thesis §6.4.
   */
  | { readonly type: 'readAccepted'; readonly index: number; readonly needsQuorum: boolean }
  /** The leader has not committed an entry of its own term yet. Raft §8. */
  | { readonly type: 'readPostponed'; readonly term: number; readonly committed: LogPosition }
  /** The read is served once `index` is applied. */
  | { readonly type: 'readIndexKnown'; readonly index: number; readonly applied: number }
  /** Thesis §3.10. */
  | { readonly type: 'transfer'; readonly transferee: number; readonly isAccepted: boolean }
  /** A learner, or a member with an unapplied configuration change, does not campaign. */
  | { readonly type: 'timeoutNow'; readonly isCampaigning: boolean };

export type Check =
  | VoteCheck
  | FollowerCheck
  | LeaderCheck
  | RequestCheck
  /** A MsgVoteResp or MsgPreVoteResp was counted. Raft §5.2. */
  | {
      readonly type: 'voteCounted';
      readonly isGranted: boolean;
      readonly tally: Tally;
      readonly config: Configuration;
      readonly result: 'won' | 'lost' | 'pending';
    }
  /** A response with a higher term made the receiver a follower in that term. Raft §5.1. */
  | { readonly type: 'higherTerm' }
  /** The receiver's role does not handle this type, such as a vote that arrives after the election is decided. */
  | { readonly type: 'wrongRole' }
  /** The sender is not in the receiver's configuration. */
  | { readonly type: 'unknownSender' }
  /** The process threw an exception while it handled the message. */
  | { readonly type: 'threw' };

/** The types of the list of changes. `../changes` computes it. Members are identified by name, and times are virtual µs. */

import type { Chunks } from '../../base/index.ts';
import type { Action, FailedStart, StoreNote } from '../../sim/index.ts';
import type { RequestState, StopKind } from './callPhase.ts';
import type { ClusterPeriod } from './clusterPeriod.ts';
import type { KeyChanges } from './commandResult.ts';
import type { ActionDescription } from './faultTypes.ts';
import type { LockContender } from './lockContenders.ts';
import type { CommittedLoss, NewCluster, SafetyBreach } from './logTypes.ts';
import type { MembershipRequest } from './memberRequests.ts';
import type { MessageOutcome } from './messageOutcome.ts';
import type { VoteRejection } from './missingVotes.ts';
import type { NetworkEffect } from './networkTypes.ts';
import type { VoterCount } from './quorum.ts';

/** A change is a user's action, or a fact that became different. Ids ascend along the list. */
export type Change = { readonly id: number; readonly at: number; readonly history?: CommittedHistory } & ChangeData;

/** The committed log at the time of a change. The change keeps it if a new cluster or a wipe may replace that log. */
export interface CommittedHistory {
  readonly committed: Chunks<number>;
  readonly newCluster: NewCluster | undefined;
  readonly losses: readonly CommittedLoss[];
}

export type ChangeData = ActionChange | ReferenceChange | StatedChange;

export interface ActionChange {
  readonly type: 'action';
  /** Equal faults of one line or click are one action, which names all their members. */
  readonly action: ActionDescription;
  /** The change stands for these actions of the journal, or for pending ones. */
  readonly sources: readonly Action[];
  readonly memberRequest?: MembershipRequest | undefined;
  /** The cuts and heals of one instant are one action, which is worded from this. */
  readonly network?: NetworkEffect;
  /** A fault is active if it joined the list of active faults. With `isLeader`, it names only the member that led. */
  readonly isActive?: boolean;
  readonly isLeader?: boolean;
  /** A command began with this call. */
  readonly call?: number;
  readonly client?: number;
}

/** The fold has no responses and no tables of keys, so these changes only point at them. */
export type ReferenceChange =
  /** The call `ended` has finished. `call` is its command's first call. `isLost` means that the write can never take effect. */
  | {
      readonly type: 'result';
      readonly call: number;
      readonly ended: number;
      readonly isLost: boolean;
      /** A request that timed out had waited here. */
      readonly state?: RequestState | undefined;
    }
  /** A watch was created, or has replayed past events. */
  | { readonly type: 'watching'; readonly call: number; readonly client: number; readonly member: number }
  /**
   * The entry at `index` has changed the queue of a lock or election. `isNext` means that it has removed a key that may be the only
   * one ahead. `isPaused` means that the client is paused, and so cannot notice.
   */
  | {
      readonly type: 'lock';
      readonly contender: LockContender;
      readonly index: number;
      readonly isNext: boolean;
      readonly isPaused: boolean;
    }
  | { readonly type: 'committedLoss'; readonly loss: CommittedLoss };

interface OfMembers {
  readonly members: readonly string[];
}

/** The leader of `term` overwrote these members' entries from `index` on. */
interface Overwrite extends OfMembers {
  readonly term: number;
  readonly index: number;
}

/** These changes have all the data of their sentence. */
export type StatedChange =
  /** A member won an election. `from` had handed over to it. `isFirst` marks the first election of an undisturbed cluster. */
  | {
      readonly type: 'elected';
      readonly leader: string;
      readonly term: number;
      /** Their votes had arrived when it won. */
      readonly voters: readonly string[];
      /** The cluster had this many voters. */
      readonly electorate: number;
      readonly from: string | undefined;
      readonly isFirst: boolean;
    }
  /** A leader became a follower in `term`. */
  | {
      readonly type: 'steppedDown';
      readonly member: string;
      readonly term: number;
      readonly cause: 'laterTerm' | 'noQuorum' | 'removed';
    }
  /** A campaign that the user had staged failed. `refused` is the most informative answer of a voter. */
  | {
      readonly type: 'notElected';
      readonly candidate: string;
      /** With `leaderContact`, a leader's message ended the campaign before any voter had refused. */
      readonly cause: VoteRejection['type'] | 'noQuorum' | 'leaderContact' | undefined;
      readonly refused?: VoteRejection | undefined;
    }
  /** Too many voters rejected these members' logs. The change is listed with the election of another member. Raft §5.4.1. */
  | ({ readonly type: 'oldLog' } & OfMembers)
  /** These members raised the term. The election of a leader in that term replaces this change. */
  | ({ readonly type: 'campaigned'; readonly term: number } & OfMembers)
  /** These members ceased to be candidates in `term` without winning, and no other change had ended their election. */
  | ({ readonly type: 'campaignFailed'; readonly term: number } & OfMembers)
  /** Several members were candidates in `term`, and none won. It is listed with the next election. Raft §5.2. */
  | { readonly type: 'splitVote'; readonly term: number }
  /** The leader began to transfer its leadership. Thesis §3.10. */
  | { readonly type: 'transfer'; readonly to: string }
  /** A transfer ended without the election of `to`. With `isTimedOut`, `from` gave up after an election timeout, and still led. */
  | { readonly type: 'transferFailed'; readonly from: string; readonly to: string; readonly isTimedOut: boolean }
  /** With `isStill`, there was no majority before either, and only the numbers or the cause differ. */
  | ({ readonly type: 'majorityLost'; readonly isStill?: boolean | undefined } & VoterShortage)
  /** `only` names the members that reach a majority, unless all running ones do. */
  | { readonly type: 'majorityBack'; readonly only?: readonly string[] }
  /** `added` includes promoted learners. */
  | {
      readonly type: 'membership';
      readonly added: readonly string[];
      readonly learners: readonly string[];
      readonly removed: readonly string[];
      /** By how much the number of voters without a machine has changed, if at all. */
      readonly unplaced?: number;
      readonly needed: number;
      readonly voters: number;
    }
  /** The cluster entered joint consensus. Raft §6. */
  | { readonly type: 'joint' }
  /** A `blocked` member waits for an fsync that outlasts an election timeout. A `starting` one has not heard from a leader yet. */
  | ({ readonly type: 'stopped' | 'paused' | 'blocked' | 'shuttingDown' | 'threw' | 'starting' } & OfMembers & StopKind)
  | ({ readonly type: 'exited'; readonly cause?: FailedStart | undefined } & OfMembers)
  /** These members exited because they had been removed from the cluster. */
  | ({ readonly type: 'exitedRemoved' } & OfMembers)
  /** The election timers of these followers ran out, although they were linked to `leader`, which reached a majority. */
  | ({ readonly type: 'missedHeartbeats'; readonly leader: string } & OfMembers)
  /** Messages of one type ('' for a peer call) to `members` were dropped. `others` counts the other messages dropped with them. */
  | ({ readonly type: 'dropped'; readonly message: string; readonly from: string; readonly others: number } & OfMembers)
  | MessageOutcome
  /**
   * These members are cut off. `lost` is 'to' if their messages to the leader are lost, and 'from' if only the leader's messages to
   * them are lost. It is 'majority' if there is no working leader and they reach no majority, or 'replies' if a majority still
   * hears them. With `wasApart`, they have lost nothing: the leader is new, or they were not running.
   */
  | ({ readonly type: 'cutOff'; readonly lost: 'to' | 'from' | 'majority' | 'replies'; readonly wasApart?: boolean } & OfMembers)
  /** These members began to follow the leader after a start, a pause or a cut. */
  | ({
      readonly type: 'follows';
      readonly leader: string;
      readonly arrival: MemberArrival;
      readonly isLearner: boolean;
    } & OfMembers)
  /** These members reached the leader, but were late in applying entries that another member had applied. */
  | ({ readonly type: 'fallsBehind' } & OfMembers)
  /**
   * These members applied late entries, of which they had lacked `entries`; undefined if a snapshot brought them. If they had
   * lacked none, they learned that the entry at `committedIndex` is committed.
   */
  | ({ readonly type: 'caughtUp'; readonly entries: number | undefined; readonly committedIndex?: number } & OfMembers)
  /** An acknowledged write was in the logs of `count` members, and not in those of `members` or of `unplaced` others. */
  | ({
      readonly type: 'storedOn';
      readonly call: number;
      readonly write: string;
      readonly count: number;
      readonly unplaced?: number;
    } & OfMembers)
  | ({ readonly type: 'replaces' } & Overwrite)
  /** The overwritten entries included writes of commands. */
  | ({ readonly type: 'writeDiscarded' } & NamedWrites & Overwrite)
  /** A later term committed entries without these writes. With `isHeld`, running members still had them. */
  | ({ readonly type: 'writeLost'; readonly isHeld: boolean } & NamedWrites & WriteEntry)
  /** The entry of a failed call was committed afterwards. */
  | ({ readonly type: 'tookEffect' } & WriteEntry)
  /** The member forced a new cluster, which lacks `lost` committed entries. */
  | { readonly type: 'newCluster'; readonly member: string; readonly lost: number }
  | { readonly type: 'breach'; readonly breach: SafetyBreach }
  /** A request has had no response for longer than a healthy cluster takes. */
  | { readonly type: 'waits'; readonly call: number; readonly command: string; readonly state: RequestState | undefined }
  | {
      readonly type: 'watchEvents';
      readonly clients: readonly number[];
      readonly count: number;
      readonly isLate: boolean;
      /** The watch with this call had resumed at the revision of its creation, so some events may be older than the watch. */
      readonly resumedCall?: number | undefined;
    }
  /** A change in the watch's range did not arrive in time. */
  | ({ readonly type: 'watchMissed'; readonly cause: WatchObstacle } & WatchAt)
  /** The write with the call `writeCall` came close to the client's watch, but caused no event there. */
  | { readonly type: 'watchSkipped'; readonly writeCall: number; readonly client: number; readonly reason: SkipReason }
  | ({ readonly type: 'watchBroken' } & WatchAt)
  | ({ readonly type: 'watchResumed'; readonly revision: number } & WatchAt)
  /** A new leader restarted the leases. `seconds` is the time that was left, if it was the same for all. */
  | { readonly type: 'leasesRestarted'; readonly leader: string; readonly count: number; readonly seconds: number | undefined }
  /** `count` leases expired together. `lease` and `index` belong to the latest one. */
  | {
      readonly type: 'leaseExpired';
      readonly count: number;
      readonly lease: string;
      readonly index: number;
      readonly changes: KeyChanges;
      /** This leader counted the lease down with a clock that ran fast. */
      readonly fastClock?: string;
    }
  /** An alarm was raised, or cleared if `alarm` is undefined. */
  | { readonly type: 'alarm'; readonly alarm: StoreNote['alarm'] }
  | { readonly type: 'autoCompacted'; readonly revision: number };

/** No member reaches a majority. `have` voters are running if the cause is `processes`, and otherwise no member reaches more. */
export interface VoterShortage extends VoterCount {
  readonly cause: 'processes' | 'links' | 'stalledDisk' | 'slowDisk';
  /** These voters have the disks that are the cause. With any other cause, they are the paused voters. */
  readonly names: readonly string[];
  /** A learner is running, and does not count. */
  readonly hasLearner: boolean;
}

export interface NamedWrite {
  readonly call: number;
  /** The write is named as in `color = blue` or `del color`. */
  readonly write: string;
}

/** The first write, and the later ones that share its fate, if there are any. */
export interface NamedWrites extends NamedWrite {
  readonly later?: readonly NamedWrite[];
}

export interface WriteEntry extends NamedWrite {
  readonly term: number;
  readonly index: number;
}

export interface WatchAt {
  readonly client: number;
  readonly member: string;
}

/** Says why a write caused no event. Keys are shortened for a sentence. */
export type SkipReason =
  /** The written `key` is outside the range. `name` is the watched key, the watched prefix, or the range's end. */
  | { readonly is: 'otherKey' | 'otherPrefix' | 'excludedEnd'; readonly key: string; readonly name: string }
  | { readonly is: 'filtered'; readonly event: 'PUT' | 'DELETE' }
  | { readonly is: 'early'; readonly start: number; readonly revision: number }
  /** The request could have changed a watched key, but did not. */
  | { readonly is: 'unchanged' };

export type WatchObstacle = 'clientPaused' | 'clientIsolated' | 'disconnected' | 'paused' | 'cutOff' | 'behind';

/** The progress of a watch that the user typed. It exists once the member has created the watch. */
export interface WatchProgress {
  /** The member had this revision when it created the watch. */
  readonly createdAt: number;
  /** The client would resume the watch from this revision. */
  readonly nextRevision: number;
  /** The latest change in the watch's range has this revision. The workload's changes do not count. */
  readonly latestChange: number;
  /** The oldest change that is neither received nor reported as missed was first applied at this time. */
  readonly awaitedSince: number | undefined;
  readonly isBehind: boolean;
  /** This many changes in the watch's range have not arrived, apart from the workload's. */
  readonly awaited: number;
  /** A paused client has not read this many events. */
  readonly unread: number;
  /** The unread events may include some that are older than the watch. */
  readonly hasUnreadReplay?: boolean;
  /** This many of the latest events arrived while it was behind. */
  readonly late?: number;
  /** The client is opening the watch again. */
  readonly isBroken: boolean;
  readonly hasResumed?: boolean;
}

/** The latest leader that has started a lease counts it down, but only while it leads `term`. */
export interface LeaseTimer {
  /** The id is in hex. */
  readonly id: string;
  /** The TTL is in seconds. */
  readonly ttl: number;
  readonly leader: number;
  readonly term: number;
  /** The lease ends at this reading of the leader's monotonic clock. */
  readonly endsAt: number;
  /** The leader started the countdown when it was elected. */
  readonly isInherited: boolean;
  /** This client asked for the lease, and `key` was the first key attached to it. */
  readonly client?: number | undefined;
  readonly key?: string | undefined;
}

/** A `returning` member could follow a leader again, but does not yet. An `absent` one is no member, or has never run. */
export type Presence = 'present' | 'returning' | 'cutOff' | 'stopped' | 'paused' | 'blocked' | 'shuttingDown' | 'absent';

/** With `otherLeader`, the leader that the member did not hear no longer leads, and no fault was repaired since. */
export type MemberArrival = 'joined' | 'back' | 'otherLeader';

export interface MemberFacts {
  readonly presence: Presence;
  /** The member's process last booted or stopped at this time. */
  readonly since: number;
  /** The member has come, or will come, to follow a leader in this way. */
  readonly arrival: MemberArrival;
  /** The member leads the term `leads`, or is a candidate in the term `campaigns`. Otherwise they are 0. */
  readonly leads: number;
  readonly campaigns: number;
  /** The member exchanges messages with these members. They include itself, unless it handles no messages. */
  readonly reached: readonly number[];
  readonly reachesQuorum: boolean;
}

/** The fold keeps these facts about members, leadership and the majority, to compare the next ones with them. */
export interface ClusterFacts {
  /** A member's position is its ordinal - 1. */
  readonly members: readonly MemberFacts[];
  /** The shortage is undefined while there is a majority. */
  readonly shortage: VoterShortage | undefined;
  /** The table of cut links, as in `Frame`. */
  readonly cut: readonly boolean[];
  readonly hasHadLeader: boolean;
  /** These are the first two clients that have sent a command. */
  readonly clients: readonly number[];
  /** The voters and learners are those of the latest configuration that was not joint. */
  readonly voters: readonly number[];
  readonly learners: readonly number[];
  readonly unplacedVoters: number;
  readonly isJoint: boolean;
  readonly generation: number;
  readonly loss: CommittedLoss | undefined;
  readonly breach: SafetyBreach['type'] | undefined;
  /** These votes and pre-votes were rejected for an old log since the last election. */
  readonly rejections: readonly { readonly voter: number; readonly candidate: number }[];
  /** These votes were sent to each candidate in its latest term. `flight` is the id of the message. */
  readonly sentVotes: readonly {
    readonly flight: number;
    readonly voter: number;
    readonly candidate: number;
    readonly term: number;
  }[];
  /** Each campaign since the last election adds its term. Only those of the latest two terms are kept. */
  readonly campaigns: readonly number[];
  readonly transfer?: OpenTransfer | undefined;
  /** These are the periods of the whole run so far, in order of time. */
  readonly periods: readonly ClusterPeriod[];
}

/** The leader of `term` has begun a transfer, which has no outcome yet. */
export interface OpenTransfer {
  readonly from: string;
  readonly to: string;
  readonly term: number;
}

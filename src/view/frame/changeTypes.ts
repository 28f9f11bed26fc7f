/** The types of the list of changes. `../changes` computes it. Members are identified by name, and times are virtual µs. */
import type { Chunks } from '../../base/index.ts';
import type { Action, FailedStart, StoreNote } from '../../sim/index.ts';
import type { RequestState } from './callPhase.ts';
import type { KeyChanges } from './commandResult.ts';
import type { ActionDescription } from './faultTypes.ts';
import type { LockContender } from './lockContenders.ts';
import type { CommittedLoss, NewCluster, SafetyBreach } from './logTypes.ts';
import type { MembershipRequest } from './memberRequests.ts';
import type { VoteRejection } from './missingVotes.ts';

/** A user's action, or a fact that became different. Ids ascend along the list. */
export type Change = { readonly id: number; readonly at: number; readonly history?: CommittedHistory } & ChangeData;

/** The committed log that a change refers to, once a new cluster or a wipe may have replaced it. */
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
  /** Of a fault: it is in the list of active faults; it names only the member that led. */
  readonly isActive?: boolean;
  readonly isLeader?: boolean;
  /** Of a command: its first call. */
  readonly call?: number;
  readonly client?: number;
}

/** The fold has no responses and no tables of keys, so these point at them. */
export type ReferenceChange =
  /** A call of the command that began with `call` has ended. `isLost`: a write without an entry, which no member has any more. */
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
  /** The entry at `index` has changed the queue of a lock or election. `isNext`: it has removed a key that may be the only one ahead.
   * `isPaused`: its client is, and so cannot notice. */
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

/** The changes that have all the data of their sentence. */
export type StatedChange =
  /** `from`: the leader that handed over. `isFirst`: the first election of an undisturbed cluster. */
  | {
      readonly type: 'elected';
      readonly leader: string;
      readonly term: number;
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
      readonly cause: VoteRejection['type'] | 'noQuorum' | undefined;
      readonly refused?: VoteRejection | undefined;
    }
  /** Too many voters rejected their logs. It is listed with the election of another member. Raft §5.4.1. */
  | ({ readonly type: 'oldLog' } & OfMembers)
  /** They have raised the term. The election of a leader in that term replaces this. */
  | ({ readonly type: 'campaigned'; readonly term: number } & OfMembers)
  /** Several members were candidates in `term`, and none won. It is listed with the next election. Raft §5.2. */
  | { readonly type: 'splitVote'; readonly term: number }
  /** Thesis §3.10. */
  | { readonly type: 'transfer'; readonly to: string }
  | ({ readonly type: 'majorityLost' } & VoterShortage)
  | { readonly type: 'majorityBack' }
  /** `added` includes promoted learners. */
  | {
      readonly type: 'membership';
      readonly added: readonly string[];
      readonly learners: readonly string[];
      readonly removed: readonly string[];
      readonly needed: number;
      readonly voters: number;
    }
  /** Joint consensus. Raft §6. */
  | { readonly type: 'joint' }
  /** `blocked`: they wait for an fsync that outlasts an election timeout. `starting`: they have not heard from a leader yet. */
  | ({ readonly type: 'stopped' | 'paused' | 'blocked' | 'shuttingDown' | 'threw' | 'starting' } & OfMembers)
  | ({ readonly type: 'exited'; readonly cause?: FailedStart | undefined } & OfMembers)
  /** Messages of one type to `members`, and `others` further ones. `message` is '' for a peer call. */
  | ({ readonly type: 'dropped'; readonly message: string; readonly from: string; readonly others: number } & OfMembers)
  /** Their messages `to` the leader are lost, or only those `from` it. Without a working leader, they reach no `majority`. */
  | ({ readonly type: 'cutOff'; readonly lost: 'to' | 'from' | 'majority' } & OfMembers)
  /** After a start, a pause or a cut. */
  | ({
      readonly type: 'follows';
      readonly leader: string;
      readonly arrival: MemberArrival;
      readonly isLearner: boolean;
    } & OfMembers)
  /** They reach the leader, but have not applied entries that another member has. */
  | ({ readonly type: 'fallsBehind' } & OfMembers)
  /** `entries` is undefined if a snapshot has brought them. */
  | ({ readonly type: 'caughtUp'; readonly entries: number | undefined } & OfMembers)
  /** An acknowledged write was in the logs of `count` members, and not in those of `members`. */
  | ({ readonly type: 'storedOn'; readonly call: number; readonly write: string; readonly count: number } & OfMembers)
  | ({ readonly type: 'replaces' } & Overwrite)
  /** The overwritten entries included writes of commands, of which `write` is the first. */
  | ({ readonly type: 'writeDiscarded'; readonly call: number; readonly write: string } & Overwrite)
  /** A later term has committed entries without this one. `isHeld`: a running member still has it. */
  | ({ readonly type: 'writeLost'; readonly isHeld: boolean } & WriteEntry)
  /** The entry of a failed call was committed afterwards. */
  | ({ readonly type: 'tookEffect' } & WriteEntry)
  /** `lost` counts the committed entries that it lacks. */
  | { readonly type: 'newCluster'; readonly member: string; readonly lost: number }
  | { readonly type: 'breach'; readonly breach: SafetyBreach }
  /** A request has had no response for longer than a healthy cluster takes. */
  | { readonly type: 'waits'; readonly call: number; readonly command: string; readonly state: RequestState | undefined }
  | { readonly type: 'watchEvents'; readonly clients: readonly number[]; readonly count: number; readonly isLate: boolean }
  /** A change in its range has not arrived. */
  | ({ readonly type: 'watchMissed'; readonly cause: WatchObstacle } & WatchAt)
  | ({ readonly type: 'watchBroken' } & WatchAt)
  | ({ readonly type: 'watchResumed'; readonly revision: number } & WatchAt)
  /** `seconds`: the time that is left, if it is the same for all. */
  | { readonly type: 'leasesRestarted'; readonly leader: string; readonly count: number; readonly seconds: number | undefined }
  /** `lease` and `index` are the latest one's. */
  | {
      readonly type: 'leaseExpired';
      readonly count: number;
      readonly lease: string;
      readonly index: number;
      readonly changes: KeyChanges;
      /** The leader that counted it down, if its clock runs fast. */
      readonly fastClock?: string;
    }
  /** Undefined: it is cleared. */
  | { readonly type: 'alarm'; readonly alarm: StoreNote['alarm'] }
  | { readonly type: 'autoCompacted'; readonly revision: number };

/** No member reaches a majority. During joint consensus, the numbers are those of the `side` that lacks it. */
export interface VoterShortage {
  readonly cause: 'processes' | 'links' | 'stalledDisk' | 'slowDisk';
  /** These voters have the disks that are the cause. With any other cause, they are the paused voters. */
  readonly names: readonly string[];
  /** A learner is running, and does not count. */
  readonly hasLearner: boolean;
  readonly side: 'old' | 'new' | undefined;
  /** This many voters are running if the cause is `processes`. Otherwise no member reaches more than this many. */
  readonly have: number;
  readonly needed: number;
  readonly voters: number;
}

export interface WriteEntry {
  readonly call: number;
  /** Such as `color = blue` or `del color`. */
  readonly write: string;
  readonly term: number;
  readonly index: number;
}

export interface WatchAt {
  readonly client: number;
  readonly member: string;
}

export type WatchObstacle = 'clientPaused' | 'clientIsolated' | 'disconnected' | 'paused' | 'cutOff' | 'behind';

/** The progress of a typed watch, once its member has created it. */
export interface WatchProgress {
  /** Its member's revision at that time. */
  readonly createdAt: number;
  /** The revision from which its client would resume it. */
  readonly nextRevision: number;
  /** The revision of the latest change in its range, except the workload's. */
  readonly latestChange: number;
  /** When the oldest such change that is neither received nor reported as missed was first applied. */
  readonly awaitedSince: number | undefined;
  readonly isBehind: boolean;
  /** The changes in its range that have not arrived, except the workload's. */
  readonly awaited: number;
  /** The events that a paused client has not read. */
  readonly unread: number;
  /** This many of the latest events arrived while it was behind. */
  readonly late?: number;
  /** Its client is opening it again. */
  readonly isBroken: boolean;
}

/** The countdown of a lease, on the latest leader that has started it. It runs only while that member leads `term`. */
export interface LeaseTimer {
  /** In hex. */
  readonly id: string;
  /** Seconds. */
  readonly ttl: number;
  readonly leader: number;
  readonly term: number;
  /** A reading of that member's monotonic clock. */
  readonly endsAt: number;
  /** That member has started it on becoming the leader. */
  readonly isInherited: boolean;
  /** The client that asked for it, and the first key that was attached to it. */
  readonly client?: number | undefined;
  readonly key?: string | undefined;
}

/** `returning`: it could follow a leader again, and does not yet. `absent`: it is no member, or has never run. */
export type Presence = 'present' | 'returning' | 'cutOff' | 'stopped' | 'paused' | 'blocked' | 'shuttingDown' | 'absent';

/** `otherLeader`: no fault was repaired, but the leader that it could not reach no longer leads. */
export type MemberArrival = 'joined' | 'back' | 'otherLeader';

export interface MemberFacts {
  readonly presence: Presence;
  /** When its process last booted or stopped. */
  readonly since: number;
  /** How it has come, or will come, to follow a leader. */
  readonly arrival: MemberArrival;
  /** The term that it leads, and the one in which it is a candidate; 0 = none. */
  readonly leads: number;
  readonly campaigns: number;
}

/** The facts about members, leadership and the majority, with which the next ones are compared. */
export interface ClusterFacts {
  /** By ordinal - 1. */
  readonly members: readonly MemberFacts[];
  /** Undefined while there is a majority. */
  readonly shortage: VoterShortage | undefined;
  readonly hasHadLeader: boolean;
  /** These are the first two clients that have sent a command. */
  readonly clients: readonly number[];
  /** Of the latest configuration that was not joint. */
  readonly voters: readonly number[];
  readonly learners: readonly number[];
  readonly isJoint: boolean;
  readonly generation: number;
  readonly loss: CommittedLoss | undefined;
  readonly breach: SafetyBreach['type'] | undefined;
  /** The votes and pre-votes that were rejected for an old log, since the last election. */
  readonly rejections: readonly { readonly voter: number; readonly candidate: number }[];
  /** The term of each campaign since the last election. Only those of the latest two terms are kept. */
  readonly campaigns: readonly number[];
  /** The latest MsgTimeoutNow. */
  readonly transfer?: { readonly from: string; readonly to: string; readonly term: number };
}

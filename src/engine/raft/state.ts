/** The state of a Raft node, with helpers for its hard state, soft state and election timeout. */
import { type Bytes, below, type Prng, ZERO_ID } from '../../base/index.ts';
import type { RaftConfig } from './config.ts';
import type { LineSink } from './lineSink.ts';
import type { RaftLog } from './log.ts';
import type { ReadTracker } from './readTracker.ts';
import type { RaftRules } from './rules.ts';
import type { MemoryStorage } from './storage.ts';
import type { Tracker } from './tracker.ts';
import type {
  HardState,
  LogIndex,
  MemberId,
  Message,
  RaftRole,
  ReadState,
  SoftState,
  StepError,
  Term,
  VoteRefusal,
} from './types.ts';

/**
 * One member's consensus state (etcd: raft and RawNode). Plain data except for `rules`, which clones share. Other layers may read
 * it, but only the engine's functions write it.
 */
export interface Raft {
  readonly config: RaftConfig;
  readonly rules: RaftRules;
  /** The driver writes it; the engine only reads it (by way of `log`). */
  readonly storage: MemoryStorage;
  readonly id: MemberId;

  /** The paper's currentTerm. Persistent: a member that forgot it would accept appends from a leader that it helped to depose. */
  term: Term;
  /**
   * The paper's votedFor; `ZERO_ID` = none yet in `term`. Persistent: a member that forgot it could vote again after a restart, and
   * give one term two leaders.
   */
  vote: MemberId;
  role: RaftRole;
  /** The leader of `term`; `ZERO_ID` = unknown. Not in Figure 2: it is needed to forward requests and to protect a live leader. */
  lead: MemberId;
  /**
   * A learner receives the log but counts in no quorum. A new member that started as a voter could hold up commits until it had
   * caught up. Thesis §4.2.1.
   */
  isLearner: boolean;
  log: RaftLog;
  tracker: Tracker;

  /** Ticks since the election timer was restarted. A leader has no such timer, and uses this to time CheckQuorum and transfers. */
  electionElapsed: number;
  /** In ticks; leaders only. */
  heartbeatElapsed: number;
  /** In ticks. */
  randomizedElectionTimeout: number;
  prng: Prng;
  /** Number of timeouts drawn so far, which indexes `config.electionTimeouts`. */
  timeoutDraws: number;

  /** The target of a pending leadership transfer; `ZERO_ID` = none. Thesis §3.10. */
  leadTransferee: MemberId;
  /** No conf change is accepted before this index is applied, so that changes happen one at a time; see `admitConfChanges`. */
  pendingConfIndex: LogIndex;
  /** Payload bytes that this leader has appended and not yet applied, for `maxUncommittedEntriesSize`. */
  uncommittedSize: number;
  reads: ReadTracker;
  /**
   * Reads that came before this leader had committed an entry of its own term. They have no read index yet, so unlike `reads` they
   * can safely outlast the term.
   */
  postponedReads: Message[];

  /** Messages for the next Ready. Those in `messagesAfterAppend` must wait until all earlier state is on disk. */
  messages: Message[];
  messagesAfterAppend: Message[];
  readStates: ReadState[];
  /** Messages that `advance` steps for the outstanding Ready. */
  stepsOnAdvance: Message[];
  /** The states as of the last Ready, used to detect changes. */
  acceptedSoftState: SoftState;
  acceptedHardState: HardState;

  lines: LineSink;
  /** Vote refusals not yet collected by `takeVoteRefusals`. */
  refusals: VoteRefusal[];
  /** Not copied by `cloneRaft`. */
  observer?: StepObserver | undefined;
}

/** Is called around every message that a node steps, including local ones. It may read the node, but must not change it. */
export interface StepObserver {
  beforeStep(message: Message): void;
  afterStep(message: Message, error: StepError | undefined): void;
}

export function hardStateOf(raft: Raft): HardState {
  return { term: raft.term, vote: raft.vote, commit: raft.log.committed };
}

/** etcd-io/raft:node.go (IsEmptyHardState). */
export function isEmptyHardState(hardState: HardState): boolean {
  return hardState.term === 0 && hardState.vote === ZERO_ID && hardState.commit === 0;
}

export function softStateOf(raft: Raft): SoftState {
  return { lead: raft.lead, role: raft.role };
}

/**
 * Uniform in [electionTicks, 2 · electionTicks). Members with equal timeouts would split the vote again and again, so it is redrawn
 * whenever a member becomes follower, candidate or leader. Raft §5.2.
 */
export function drawElectionTimeout(raft: Raft): void {
  const { electionTicks, electionTimeouts } = raft.config;
  const pinned = electionTimeouts === undefined ? undefined : electionTimeouts[raft.timeoutDraws % electionTimeouts.length];
  raft.randomizedElectionTimeout = pinned ?? electionTicks + below(raft.prng, electionTicks);
  raft.timeoutDraws++;
}

/**
 * Whether this member may campaign. A learner or a removed member does not: it is in no quorum, and would only disturb the voters.
 * A member with a pending snapshot no longer has its unapplied entries, so `startCampaign` could not search them for conf changes.
 */
export function isPromotable(raft: Raft): boolean {
  const self = raft.tracker.progress.find((peer) => peer.id === raft.id);
  return self !== undefined && !self.isLearner && raft.log.unstable.snapshot === undefined;
}

/**
 * Marks the vote requests of a leadership transfer. Without it, members that still hear the old leader would ignore them (see
 * `isLeaseHeld`). etcd: campaignTransfer.
 */
export const TRANSFER_CONTEXT: Bytes = 'CampaignTransfer';

export function abortTransfer(raft: Raft): void {
  raft.leadTransferee = ZERO_ID;
}

/**
 * The state of one member, with cloning and digests: its Raft node, its state machine, and plain data grouped by feature
 * (`../localState/`). Add a new field to its group and to that group's `create…` function. Clones and digests then include it:
 * mutable state that a clone would share does not compile, and the digest omits only what it names.
 */
import { digestOf, type Id64 } from '../../../base/index.ts';
import { cloneKv } from '../../kv/index.ts';
import {
  cloneRaft,
  confStateOf,
  type Entry,
  type LogIndex,
  progressViews,
  type Raft,
  raftEntryAt,
  raftFirstIndex,
  raftLastIndex,
  storageLastIndex,
  type Term,
} from '../../raft/index.ts';
import type { ApiErrorCode } from '../api/errors.ts';
import type { Calls } from '../localState/callState.ts';
import { copyFlat, copyWith } from '../localState/clone.ts';
import type { ClusterChanges } from '../localState/clusterChangeState.ts';
import type { Compaction } from '../localState/compactionState.ts';
import type { DiskProgress } from '../localState/diskState.ts';
import { cloneLabelledMetrics, type LabelledMetrics } from '../localState/labelledMetrics.ts';
import type { Lessor } from '../localState/lessorState.ts';
import type { Logins } from '../localState/loginState.ts';
import type { Counters } from '../localState/metricCounters.ts';
import type { PeerLinks } from '../localState/peerConnections.ts';
import type { PendingRead, Reads } from '../localState/readState.ts';
import type { TickClock } from '../localState/tickState.ts';
import type { Writes } from '../localState/writeState.ts';
import type { CallId, MemberOutput } from '../process/inputsAndOutputs.ts';
import type { MemberConfig } from '../process/memberConfig.ts';
import { cloneLeases } from '../stateMachine/leases.ts';
import { type StateMachine, stateView } from '../stateMachine/stateMachine.ts';

export interface Member extends StateMachine {
  readonly config: MemberConfig;
  readonly raft: Raft;
  /** The monotonic clock at the input that is being handled, µs. It equals virtual time unless the clock has run fast or slow. */
  now: number;
  /** Outputs of the input that is being handled. */
  outputs: MemberOutput[];
  /** Last index that has been applied to the store. */
  appliedIndex: LogIndex;
  /** Term of the last entry that this process applied; 0 = none yet. Snapshots do not update it. etcd: setTerm. */
  appliedTerm: Term;
  /** Entries up to this index were committed before this process started, and are replayed without side effects. */
  readonly replayTo: LogIndex;
  readonly clock: TickClock;
  readonly links: PeerLinks;
  readonly disk: DiskProgress;
  readonly calls: Calls;
  readonly writes: Writes;
  readonly reads: Reads;
  readonly logins: Logins;
  readonly lessor: Lessor;
  readonly changes: ClusterChanges;
  readonly compaction: Compaction;
  counters: Counters;
  readonly labelledMetrics: LabelledMetrics;
  /** May read the member, but must not change it. Remove it before the member is cloned or serialized. */
  observer?: ((step: ServerStep) => void) | undefined;
}

/** A step within the handling of one input, which the input's outputs do not show. */
export type ServerStep =
  | { readonly type: 'proposing'; readonly call: CallId; readonly requestId: Id64 }
  | { readonly type: 'applying' | 'applied'; readonly entry: Entry }
  /** The state machine refused the entry that is being applied. */
  | { readonly type: 'refused'; readonly error: ApiErrorCode }
  | { readonly type: 'readConfirmed'; readonly index: LogIndex; readonly reads: readonly PendingRead[] }
  | { readonly type: 'leaseTimerStarted'; readonly lease: Id64 };

/** Returns an independent copy that behaves exactly like the original. Immutable data is shared. */
export function cloneMember(member: Member): Member {
  return copyWith(member, {
    raft: cloneRaft,
    kv: cloneKv,
    leases: cloneLeases,
    clock: copyFlat,
    links: copyFlat,
    disk: copyFlat,
    calls: copyFlat,
    writes: copyFlat,
    reads: copyFlat,
    logins: copyFlat,
    lessor: copyFlat,
    changes: copyFlat,
    compaction: copyFlat,
    counters: copyFlat,
    labelledMetrics: cloneLabelledMetrics,
  });
}

/** The digest of a member's whole state: two members with the same history have the same, on any machine. */
export function memberDigest(member: Member): string {
  const { raft, disk } = member;
  return digestOf({
    ...member,
    ...stateView(member),
    config: undefined, // the config never changes
    raft: raftView(raft),
    // The contents of pending writes are already in Raft's entries.
    disk: { ...disk, writing: disk.writing.map(({ position }) => position) },
  });
}

/** The Raft state that determines future behaviour, independent of how the log is chunked in memory. */
function raftView(raft: Raft) {
  const entries: (Entry | undefined)[] = [];
  for (let index = raftFirstIndex(raft); index <= raftLastIndex(raft); index++) entries.push(raftEntryAt(raft, index));
  return {
    entries,
    id: raft.id,
    term: raft.term,
    vote: raft.vote,
    role: raft.role,
    lead: raft.lead,
    electionElapsed: raft.electionElapsed,
    heartbeatElapsed: raft.heartbeatElapsed,
    randomizedElectionTimeout: raft.randomizedElectionTimeout,
    committed: raft.log.committed,
    applying: raft.log.applying,
    applied: raft.log.applied,
    stored: storageLastIndex(raft.log.storage),
    config: confStateOf(raft),
    leadTransferee: raft.leadTransferee,
    pendingConfIndex: raft.pendingConfIndex,
    progress: progressViews(raft),
  };
}

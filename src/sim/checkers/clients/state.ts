/** The state of the client checkers. */
import { type Bytes, type Chunks, chunkPush, createChunks, type Id64 } from '../../../base/index.ts';
import { snapshotFileId, type WatchEvent, type WatchRequest } from '../../../engine/server/index.ts';
import type { Machines } from '../../environment/machine.ts';
import type { EntryRecord } from '../../kernel/index.ts';
import type { CallAction, FaultOf } from '../../run/action.ts';
import { restoredStateOf } from '../../run/initialCluster.ts';
import { MAX_MEMBERS, type Scenario, type SimTime } from '../../run/scenario.ts';
import type { ClientFact, ClientViolation, VerdictListener } from './findings.ts';
import type { ModelResponse, StateError } from './modelRequests.ts';
import { type AppliedEntry, createModelStore, type ModelStore } from './modelStore.ts';
import type { CheckFinding, LinearizationPoint, OperationOutcome, Staleness } from './operation.ts';

export interface Operation {
  readonly action: CallAction;
  readonly called: SimTime;
  /** Infinity while it is open. */
  returned: SimTime;
  outcome: OperationOutcome | undefined;
  /** The revision of its response; 0 = none. */
  revision: number;
  /** The process that responded, and when. */
  server: Process | undefined;
  servedAt: SimTime;
  /** An attempt has failed, so the log may hold it more than once. */
  isRetried: boolean;
  /** While it is open: the operation with the highest revision, and the highest compaction, that had returned before its call. */
  after: Operation | undefined;
  afterCompaction: Operation | undefined;
  /** The clocks at its call. */
  readonly machines: Machines | undefined;
  /** While it is open: the model's result for each entry that carried it. */
  predictions: Prediction[] | undefined;
  point: LinearizationPoint | undefined;
  staleness: Staleness | undefined;
  isUndecided: boolean;
  /** The generation that began without this acknowledged write. */
  discardedBy?: number;
}

export interface Prediction {
  readonly entry: AppliedEntry;
  /** The revision after it. */
  readonly revision: number;
  readonly result: ModelResponse | StateError;
}

/** One lifetime of a member's process. */
export interface Process {
  readonly member: number;
  /** The baseline that its log belongs to; -1 = none that is followed. */
  baseline: number;
  applied: number;
  /** Its log begins after this index. */
  snapshotIndex: number;
  /** Where each run of equal terms begins in its log. */
  readonly terms: { readonly index: number; readonly term: number }[];
  isLeader: boolean;
  lastSerializableRead: Operation | undefined;
}

export interface Slot {
  process: Process | undefined;
  isWiped: boolean;
  /** When it was last leader; Infinity while it is, and -1 if it never was. */
  ledUntil: SimTime;
}

/** An entry that a leader has appended and no member has applied yet. */
export interface Proposal {
  readonly record: EntryRecord;
  /** For an expiry: when it was appended, and the leader's applied index then. */
  appended?: { readonly at: SimTime; readonly applied: number };
  /** For a revocation: the keys that the first member deleted, decoded as in `ChangeNote`. */
  deleted?: string[];
}

export interface ModelLease {
  readonly grant: AppliedEntry;
  /** The latest acknowledged grant or keep-alive. */
  renewal: Renewal | undefined;
}

export interface Renewal {
  readonly operation: Operation;
  readonly ttl: number;
  /** A lower bound on the term of the leader that served it. Infinity for a grant, which every later leader knows. */
  readonly term: number;
}

export interface Watch {
  readonly action: CallAction;
  readonly request: WatchRequest;
  /** The process that sends to it now, and the one whose message it received last. */
  server: Process | undefined;
  lastServer: Process | undefined;
  /** The baseline of its first message; -1 once a message came from another. */
  baseline: number | undefined;
  /** All events below this revision have been delivered; 0 = it has not been created. */
  next: number;
  /** Like `next`, but without progress notifications, which do not move a member's watcher. */
  resumeAt: number;
  lastEvents: readonly WatchEvent[];
  lastEvent: ClientFact | undefined;
  lastProgress: ClientFact | undefined;
  fragments: readonly WatchEvent[];
}

/** The store that results from the entries in the order in which they were first applied. */
export interface ClientModel {
  readonly store: ModelStore;
  /** By index. The first stands for the initial store. */
  readonly entries: Chunks<AppliedEntry>;
  readonly leases: Map<Id64, ModelLease>;
  compactRevision: number;
  /**
   * `leases` and `compactRevision` are exact. Alarms and permissions are not modelled, and may refuse a grant, a revocation or a
   * compaction without a trace; `compactRevision` is then an upper bound.
   */
  isExact: boolean;
  /**
   * `stalled`: the model could not follow an entry, and is valid only up to its own revision. `diverged`: members have applied
   * different entries, so there is no single sequence, and responses are compared only with each other.
   */
  status: 'current' | 'stalled' | 'diverged';
}

/** The state that responses have acknowledged since the last baseline. */
export interface AcknowledgedOperations {
  /** The operation with the highest revision, and the one that it replaced in an earlier instant. */
  newest: Operation | undefined;
  newestBefore: Operation | undefined;
  compaction: Operation | undefined;
  readonly writes: Map<number, Operation>;
  /** The put or single delete with the highest revision. */
  readonly writeOfKey: Map<Bytes, Operation>;
  /** By file id: the revision of each snapshot that a client has saved; 0 for the one that the run starts from. */
  readonly snapshots: Map<string, number>;
}

export interface ClientChecker extends VerdictListener {
  readonly presetLogs: Scenario['logs'];
  /** The number of operations, entries and revisions that are retained at least. */
  readonly retention: number;
  /** In call order. */
  readonly operations: Chunks<Operation>;
  readonly byCall: Map<number, Operation>;
  /** The first violation of linearizability. Its operations outlive the retention. */
  conflict: (ClientViolation & { readonly operations: readonly Operation[] }) | undefined;
  /** The first check with each finding, and the baseline at its time. */
  readonly firstChecks: Map<CheckFinding, { readonly time: SimTime; readonly operation: Operation; readonly baseline: number }>;
  readonly watches: Map<number, Watch>;
  /** By index. */
  readonly proposals: Map<number, Proposal[]>;
  /** By ordinal. */
  readonly slots: readonly Slot[];
  /** By term: when its leader was elected. */
  readonly elections: Map<number, SimTime>;
  machines: Machines | undefined;
  generation: number;
  /** Counts the times that history was cut back: by a forced or wiped cluster, or by a wiped member. */
  baseline: number;
  /** A lease checkpoint has been applied. A renewal may then restart a lease with less than its TTL. */
  hasCheckpoints: boolean;
  /** A request has been sent that can delete a key. */
  hasDeletes: boolean;
  readonly scenario: Scenario;
  /** The latest one. */
  restore: FaultOf<'restore'> | undefined;
  model: ClientModel;
  acknowledged: AcknowledgedOperations;
}

/** At the workload's highest rate this covers a quarter of an hour. */
const RETENTION = 100_000;

export function createClientChecker(scenario: Scenario, listener: VerdictListener, retention = RETENTION): ClientChecker {
  const restored = restoredStateOf(scenario);
  return {
    ...listener,
    presetLogs: scenario.logs,
    retention,
    operations: createChunks(),
    byCall: new Map(),
    conflict: undefined,
    firstChecks: new Map(),
    watches: new Map(),
    proposals: new Map(),
    slots: Array.from({ length: MAX_MEMBERS + 1 }, () => ({ process: undefined, isWiped: false, ledUntil: -1 })),
    elections: new Map(),
    machines: undefined,
    generation: 0,
    baseline: 0,
    hasCheckpoints: restored?.state.leases.some(({ remainingTtl = 0 }) => remainingTtl > 0) ?? false,
    hasDeletes: false,
    scenario,
    restore: undefined,
    model: createModel(restored),
    acknowledged: createAcknowledged(scenario.snapshot),
  };
}

export function createModel(restored?: ReturnType<typeof restoredStateOf>): ClientModel {
  const { kv, leases = [], alarms = [], auth } = restored?.state ?? {};
  const { term = 0, index = 0 } = restored?.snapshot ?? {};
  const entry: AppliedEntry = { time: 0, member: 0, term, index, revision: kv?.revision ?? 1, call: 0 };
  const entries = createChunks<AppliedEntry>(index);
  chunkPush(entries, entry);
  const compactRevision = kv?.compactRevision ?? -1;
  // The empty key only records a bumped revision.
  const versions = kv?.versions.map((version) => version.kv).filter(({ key }) => key !== '');
  return {
    store: createModelStore(entry, versions, Math.max(1, compactRevision)),
    entries,
    leases: new Map(leases.map(({ id }) => [id, { grant: entry, renewal: undefined }])),
    compactRevision,
    isExact: alarms.length === 0 && auth?.isEnabled !== true,
    status: 'current',
  };
}

/** @param restoredFrom the snapshot file that precedes all writes */
export function createAcknowledged(restoredFrom?: Bytes): AcknowledgedOperations {
  const snapshots = new Map(restoredFrom === undefined ? [] : [[snapshotFileId(restoredFrom), 0]]);
  return { newest: undefined, newestBefore: undefined, compaction: undefined, writes: new Map(), writeOfKey: new Map(), snapshots };
}

/** A client's operation, and the types of the `clientHistory` query. */
import type { Bytes } from '../../../base/index.ts';
import type { ClientNotification } from '../../kernel/index.ts';
import type { CallAction } from '../../run/action.ts';
import type { SimTime } from '../../run/scenario.ts';
import type { ClientViolation } from './findings.ts';

export type OperationOutcome = Extract<ClientNotification, { type: 'end' }>['outcome'];

/** The instant at which an operation took effect, and the store's revision after it. */
export interface LinearizationPoint {
  readonly at: SimTime;
  readonly revision: number;
}

/** How far a serializable read was behind. */
export interface Staleness {
  /** The revision that it was served at. */
  readonly revision: number;
  /** The highest revision of the operations that returned before its call. */
  readonly newest: number;
  /** A write of its keys that returned before its call and that it does not reflect; 0 = none. */
  readonly missed: number;
}

/** A put, delete, range, transaction, compaction or lease request. */
export interface HistoryOperation {
  readonly call: number;
  readonly client: number;
  /** The command as typed; may be ''. */
  readonly text: string;
  readonly request: CallAction['request'];
  readonly called: SimTime;
  /** Undefined while it is open. */
  readonly returned: SimTime | undefined;
  readonly outcome: OperationOutcome | undefined;
  /** `failed`: it had no effect. `unknown`: the client cannot tell whether it had. */
  readonly status: 'open' | 'ok' | 'failed' | 'unknown';
  /** The ordinal of the member that responded; 0 = none. */
  readonly member: number;
  /**
   * Between call and return, except for a write with an unknown outcome, which may take effect later. Undefined for serializable
   * reads and keep-alives, for operations without an effect, and where the order is undecided or contradictory.
   */
  readonly point: LinearizationPoint | undefined;
  /** Set for every answered serializable read. It is stale if `revision < newest`. */
  readonly staleness: Staleness | undefined;
  /** The generation that began without this acknowledged write. That generation may begin after the time of the query. */
  readonly discardedBy?: number | undefined;
}

/** The result of the linearizability check of one response, other than a violation. */
export type CheckFinding =
  /** It fits the order of the earlier responses. */
  | 'holds'
  /** It is a valid serializable read, which need not fit that order. */
  | 'serializable'
  /** It holds, but was not compared with the responses from before an operator discarded history. */
  | 'restarted'
  /** Undecided: it came from a cluster or a log that had been replaced. */
  | 'replaced'
  /** Undecided: members have applied different entries, or reached different revisions. */
  | 'diverged'
  /** Undecided: the write was acknowledged before any member applied it. */
  | 'unapplied'
  /** Undecided: the model cannot predict the response for another reason. */
  | 'unpredictable'
  /** It is a contradiction that discarded data can have caused. */
  | 'excused';

/** The first check of a run that had this finding. */
export interface FirstCheck {
  readonly finding: CheckFinding;
  readonly time: SimTime;
  readonly operation: HistoryOperation;
}

export interface HistoryWindow {
  /** Selects the operations that are nearest to this time in call order. */
  readonly around: SimTime;
  /** Selects the operations that touch a key with this prefix; '' = all. */
  readonly key: Bytes;
  readonly limit: number;
}

export interface HistoryPage {
  /** In call order. */
  readonly operations: readonly HistoryOperation[];
  /** The number of operations before and after them. With a `key` these only tell whether there are any. */
  readonly earlier: number;
  readonly later: number;
  /** The first violation of linearizability, with the operations of its smallest set, whatever the window. */
  readonly conflict: (ClientViolation & { readonly operations: readonly HistoryOperation[] }) | undefined;
  /** In time order. They cover all operations, whatever the window. */
  readonly firstChecks: readonly FirstCheck[];
}

/** The acknowledged writes that a restore from a snapshot loses. */
export interface LaterWrites {
  readonly count: number;
  /** The commands of the first few. */
  readonly first: readonly string[];
}

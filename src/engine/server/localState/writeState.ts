/** Member state for pending writes, both from clients and internal. */
import type { Bytes, Id64 } from '../../../base/index.ts';
import type { ConfChange } from '../../raft/index.ts';
import type { ApiErrorCode } from '../api/errors.ts';
import type { LoggedRequest } from '../codec/loggedRequests.ts';
import type { CallId } from '../process/inputsAndOutputs.ts';

export interface Writes {
  /** Writes proposed by this member that are not applied yet, by request id. */
  readonly pending: Map<Id64, PendingWrite>;
  waitingProposals: readonly WaitingProposal[];
  /** Outcomes of internal writes. They are handled before the current input ends. */
  internalOutcomes: readonly InternalOutcome[];
}

/** A write that this member has to answer. */
export interface PendingWrite {
  readonly requestId: Id64;
  /** 0 = an internal write. */
  readonly call: CallId;
  readonly request: LoggedRequest;
  readonly startedAt: number;
  /** The error to return whatever the outcome. Used when an alarm is raised before a call is rejected. */
  readonly refusal?: ApiErrorCode;
  /** For a login: the password, and the auth revision at which it was verified. */
  readonly login?: { readonly password: Bytes; readonly revision: number };
}

/** A proposal that waits for this member to know a leader. */
export interface WaitingProposal {
  readonly requestId: Id64;
  /** 0 = an internal proposal. */
  readonly call: CallId;
  readonly data: Bytes;
  /** A conf change instead of data. */
  readonly change?: ConfChange;
}

/** Writes that a member proposes itself and whose outcome it must handle. */
export type InternalRequest = Extract<LoggedRequest, { type: 'leaseRevoke' | 'leaseCheckpoint' | 'compaction' }>;

/** The outcome of an internal write. `error` is undefined on success. */
export interface InternalOutcome {
  /** `ZERO_ID` if the write was rejected immediately. */
  readonly requestId: Id64;
  readonly request: InternalRequest;
  readonly startedAt: number;
  readonly error: ApiErrorCode | undefined;
}

export function createWrites(): Writes {
  return { pending: new Map(), waitingProposals: [], internalOutcomes: [] };
}

export function isInternalRequest(request: LoggedRequest): request is InternalRequest {
  return request.type === 'leaseRevoke' || request.type === 'leaseCheckpoint' || request.type === 'compaction';
}

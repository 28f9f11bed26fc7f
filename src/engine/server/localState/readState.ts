/** Member state for linearizable reads. A read waits for a ReadIndex round, then for its confirmation, then for the apply. */
import type { Bytes } from '../../../base/index.ts';
import type { LogIndex } from '../../raft/index.ts';
import type { UnaryRequest } from '../api/index.ts';
import type { CallId } from '../process/inputsAndOutputs.ts';

export interface Reads {
  /** Reads queued for the next round. */
  waiting: PendingRead[];
  round: ReadRound | undefined;
  confirmed: readonly ConfirmedReads[];
  /** The context of a late response to an abandoned round, not yet logged. */
  staleContext: string | undefined;
}

/** A client read, or an internal leadership check. */
export interface PendingRead {
  readonly call: CallId;
  readonly request:
    | Extract<UnaryRequest, { type: 'range' | 'memberList' | 'txn' | 'authenticate' | 'downgrade' | 'health' }>
    /** Reads nothing: it only confirms, for a lease request, that this member is still the leader. */
    | { readonly type: 'leadership'; readonly read: number };
  readonly token: Bytes | undefined;
  /** Virtual µs. */
  readonly startedAt: number;
}

/** Reads that share one ReadIndex. */
export interface ReadRound {
  /** The round's ReadIndex contexts, newest first. Each retry adds one. */
  readonly contexts: readonly string[];
  /** The reads that have not been canceled. May be empty. */
  readonly reads: readonly PendingRead[];
  /** Virtual µs at which it began. */
  readonly startedAt: number;
  /** Virtual µs at which the ReadIndex is resent. */
  readonly retryAt: number;
}

/** Reads whose index is known and that wait for this member to apply it. */
export interface ConfirmedReads {
  readonly index: LogIndex;
  /** When the round began and when it was confirmed, in virtual µs. */
  readonly startedAt: number;
  readonly confirmedAt: number;
  readonly reads: readonly PendingRead[];
}

export function createReads(): Reads {
  return { waiting: [], round: undefined, confirmed: [], staleContext: undefined };
}

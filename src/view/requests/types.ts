/** The data of the inspector's entry and request views, as the historian reports it. Times are virtual µs. */
import type { EntryType } from '../../engine/raft/index.ts';
import type { ApiError, ClusterCommand, Compare, LoggedRequest, TxnOperation, TxnRequest } from '../../engine/server/index.ts';
import type { CallAction, EventRef } from '../../sim/index.ts';

/** A decoded field, named as in etcd's .proto files. */
export interface DecodedField {
  readonly name: string;
  /** Undefined: a secret, which is not shown. */
  readonly value: string | undefined;
}

export interface MemberChange {
  readonly type: 'add' | 'addLearner' | 'promote' | 'remove' | 'update';
  /** The member's name, or its id in hex if it has no slot. */
  readonly member: string;
}

export type EntryContent =
  | { readonly type: 'empty' }
  | { readonly type: 'command'; readonly request: LoggedRequest['type'] | ClusterCommand['type']; readonly message: string }
  /** No changes: it leaves the joint configuration. A bootstrap entry is in the log of every initial member from the start. */
  | { readonly type: 'confChange'; readonly changes: readonly MemberChange[]; readonly isBootstrap: boolean };

export interface EntryReport {
  readonly type: EntryType;
  /** Bytes in etcd's encoding. */
  readonly size: number;
  readonly content: EntryContent;
  readonly fields: readonly DecodedField[];
  readonly txn: TxnReport | undefined;
  /** The state machine refused the request. */
  readonly error: ApiError | undefined;
  /** The terms of the other entries that any member has had at this index, ascending. */
  readonly otherTerms: readonly number[];
}

export interface CompareReport {
  readonly compare: Compare;
  /** In etcdctl's notation. */
  readonly text: string;
  /** Undefined: etcd did not evaluate it, because an earlier compare failed or the transaction has not run. */
  readonly result:
    | {
        readonly holds: boolean;
        /** There is a key in its range. */
        readonly exists: boolean;
        /** The first key with that result, and its value, as display text; undefined if it is not among the recorded keys. */
        readonly witness: { readonly key: string; readonly actual: string } | undefined;
      }
    | undefined;
}

export type TxnStep = Exclude<TxnOperation, TxnRequest> | TxnReport;

export interface TxnReport {
  readonly type: 'txn';
  readonly compares: readonly CompareReport[];
  /** Undefined: it has not run, or it is nested in a branch that was not taken. */
  readonly succeeded: boolean | undefined;
  readonly success: readonly TxnStep[];
  readonly failure: readonly TxnStep[];
}

export type TimePartKind =
  /** Earlier attempts and the pauses between them, or attempts to connect. */
  | 'retry'
  | 'client'
  | 'noLeader'
  | 'forward'
  /** MsgApp, from the leader to the follower whose acknowledgement completed the quorum. */
  | 'replicate'
  | 'fsync'
  | 'acknowledge'
  /** The entry is in the leader's log, and no quorum has acknowledged it. */
  | 'quorum'
  /** The commit index travels to the member that has the client. */
  | 'commit'
  | 'readIndex'
  | 'apply'
  /** Any other time at the member. */
  | 'serve'
  | 'reply';

/** One interval of a request's life. Each starts where the previous one ends. */
export interface TimePart {
  readonly kind: TimePartKind;
  readonly duration: number;
  /** Member ordinals; 0 = the client. They are equal for work within one member. */
  readonly from: number;
  readonly to: number;
  /** The event that ended it; for a part that has not ended, the one that started it. */
  readonly event: EventRef;
  /** False for the last part of a request that is still waiting, or that ended while it waited there. */
  readonly isComplete: boolean;
}

export interface RequestReport {
  /** The call, if the workload made it. Other calls are in the journal. */
  readonly workloadCall: CallAction | undefined;
  readonly begunAt: number;
  /** The sum of the parts: until the call ended or its stream was created, or else until the queried time. */
  readonly total: number;
  readonly state: 'waiting' | 'streaming' | 'ok' | 'error' | 'timeout' | 'canceled';
  readonly error: ApiError | undefined;
  /** The client's endpoints, as URLs. */
  readonly endpoints: readonly string[];
  readonly attempts: number;
  readonly parts: readonly TimePart[];
  /** The log entry of its last attempt. */
  readonly entry: { readonly term: number; readonly index: number } | undefined;
  readonly txn: TxnReport | undefined;
}

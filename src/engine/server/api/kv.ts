/** Request and response types of etcd's KV service (etcd-io/etcd:api/etcdserverpb/rpc.proto, api/mvccpb/kv.proto). */
import type { Compare, DeleteResult, KeyRange, KeyValue, PutOptions, RangeOptions } from '../../kv/index.ts';
import type { HeaderOnlyResponse, ResponseHeader } from './header.ts';

export type { Compare, CompareResult, KeyValue, SortOrder, SortTarget } from '../../kv/index.ts';

/** etcd: RangeRequest. */
export interface RangeRequest extends RangeOptions {
  readonly type: 'range';
  /** Served from the member's local store, without contacting the leader. */
  readonly serializable: boolean;
}

export interface RangeResponse {
  readonly type: 'range';
  readonly header: ResponseHeader;
  readonly kvs: readonly KeyValue[];
  readonly more: boolean;
  /** Keys in the range, before limit and filters. */
  readonly count: number;
}

/** etcd: PutRequest. */
export interface PutRequest extends PutOptions {
  readonly type: 'put';
  readonly prevKv: boolean;
}

export interface PutResponse {
  readonly type: 'put';
  readonly header: ResponseHeader;
  readonly prevKv: KeyValue | undefined;
}

/** etcd: DeleteRangeRequest. */
export interface DeleteRangeRequest extends KeyRange {
  readonly type: 'deleteRange';
  readonly prevKv: boolean;
}

export interface DeleteRangeResponse extends DeleteResult {
  readonly type: 'deleteRange';
  readonly header: ResponseHeader;
}

/** A RequestOp with no field set, which the JSON gateway can produce. Always rejected. */
export interface EmptyOperation {
  readonly type: 'empty';
}

/** etcd: RequestOp. */
export type TxnOperation = RangeRequest | PutRequest | DeleteRangeRequest | TxnRequest | EmptyOperation;

/** etcd: TxnRequest. */
export interface TxnRequest {
  readonly type: 'txn';
  /** All conditions must hold. An empty list is true. */
  readonly compare: readonly Compare[];
  readonly success: readonly TxnOperation[];
  readonly failure: readonly TxnOperation[];
}

/** etcd: ResponseOp. Inner headers contain only the revision; a nested transaction's header is empty. */
export type TxnOperationResponse = RangeResponse | PutResponse | DeleteRangeResponse | TxnResponse;

export interface TxnResponse {
  readonly type: 'txn';
  readonly header: ResponseHeader;
  /** The conditions held. */
  readonly succeeded: boolean;
  /** One for each operation of the branch that was taken. */
  readonly responses: readonly TxnOperationResponse[];
}

/** etcd: CompactionRequest. */
export interface CompactionRequest {
  readonly type: 'compaction';
  readonly revision: number;
  /** Delays the response until this member has finished removing the old revisions. */
  readonly physical: boolean;
}

export type KvRequest = RangeRequest | PutRequest | DeleteRangeRequest | TxnRequest | CompactionRequest;
export type KvResponse = RangeResponse | PutResponse | DeleteRangeResponse | TxnResponse | HeaderOnlyResponse<'compaction'>;

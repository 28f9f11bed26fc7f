/**
 * Places a request on a store. What it read comes from its response, and what it changed from the revision that it created. The
 * request is never executed again, because the store may be another member's, or compacted since.
 */
import { type Bytes, formatHex } from '../../base/index.ts';
import {
  DEFAULT_RANGE_OPTIONS,
  type KeyValue,
  type Kv,
  pairHolds,
  range,
  rangeContains,
  type VersionSpan,
} from '../../engine/kv/index.ts';
import {
  type ApiRequest,
  COMPARE_OPERATORS,
  type TxnOperation,
  type TxnRequest,
  type UnaryResponse,
} from '../../engine/server/index.ts';
import { callLabel } from '../../sim/index.ts';
import { compareText, formatOperand } from '../frame/compareText.ts';
import type { DrawnCompare, DrawnOperation, DrawnRequest, StoreBar } from './storeChart.ts';
import { rowOfKey, rowRangeOf } from './storeRows.ts';

export interface RequestDescription extends Pick<DrawnRequest, 'call' | 'text' | 'state'> {
  /** 'lock' stands for a whole `lock` or `elect` command, which the roles of its keys show. */
  readonly request: ApiRequest | { readonly type: 'lock' };
  readonly response?: UnaryResponse | undefined;
  /** The revision that its log entry created. Needed for a lease revocation, and for a write without a response. */
  readonly appliedRevision?: number | undefined;
}

export interface PlacedRequest {
  readonly drawn: DrawnRequest;
  /** In the order of the response. */
  readonly returnedKeys: readonly Bytes[];
  emphasisOf(span: VersionSpan): StoreBar['emphasis'];
}

/** A request or an operation of a txn, with its response. */
interface Exchange {
  readonly request: RequestDescription['request'] | TxnOperation;
  readonly response?: UnaryResponse | undefined;
}

export function drawRequest(kv: Kv, keys: readonly Bytes[], description: RequestDescription): PlacedRequest {
  const { call, text, state, request, response, appliedRevision = 0 } = description;
  const exchanges = executed(description);
  const headerRevision = response?.header.revision ?? 0;
  const isReported = response !== undefined && request.type !== 'leaseRevoke';
  const reportedRevision = isReported && exchanges.some(hasWritten) ? headerRevision : 0;
  const writeRevision = isReported ? reportedRevision : appliedRevision;
  // All compares, nested ones too, are evaluated before the first write.
  const comparedAt = writeRevision > 0 ? writeRevision - 1 : headerRevision;
  const operations = exchanges.flatMap((each) => drawOperation(keys, each, writeRevision) ?? []);
  const compaction = request.type === 'compaction' ? request.revision : 0;
  const drawn: DrawnRequest = {
    call,
    text,
    state,
    operations,
    compares: exchanges.flatMap(({ request, response }) =>
      request.type === 'txn' ? drawCompares(kv, keys, request, succeededOf(response), comparedAt) : [],
    ),
    branches: request.type === 'txn' ? describeBranches(request, succeededOf(response), exchanges) : undefined,
    succeeded: succeededOf(response),
    writeRevision,
    revision: writeRevision || compaction || (request.type === 'txn' ? headerRevision : (operations[0]?.revision ?? 0)),
    compaction,
    lease: leaseOf(description),
  };
  return {
    drawn,
    returnedKeys: exchanges.flatMap(({ response }) => (response?.type === 'range' ? response.kvs.map(({ key }) => key) : [])),
    emphasisOf({ pair, next }) {
      if (pair.version === 0) return undefined;
      // Version 1: a txn has deleted the key and put it again.
      if (next?.modRevision === writeRevision && next.version <= 1 && canChange(request, { ...next, version: 0 })) return 'deleted';
      if (pair.modRevision === writeRevision && canChange(request, pair)) return 'written';
      return exchanges.some((each) => hasReturned(each, pair)) ? 'read' : undefined;
    },
  };
}

/** The request, followed by the operations of the branches that it took. */
function executed(exchange: Exchange): readonly Exchange[] {
  const { request, response } = exchange;
  if (request.type !== 'txn' || response?.type !== 'txn') return [exchange];
  const branch = response.succeeded ? request.success : request.failure;
  return [exchange, ...branch.flatMap((each, i) => executed({ request: each, response: response.responses[i] }))];
}

function describeBranches(
  txn: TxnRequest,
  succeeded: boolean | undefined,
  exchanges: readonly Exchange[],
): DrawnRequest['branches'] {
  const ran = exchanges.flatMap(({ request }) => (request.type === 'txn' || request.type === 'lock' ? [] : request));
  const describe = (requests: readonly (ApiRequest | TxnOperation)[]) =>
    requests.flatMap((request) => (request.type === 'empty' ? [] : callLabel({ request }))).join(', ');
  return { success: describe(succeeded === true ? ran : txn.success), failure: describe(succeeded === false ? ran : txn.failure) };
}

function succeededOf(response: UnaryResponse | undefined): boolean | undefined {
  return response?.type === 'txn' ? response.succeeded : undefined;
}

function hasWritten({ response }: Exchange): boolean {
  return response?.type === 'put' || (response?.type === 'deleteRange' && response.deleted > 0);
}

function hasReturned({ request, response }: Exchange, pair: KeyValue): boolean {
  if (request.type !== 'range' || response?.type !== 'range') return false;
  return response.kvs.some(
    ({ key, modRevision, value }) =>
      modRevision === pair.modRevision && key === pair.key && (request.keysOnly || value === pair.value),
  );
}

/** If the stores have diverged, this one may have another request's change at the same revision. */
function canChange(request: Exchange['request'], change: KeyValue): boolean {
  if (request.type === 'txn') return [...request.success, ...request.failure].some((each) => canChange(each, change));
  if (change.version === 0)
    return request.type === 'leaseRevoke' || (request.type === 'deleteRange' && rangeContains(request, change.key));
  return request.type === 'put' && request.key === change.key && (request.ignoreValue || request.value === change.value);
}

function leaseOf({ request, response }: Exchange): string {
  if (response?.type === 'leaseGrant') return formatHex(response.id);
  const hasLease = request.type === 'leaseRevoke' || request.type === 'leaseKeepAlive' || request.type === 'leaseTimeToLive';
  return hasLease ? formatHex(request.id) : '';
}

function drawOperation(keys: readonly Bytes[], { request, response }: Exchange, writeRevision: number): DrawnOperation | undefined {
  const common = { revision: response?.header.revision ?? writeRevision, count: undefined, returned: undefined };
  switch (request.type) {
    case 'put':
      return { ...common, type: 'put', range: rowRangeOf(keys, { key: request.key, rangeEnd: '' }) };
    case 'deleteRange': {
      const count = response?.type === 'deleteRange' ? response.deleted : undefined;
      return { ...common, type: 'delete', range: rowRangeOf(keys, request), count };
    }
    case 'range': {
      const read = response?.type === 'range' ? response : undefined;
      return {
        type: 'get',
        range: rowRangeOf(keys, request),
        revision: request.revision > 0 ? request.revision : common.revision,
        count: read?.count,
        returned: request.countOnly ? undefined : read?.kvs.length,
      };
    }
    default:
      return undefined;
  }
}

/** As in etcd, the compares after the first that fails have no result. */
function drawCompares(
  kv: Kv,
  keys: readonly Bytes[],
  txn: TxnRequest,
  succeeded: boolean | undefined,
  revision: number,
): readonly DrawnCompare[] {
  const results = txn.compare.map((compare): Pick<DrawnCompare, 'holds' | 'found'> | undefined => {
    if (revision === 0) return undefined;
    const read = range(kv, { ...DEFAULT_RANGE_OPTIONS, key: compare.key, rangeEnd: compare.rangeEnd, revision });
    if (!read.ok) return undefined;
    const pair = read.value.kvs.find((each) => !pairHolds(compare, each)) ?? read.value.kvs[0];
    const found = pair && { row: rowOfKey(keys, pair.key), from: pair.modRevision, actual: formatOperand(compare.target, pair) };
    return { holds: pairHolds(compare, pair), found: found ?? 'absent' };
  });
  const failedAt = results.findIndex((result) => result?.holds === false);
  const isKnown = results[0] !== undefined && succeeded !== failedAt >= 0;
  const impliedByResponse = succeeded === true || results.length === 1 ? succeeded : undefined;
  return txn.compare.map((compare, i) => ({
    range: rowRangeOf(keys, compare),
    text: compareText(compare),
    expected: `${compare.target} ${COMPARE_OPERATORS[compare.result]} ${formatOperand(compare.target, compare)}`,
    field: compare.target === 'create' || compare.target === 'mod' ? `${compare.target}_revision` : compare.target,
    revision,
    holds: impliedByResponse,
    found: undefined,
    ...(isKnown && (failedAt < 0 || i <= failedAt) && results[i]),
  }));
}

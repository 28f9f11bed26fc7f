/** Merges a transaction with its outcome, including the values that decided each compare. */
import { formatHex, readableBytes, ZERO_ID } from '../../base/index.ts';
import { type KeyValue, pairHolds } from '../../engine/kv/index.ts';
import { COMPARE_OPERATORS, type Compare, type TxnOperation, type TxnRequest } from '../../engine/server/index.ts';
import type { TxnOutcome } from '../../sim/index.ts';
import type { CompareReport, TxnReport } from './types.ts';

type Evaluation = TxnOutcome['compares'][number];

/**
 * As in etcd, the compares after the first that fails have no result (etcd-io/etcd:server/etcdserver/txn/txn.go, applyCompares).
 *
 * @param outcome undefined if the transaction has not run
 */
export function txnReport(txn: TxnRequest, outcome: TxnOutcome | undefined): TxnReport {
  const failedAt = outcome?.compares.findIndex(({ holds }) => !holds) ?? -1;
  const compares = txn.compare.map((compare, at) =>
    compareReport(compare, failedAt < 0 || at <= failedAt ? outcome?.compares[at] : undefined),
  );
  const nested = [...(outcome?.nested ?? [])];
  const steps = (operations: readonly TxnOperation[], isTaken: boolean) =>
    operations.map((each) => (each.type === 'txn' ? txnReport(each, isTaken ? nested.shift() : undefined) : each));
  const succeeded = outcome?.succeeded;
  return {
    type: 'txn',
    compares,
    succeeded,
    success: steps(txn.success, succeeded === true),
    failure: steps(txn.failure, succeeded === false),
  };
}

export function compareReport(compare: Compare, evaluated: Evaluation | undefined): CompareReport {
  const { key, rangeEnd, target, result } = compare;
  const keys = rangeEnd === '' ? readableBytes(key) : `[${readableBytes(key)}, ${readableBytes(rangeEnd)})`;
  // etcdctl requires quotes around numbers too.
  const operand = target === 'value' ? formatOperand(target, compare) : `"${formatOperand(target, compare)}"`;
  return { compare, text: `${target}(${keys}) ${COMPARE_OPERATORS[result]} ${operand}`, result: evaluated && resultOf(evaluated) };
}

function resultOf({ compare, holds, pairs }: Evaluation): CompareReport['result'] {
  const pair = pairs.find((each) => pairHolds(compare, each) === holds);
  const witness = pair && { key: readableBytes(pair.key), actual: formatOperand(compare.target, pair) };
  return { holds, exists: pairs.length > 0, witness };
}

export function formatOperand(target: Compare['target'], fields: Partial<KeyValue>): string {
  const { value = '', lease = ZERO_ID, version = 0, createRevision = 0, modRevision = 0 } = fields;
  if (target === 'value') return readableBytes(value);
  if (target === 'lease') return formatHex(lease);
  if (target === 'version') return String(version);
  return String(target === 'create' ? createRevision : modRevision);
}

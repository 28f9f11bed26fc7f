/** Merges a transaction with its outcome, including the values that decided each compare. */
import { readableBytes } from '../../base/index.ts';
import { pairHolds } from '../../engine/kv/index.ts';
import type { Compare, TxnOperation, TxnRequest } from '../../engine/server/index.ts';
import type { TxnOutcome } from '../../sim/index.ts';
import { compareText, formatOperand } from '../frame/compareText.ts';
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
  return { compare, text: compareText(compare), result: evaluated && resultOf(evaluated) };
}

function resultOf({ compare, holds, pairs }: Evaluation): CompareReport['result'] {
  const pair = pairs.find((each) => pairHolds(compare, each) === holds);
  const witness = pair && { key: readableBytes(pair.key), actual: formatOperand(compare.target, pair) };
  return { holds, exists: pairs.length > 0, witness };
}

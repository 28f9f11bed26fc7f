/** Evaluates a transaction's conditions for display, with the store's own comparison. */
import { compareHolds, DEFAULT_RANGE_OPTIONS, type Kv, range } from '../../engine/kv/index.ts';
import type { TxnRequest } from '../../engine/server/index.ts';
import type { TxnOutcome } from './events.ts';

/** Limit on the keys listed for a compare over a range. */
const MAX_PAIRS = 8;

/** @param kv the store before the transaction */
export function txnOutcomeOf(kv: Kv, txn: TxnRequest): TxnOutcome {
  const compares = txn.compare.map((compare) => {
    const read = range(kv, { ...DEFAULT_RANGE_OPTIONS, key: compare.key, rangeEnd: compare.rangeEnd, limit: MAX_PAIRS });
    return { compare, holds: compareHolds(kv, compare), pairs: read.ok ? read.value.kvs : [] };
  });
  const succeeded = compares.every(({ holds }) => holds);
  const branch = succeeded ? txn.success : txn.failure;
  return {
    succeeded,
    compares,
    nested: branch.flatMap((operation) => (operation.type === 'txn' ? [txnOutcomeOf(kv, operation)] : [])),
  };
}

/** Decides which values a linearizable get may return by trying every order, and finds the operations that rule out the others. */
import { assert } from '../../base/index.ts';
import { askedGet, INITIAL_VALUE, type KeyOperation, precedes, putOf } from './operations.ts';

export type ValueVerdict = { readonly value: number } & (
  | {
      readonly type: 'possible';
      /** It leaves out a timed-out put whose value no get returns. */
      readonly order: readonly KeyOperation[];
    }
  /** The get returned before `put` was called. */
  | { readonly type: 'notYetWritten'; readonly put: KeyOperation }
  | {
      readonly type: 'overwritten';
      /** It has a newer value, and returned before the get was called. */
      readonly newer: KeyOperation;
      /** Why that is newer: an operation with this value precedes one with that. The initial value needs no proof. */
      readonly proof: readonly [] | readonly [KeyOperation, KeyOperation];
    }
);

/**
 * A verdict for the initial value, then one for each put.
 * @param history linearizable without the get that is asked about
 */
export function judgeValues(history: readonly KeyOperation[]): readonly ValueVerdict[] {
  const written = history.flatMap(({ type, value }) => (type === 'put' ? (value ?? []) : []));
  return [INITIAL_VALUE, ...written].map((value) => {
    const order = findOrder(history, value);
    return order ? { value, type: 'possible', order } : ruleOut(history, value);
  });
}

/**
 * An order that respects real time, in which each get returns the latest put's value.
 * @param answer of the get that is asked about
 */
export function findOrder(history: readonly KeyOperation[], answer?: number): readonly KeyOperation[] | undefined {
  function search(rest: readonly KeyOperation[], current: number | undefined): readonly KeyOperation[] | undefined {
    if (rest.length === 0) return [];
    for (const [i, next] of rest.entries()) {
      const value = next.value ?? answer ?? current;
      if (rest.some((other) => precedes(other, next)) || (next.type === 'get' && value !== current)) continue;
      const order = search(rest.toSpliced(i, 1), value);
      if (order) return [next, ...order];
    }
    return undefined;
  }
  const isRead = (put: KeyOperation) => history.some(({ type, value = answer }) => type === 'get' && value === put.value);
  const effective = history.filter((each) => !each.isTimedOut || isRead(each));
  return search(effective, INITIAL_VALUE);
}

/** A put and the gets of its value are adjacent in any order, so one precedence between two such groups orders them whole. */
function ruleOut(history: readonly KeyOperation[], value: number): ValueVerdict {
  const get = askedGet(history);
  const put = putOf(history, value);
  if (put && precedes(get, put)) return { value, type: 'notYetWritten', put };
  const withValue = (wanted: number | undefined) => history.filter((each) => each.value === wanted);
  const reasons = history
    .filter((newer) => newer.value !== value && newer.value !== INITIAL_VALUE && precedes(newer, get))
    .flatMap((newer) => {
      const pairs = withValue(value).flatMap((first) => withValue(newer.value).map((second) => [first, second] as const));
      const proofs = put ? pairs.filter((pair) => precedes(...pair)) : [[] as const];
      return proofs.map((proof) => ({ newer, proof }));
    });
  const getCount = ({ newer, proof }: (typeof reasons)[number]) => [newer, ...proof].filter(({ type }) => type === 'get').length;
  const [simplest] = reasons.sort((a, b) => getCount(a) - getCount(b));
  assert(simplest !== undefined, 'a value without an order was overwritten', { value });
  return { value, type: 'overwritten', ...simplest };
}

/** Draws a case, then draws client histories until one has it. */
import { between, type Prng, pick } from '../base/index.ts';
import { shuffled } from '../sim/index.ts';
import type { ExerciseOf } from './exercise.ts';
import { findOrder, judgeValues } from './history/judgeValues.ts';
import { type HistoryMisconception, historyMisconceptions } from './history/misconceptions.ts';
import { askedGet, INITIAL_VALUE, type KeyOperation, precedes } from './history/operations.ts';

const MAX_HISTORIES = 5_000;
const CLIENTS = [1, 2, 3];
/** Leaves room for a label. */
const MIN_DURATION = 2;

interface HistoryCase {
  /** Some wrong answer must come from it. */
  readonly misconception: HistoryMisconception;
  /** The operations besides the get that is asked about: at most four, to fit a phone. */
  readonly sizes: readonly (readonly [puts: number, gets: number])[];
  readonly hasTimeout?: true;
  readonly requires?: (history: readonly KeyOperation[], possible: readonly number[]) => boolean;
}

// biome-ignore format: one line each
const SIZES = { puts: [[2, 0], [3, 0], [3, 1]], gets: [[2, 1], [2, 2], [3, 1]], any: [[1, 1], [2, 1], [2, 2], [3, 1]] } as const;

/** The order is part of the generator's version. */
const CASES: readonly HistoryCase[] = [
  { misconception: 'staleRead', sizes: SIZES.any, requires: (_, possible) => possible.length === 1 },
  { misconception: 'futureRead', sizes: SIZES.puts },
  { misconception: 'effectAtReturn', sizes: SIZES.any },
  { misconception: 'oldUntilReturn', sizes: SIZES.any },
  { misconception: 'oldUntilReturn', sizes: SIZES.any, hasTimeout: true },
  { misconception: 'fixedPutOrder', sizes: SIZES.puts },
  { misconception: 'orderPerReader', sizes: SIZES.gets },
  { misconception: 'timeoutSucceeds', sizes: SIZES.any, hasTimeout: true },
  { misconception: 'timeoutFails', sizes: SIZES.puts, hasTimeout: true, requires: hasPutAfterTimeout },
];

/** Undefined if none of the histories has the case. */
export function findHistoryExercise(seed: number, prng: Prng): ExerciseOf<'history'> | undefined {
  const { misconception, sizes, hasTimeout, requires } = pick(prng, CASES);
  const [putCount, getCount] = pick(prng, sizes);
  for (let attempt = 0; attempt < MAX_HISTORIES; attempt++) {
    const history = randomHistory(prng, putCount, getCount, hasTimeout && between(prng, 1, putCount));
    if (!isWorthAsking(history) || findOrder(history) === undefined) continue;
    const verdicts = judgeValues(history);
    const possible = verdicts.flatMap(({ type }, i) => (type === 'possible' ? i : []));
    const hasCase = verdicts.some((_, i) => historyMisconceptions(history, verdicts, [i]).includes(misconception));
    if (hasCase && (requires?.(history, possible) ?? true))
      return { kind: 'history', seed, question: history, options: verdicts.map(({ value }) => ({ value })), answer: possible };
  }
  return undefined;
}

/** Something has ended before the get, as has any timeout, and the get is also the last get to return. */
function isWorthAsking(history: readonly KeyOperation[]): boolean {
  const { call, end: returned } = askedGet(history);
  if (history.some(({ type, end }) => type === 'get' && end > returned)) return false;
  return history.some(({ end }) => end < call) && history.every(({ isTimedOut, end }) => !isTimedOut || end < call);
}

function hasPutAfterTimeout(history: readonly KeyOperation[]): boolean {
  const timeout = history.find(({ isTimedOut }) => isTimedOut)?.end ?? 0;
  return history.some((each) => each.type === 'put' && each.call > timeout && precedes(each, askedGet(history)));
}

/**
 * At each step a random client ends its operation, or calls the next one. It calls nothing after a timeout. The gets return
 * different values, so that a label names one operation; the history need not be linearizable.
 */
function randomHistory(prng: Prng, putCount: number, getCount: number, timedOutValue?: number): readonly KeyOperation[] {
  const values = Array.from({ length: putCount }, (_, i) => i + 1);
  const unused = { put: values, get: shuffled(prng, [INITIAL_VALUE, ...values]).slice(0, getCount) };
  const types = shuffled(prng, [...Array<'put'>(putCount - 1).fill('put'), ...Array<'get'>(getCount + 1).fill('get')]);
  const waiting: KeyOperation['type'][] = ['put', ...types];
  const open = new Map<number, Omit<KeyOperation, 'end'>>();
  const ended: KeyOperation[] = [];
  for (let time = 1; waiting.length > 0 || open.size > 0; time++) {
    const active = CLIENTS.filter((client) => !ended.some((each) => each.client === client && each.isTimedOut));
    const client = pick(prng, [...open.keys(), ...(waiting.length > 0 ? active : [])]);
    const operation = open.get(client);
    if (operation) {
      time = Math.max(time, operation.call + MIN_DURATION);
      ended.push({ ...operation, end: time });
      open.delete(client);
    } else {
      const type = waiting.shift() as KeyOperation['type']; // an idle client is picked only if one is waiting
      const value = unused[type].shift();
      const isTimedOut = type === 'put' && value === timedOutValue;
      open.set(client, { client, type, ...(value !== undefined && { value }), call: time, ...(isTimedOut && { isTimedOut }) });
    }
  }
  ended.sort((a, b) => a.call - b.call);
  const clients = [...new Set(ended.map(({ client }) => client))];
  return ended.map((each) => ({ ...each, client: clients.indexOf(each.client) + 1 }));
}

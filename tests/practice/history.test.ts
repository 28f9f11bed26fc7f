/** The exercise on client histories: known histories, and that every order, point, reason and correction that it gives is true. */
import { expect, test } from 'vitest';
import { createPrng } from '../../src/base/index.ts';
import { describeKeyOperation, ENGLISH, explainValue } from '../../src/i18n/index.ts';
import { historyMisconceptions } from '../../src/practice/history/misconceptions.ts';
import { findHistoryExercise } from '../../src/practice/historyExercise.ts';
import { askedGet, judgeValues, type KeyOperation } from '../../src/practice/index.ts';
import { linearizationPoints } from '../../src/ui/learn/practice/linearizationPoints.ts';
import { seedsOf } from '../scale.ts';

const put = (value: number, call: number, end: number): KeyOperation => ({ client: value, type: 'put', value, call, end });
const ask = (call: number, end: number): KeyOperation => ({ client: 3, type: 'get', call, end });
const get = (value: number, call: number, end: number): KeyOperation => ({ ...ask(call, end), value });

const KNOWN = {
  sequential: [put(1, 1, 2), ask(3, 4)],
  alreadyRead: [put(1, 1, 6), get(1, 2, 3), ask(4, 5)],
  overlappingPuts: [put(1, 1, 4), put(2, 2, 3), ask(5, 6)],
  timedOut: [{ ...put(1, 1, 2), isTimedOut: true }, put(2, 3, 4), ask(5, 6)],
  timedOutAndRead: [{ ...put(1, 1, 2), isTimedOut: true }, get(1, 3, 4), put(2, 5, 8), ask(6, 7)],
  openPut: [put(1, 1, 4), ask(2, 3)],
  laterPut: [ask(1, 2), put(1, 3, 4)],
  orderedByGet: [put(1, 1, 4), put(2, 2, 3), get(2, 5, 6), ask(7, 8)],
} as const;

const EXERCISES = seedsOf(400).map((seed) => findHistoryExercise(seed, createPrng(seed, 'test')));
const GENERATED = EXERCISES.map((exercise) => exercise?.question ?? []);

test.each([
  ['sequential', [1], [0], 'staleRead'],
  ['alreadyRead', [1], [0, 1], 'oldUntilReturn'],
  ['overlappingPuts', [1, 2], [1], 'fixedPutOrder'],
  ['timedOut', [1, 2], [2], 'timeoutFails'],
  ['timedOut', [1, 2], [1], 'timeoutSucceeds'],
  ['timedOutAndRead', [1, 2], [2], 'effectAtCall'],
  ['openPut', [0, 1], [0], 'effectAtReturn'],
  ['openPut', [0, 1], [1], 'effectAtCall'],
  ['laterPut', [0], [0, 1], 'futureRead'],
  ['orderedByGet', [2], [1, 2], 'orderPerReader'],
] as const)('%s: the get may return %j, and the answer %j comes from %s', (name, possible, chosen, misconception) => {
  const verdicts = judgeValues(KNOWN[name]);
  expect(verdicts.flatMap(({ type, value }) => (type === 'possible' ? value : []))).toEqual(possible);
  expect(historyMisconceptions(KNOWN[name], verdicts, chosen)).toEqual([misconception]);
});

test('words the orders, the reasons and the bars', () => {
  const plain = (text: string) => text.replaceAll('\u00a0', ' ');
  const explain = (history: readonly KeyOperation[]) =>
    judgeValues(history).map((each) => plain(explainValue(ENGLISH, history, each)));
  expect(explain(KNOWN.timedOut)).toEqual([
    '“put 2” returned before the last get was called, so 0 was already overwritten.',
    'A valid order: “put 2”, “put 1”, the last get.',
    'A valid order: “put 2”, the last get. Here “put 1” never takes effect.',
  ]);
  expect(explain(KNOWN.orderedByGet)[1]).toMatch(
    /^“put 1” returned before “get → 2” was called, so 2 is newer than 1\. “put 2” returned/,
  );
  expect(plain(describeKeyOperation(ENGLISH, KNOWN.alreadyRead, KNOWN.alreadyRead[1]))).toBe(
    'c3: “get → 1”, called at time 2, returned at time 3. It overlaps “put 1”.',
  );
});

test('no two times or labels are equal, a client does one thing at a time, and the last get is asked about', () => {
  for (const history of GENERATED) {
    expect(new Set(history.flatMap(({ call, end, type, value }) => [call, end, `${type} ${value}`])).size).toBe(3 * history.length);
    expect(history.findLast(({ type }) => type === 'get')).not.toHaveProperty('value');
    for (const [i, { client, call }] of history.entries())
      expect(history.slice(0, i).filter((each) => each.client === client && (each.isTimedOut || each.end > call))).toEqual([]);
  }
});

test('every order has ascending points on its bars, and each get in it returns the latest put', () => {
  for (const history of GENERATED)
    for (const { order, value: answer } of judgeValues(history).filter((each) => each.type === 'possible')) {
      expect(history.filter((each) => !each.isTimedOut && !order.includes(each))).toEqual([]);
      const points = linearizationPoints(order, 20);
      for (const [i, { type, value = answer, call, end, isTimedOut }] of order.entries()) {
        expect(points[i]).toBeGreaterThan(Math.max(call, points[i - 1] ?? 0) + 0.1);
        expect(points[i]).toBeLessThan(isTimedOut ? 20 : end);
        if (type === 'get') expect(value).toBe(order.slice(0, i).findLast((each) => each.type === 'put')?.value ?? 0);
      }
    }
});

test('every reason against a value states facts of the history that rule it out', () => {
  const returnedBefore = (first: KeyOperation, second: KeyOperation) =>
    expect(first.isTimedOut ? Infinity : first.end).toBeLessThan(second.call);
  for (const history of GENERATED)
    for (const verdict of judgeValues(history)) {
      if (verdict.type === 'notYetWritten') {
        expect(verdict.put).toMatchObject({ type: 'put', value: verdict.value });
        returnedBefore(askedGet(history), verdict.put);
      } else if (verdict.type === 'overwritten') {
        const { value, newer, proof } = verdict;
        returnedBefore(newer, askedGet(history));
        expect([0, value, undefined]).not.toContain(newer.value);
        expect(proof.map((each) => each.value)).toEqual(value === 0 ? [] : [value, newer.value]);
        if (proof.length === 2) returnedBefore(...proof);
      }
    }
});

test('every wrong answer has a misconception, and each misconception is tested often', () => {
  const tested = GENERATED.flatMap((history) => {
    const verdicts = judgeValues(history);
    const found = Array.from({ length: 2 ** verdicts.length - 1 }, (_, mask) => {
      const chosen = [...verdicts.keys()].filter((i) => (mask + 1) & (1 << i));
      const names = historyMisconceptions(history, verdicts, chosen);
      expect(names.length === 0).toBe(verdicts.every(({ type }, i) => (type === 'possible') === chosen.includes(i)));
      return names;
    });
    return [...new Set<string>(found.flat())];
  });
  for (const name of Object.keys(ENGLISH.historyExercise.misconceptions))
    expect(tested.filter((each) => each === name).length / GENERATED.length, name).toBeGreaterThan(0.07);
});

test('no constant answer scores 60 %, whether its options are counted from the first or the last', () => {
  const answers = EXERCISES.flatMap((each) => [`${each?.answer}`, `${each?.answer.map((i) => i - each.options.length)}`]);
  for (const answer of new Set(answers))
    expect(answers.filter((each) => each === answer).length / EXERCISES.length, answer).toBeLessThan(0.6);
});

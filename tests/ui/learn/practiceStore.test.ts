/** The place in free practice: seeds of links, first answers, the choice of kinds, and storage. */
import { beforeEach, expect, test } from 'vitest';
import { EXERCISE_KINDS, GENERATOR_1_KINDS } from '../../../src/practice/index.ts';
import { readUrlParams } from '../../../src/ui/app/urlParams.ts';
import { createPractice } from '../../../src/ui/learn/practice/state/practiceStore.ts';
import { stubWebStorage } from '../persistence/stubWebStorage.ts';

beforeEach(() => void stubWebStorage('sessionStorage'));

test('a seed gives the same first exercise whatever came before, and other text leaves the place alone', () => {
  const first = createPractice(7).getState().current;
  const { getState } = createPractice(1);
  getState().chooseKinds(EXERCISE_KINDS.filter((kind) => kind !== first.kind));
  getState().answer(0, true);
  getState().start(' ７');
  expect(getState()).toMatchObject({ current: first, kinds: GENERATOR_1_KINDS, results: [], choice: undefined });

  getState().answer(1, false);
  for (const text of ['', 'abc', '-1', '1.5', '1e3', 'get,wach', '1,2', '1'.repeat(16)]) {
    getState().start(text);
    expect(getState()).toMatchObject({ current: first, choice: 1, badLink: text || undefined });
  }
  getState().next();
  expect(getState().badLink).toBeUndefined();
  expect(readUrlParams('?practice').contentLink).toEqual({ kind: 'practice', id: '' });
});

test('a link chooses kinds, in any order and case, with or without a seed', () => {
  const { getState } = createPractice(1);
  getState().start('watch，7, KEYmetadata');
  expect(getState()).toMatchObject({ seed: 7, kinds: ['keyMetadata', 'watch'], badLink: undefined });
  getState().start('txn');
  expect(getState()).toMatchObject({ seed: 1, kinds: ['txn'], current: { kind: 'txn' } });
});

test('only the first answer counts, also after a reload', () => {
  const before = createPractice(1).getState();
  before.answer([0, 2], false);
  const { getState } = createPractice(2);
  getState().answer([0], true);
  expect(getState()).toMatchObject({ current: before.current, choice: [0, 2], results: [{ isRight: false }] });
});

test('choosing kinds keeps the results, and only an unanswered exercise of those kinds', () => {
  const { getState } = createPractice(1);
  for (const kind of EXERCISE_KINDS) {
    getState().chooseKinds([kind]);
    const { current } = getState();
    expect(current.kind).toBe(kind);
    getState().chooseKinds(EXERCISE_KINDS);
    expect(getState().current).toEqual(current);
  }
  getState().answer(0, true);
  getState().chooseKinds(EXERCISE_KINDS);
  expect(getState()).toMatchObject({ choice: undefined, results: [{ isRight: true }] });
});

test('a record without kinds, or with a kind of a later release, starts afresh', () => {
  const { seed, results, current } = createPractice(1).getState();
  for (const kinds of [[], ['x']]) {
    sessionStorage.setItem('etcdscope.practice.1', JSON.stringify({ seed, kinds, results, current }));
    expect(createPractice(2).getState().seed).toBe(2);
  }
});

/** Table tests of transaction conditions: every target with every operator. */
import { describe, expect, test } from 'vitest';
import { toId64, ZERO_ID } from '../../../src/base/index.ts';
import { type Compare, type CompareResult, compareHolds, createKv } from '../../../src/engine/kv/index.ts';
import { del, put } from './support.ts';

/** `a` created at 2, changed at 3, value m, lease 5; `b` created at 4, value n; `gone` deleted. */
function store() {
  const kv = createKv();
  put(kv, 'a', 'l');
  put(kv, 'a', 'm', { lease: toId64(5) });
  put(kv, 'b', 'n');
  put(kv, 'gone', 'x');
  del(kv, 'gone');
  return kv;
}

const RESULTS: readonly CompareResult[] = ['equal', 'greater', 'less', 'notEqual'];

/** Which operators hold when the key's own value is less than, equal to or greater than the one compared with. */
const RESULTS_BY_ORDER = {
  less: ['less', 'notEqual'],
  equal: ['equal'],
  greater: ['greater', 'notEqual'],
  never: [],
} as const;

type Target = Compare extends infer C ? (C extends Compare ? Omit<C, 'key' | 'rangeEnd' | 'result'> : never) : never;

function trueResults(target: Target, key: string, rangeEnd = ''): CompareResult[] {
  const kv = store();
  // The added fields complete the target's variant of Compare.
  return RESULTS.filter((result) => compareHolds(kv, { ...target, key, rangeEnd, result } as Compare));
}

describe('one key', () => {
  test.each<[string, Target, keyof typeof RESULTS_BY_ORDER]>([
    ['a', { target: 'version', version: 2 }, 'equal'],
    ['a', { target: 'version', version: 3 }, 'less'],
    ['a', { target: 'version', version: 1 }, 'greater'],
    ['a', { target: 'create', createRevision: 2 }, 'equal'],
    ['a', { target: 'create', createRevision: 3 }, 'less'],
    ['a', { target: 'mod', modRevision: 3 }, 'equal'],
    ['a', { target: 'mod', modRevision: 2 }, 'greater'],
    ['a', { target: 'value', value: 'm' }, 'equal'],
    ['a', { target: 'value', value: 'ma' }, 'less'],
    ['a', { target: 'value', value: '' }, 'greater'],
    ['a', { target: 'lease', lease: toId64(5) }, 'equal'],
    ['a', { target: 'lease', lease: toId64(16) }, 'less'],
    ['a', { target: 'lease', lease: toId64(2n ** 64n - 1n) }, 'greater'], // -1 as a signed number
    ['b', { target: 'lease', lease: ZERO_ID }, 'equal'],
  ])('%s against %o: %s', (key, target, order) => {
    expect(trueResults(target, key)).toEqual(
      RESULTS.filter((result) => (RESULTS_BY_ORDER[order] as readonly string[]).includes(result)),
    );
  });

  test.each(['never', 'gone'])('%s is absent: numeric targets are zero, and value comparisons fail', (key) => {
    expect(trueResults({ target: 'version', version: 0 }, key)).toEqual(['equal']);
    expect(trueResults({ target: 'create', createRevision: 0 }, key)).toEqual(['equal']);
    expect(trueResults({ target: 'mod', modRevision: 1 }, key)).toEqual(['less', 'notEqual']);
    expect(trueResults({ target: 'lease', lease: ZERO_ID }, key)).toEqual(['equal']);
    expect(trueResults({ target: 'value', value: '' }, key)).toEqual(RESULTS_BY_ORDER.never);
    expect(trueResults({ target: 'value', value: 'x' }, key)).toEqual(RESULTS_BY_ORDER.never);
  });
});

describe('a range', () => {
  test('the condition must hold for every key', () => {
    expect(trueResults({ target: 'mod', modRevision: 2 }, 'a', 'c')).toEqual(['greater', 'notEqual']);
    expect(trueResults({ target: 'mod', modRevision: 3 }, 'a', 'c')).toEqual([]);
    expect(trueResults({ target: 'value', value: 'l' }, '\0', '\0')).toEqual(['greater', 'notEqual']);
  });

  test('an empty range counts as one absent key', () => {
    expect(trueResults({ target: 'version', version: 0 }, 'x', '\0')).toEqual(['equal']);
    expect(trueResults({ target: 'value', value: '' }, 'x', '\0')).toEqual([]);
    expect(trueResults({ target: 'create', createRevision: 0 }, 'b', 'a')).toEqual(['equal']);
  });
});

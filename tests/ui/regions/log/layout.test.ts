/** The log's columns at a given width, and the truncation of keys and values. */
import { describe, expect, it } from 'vitest';
import { deepEqual } from '../../../../src/base/index.ts';
import { keyAndValue, keyTail, labelStep, layoutLog, minPitch } from '../../../../src/ui/regions/log/layout.ts';

describe('columns', () => {
  const box = (column: number, more = {}) => ({ width: column - 32, font: 12, label: 3.5, term: 8, ...more });

  it('step from key and value to the term alone as the range grows, and keep their size in between', () => {
    const layouts = Array.from({ length: 100 }, (_, at) => layoutLog(box(440), at + 1));
    expect([...new Set(layouts.map(({ columns, detail }) => `${columns} ${detail}`))]).toEqual([
      '4 value',
      '7 key',
      '11 kind',
      '13 term',
      '16 term',
    ]);
    for (const [at, { columns }] of layouts.entries()) expect(columns).toBeGreaterThanOrEqual(Math.min(16, at + 1));
  });

  it('are 16 in a column of 384 px, and enough for Figure 7 on a phone and in presentation mode', () => {
    expect(layoutLog(box(384), 16).columns).toBe(16);
    expect(layoutLog(box(360, { label: 6 }), 13).columns).toBeGreaterThanOrEqual(13);
    expect(layoutLog(box(435, { font: 16 }), 13).columns).toBeGreaterThanOrEqual(13);
  });

  it('fill their row, and always hold the highest term at the full text size', () => {
    for (let column = 200; column < 2000; column += 37) {
      for (const term of [2, 45, 1234]) {
        const { columns, pitch, cellsAt, font } = layoutLog(box(column, { term }), 500);
        expect(cellsAt + columns * pitch).toBeCloseTo(column - 32);
        expect(font).toBeGreaterThanOrEqual(12);
        expect(pitch).toBeGreaterThanOrEqual(minPitch(font, term));
      }
    }
  });

  it('have fewer index labels when the indexes are wider than the cells', () => {
    const compact = layoutLog(box(440), 16);
    expect([99, 100, 1_000_000].map((last) => labelStep(last, compact))).toEqual([1, 2, 5]);
  });

  it('label every index of Figure 7 in presentation mode, and every other one where two digits would run together', () => {
    const presentation = box(463, { font: 16 });
    expect([12, 16].map((last) => labelStep(last, layoutLog(presentation, last)))).toEqual([1, 2]);
  });
});

it('a key with its value keeps the end of the key and the start of the value', () => {
  const pairs = [
    ['color', 'green'],
    ['color', 'turquoise'],
    ['/cron/jobs/job1', 'hourly'],
    ['k', '任期任期任期'],
    ['k', ''],
  ] as const;
  expect(pairs.map(([key, value]) => keyAndValue(key, value, 11))).toEqual([
    'color=green',
    'color=turq…',
    '…s/job1=ho…',
    'k=任期任期…',
    'k=',
  ]);
});

it('key truncation keeps the end, counts wide characters twice and never breaks a line', () => {
  expect(['color', 'colors', '/cron/jobs/job1', '任期任', '任期任期', 'a\nb', '👩name', ''].map((key) => keyTail(key))).toEqual([
    'color',
    'colors',
    '…/job1',
    '任期任',
    '…任期',
    'a·b',
    '👩name',
    '',
  ]);
});

it('deep equality compares plain data by value', () => {
  expect(deepEqual({ a: [1, { b: undefined }] }, { a: [1, { b: undefined }] })).toBe(true);
  expect(deepEqual({ a: [1, 2] }, { a: [1] })).toBe(false);
  expect(deepEqual({ a: undefined }, { b: undefined })).toBe(false);
  expect(deepEqual([], {})).toBe(false);
});

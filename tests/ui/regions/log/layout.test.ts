/** The log's columns at a given width, and the truncation of keys and values. */
import { describe, expect, it } from 'vitest';
import { deepEqual } from '../../../../src/base/index.ts';
import { ENGLISH } from '../../../../src/i18n/index.ts';
import { cellText, keyAndValue, keyEnds, keyTail } from '../../../../src/ui/regions/log/cellText.ts';
import {
  boundaryAfter,
  type LogBox,
  type LogLayout,
  labelStep,
  layoutEnlargedLog,
  layoutLog,
  ROW_LABEL_WITH_ROLE,
} from '../../../../src/ui/regions/log/layout.ts';
import { type EntryText, type Frame, followedRange, needsRepair, relevantRange } from '../../../../src/view/index.ts';
import { frameOf, memberOf, textsOf } from '../../../view/buildFrame.ts';

describe('columns', () => {
  const PROJECTOR = { width: 488, font: 16, label: 3.5 };
  const LAPTOP = { width: 408, font: 12, label: 3.5 };
  const PHONE = { width: 344, font: 12, label: ROW_LABEL_WITH_ROLE };
  const layoutOf = (frame: Frame, box: LogBox, mode: 'auto' | 'texts' = 'auto') =>
    layoutLog(frame, ENGLISH, box, { range: relevantRange(frame), windowOf: (columns) => followedRange(frame, columns), mode });
  const put = (term: number, index: number, key: string, value: string, call = index): EntryText => ({
    term,
    index,
    kind: 'put',
    key,
    value,
    call,
  });
  const shownText = (layout: LogLayout, entry: EntryText) =>
    cellText(ENGLISH, entry, layout.columns[entry.index - layout.first]?.chars ?? 0);
  const cluster = (count: number, terms: string, commit: number, texts: readonly EntryText[]) =>
    frameOf(
      Array.from({ length: count }, (_, at) => memberOf(at + 1, terms, commit, at === 0 ? { role: 'leader' } : {})),
      { texts: textsOf(...texts) },
    );

  it('are enlarged only as far as all of them and their texts fit', () => {
    const fonts = [3, 9, 13].map((last) => {
      const entry = put(1, last, 'pet', 'cat');
      const frame = cluster(5, '1 '.repeat(last).trim(), last, [entry]);
      const range = { first: 1, last };
      const layout = layoutEnlargedLog(frame, ENGLISH, LAPTOP, { range, windowOf: (columns) => followedRange(frame, columns) });
      expect([layout.first, layout.last, shownText(layout, entry)]).toEqual([1, last, 'pet=cat']);
      return layout.font;
    });
    expect(fonts).toEqual([21, 14, 12]);
  });

  it('name internal entries only on request', () => {
    const entry: EntryText = { ...put(1, 1, '', '', 0), kind: 'conf' };
    const range = { first: 1, last: 1 };
    const charsWith = (namesInternal: boolean) =>
      layoutLog(cluster(1, '1', 1, [entry]), ENGLISH, LAPTOP, { range, windowOf: () => range, namesInternal }).columns[0]?.chars;
    expect([false, true].map(charsWith)).toEqual([0, 'config'.length]);
  });

  it('say "internal" only in entries that the user has not caused', () => {
    const range = { first: 1, last: 1 };
    const charsOf = (kind: EntryText['kind'], key: string) => {
      const frame = cluster(1, '1', 1, [{ ...put(1, 1, key, '', 0), kind }]);
      return layoutLog(frame, ENGLISH, LAPTOP, { range, windowOf: () => range, labelsInternal: true }).columns[0]?.chars;
    };
    expect(charsOf('other', 'memberAttributes')).toBe('internal'.length);
    expect(charsOf('other', 'alarm')).toBe('alarm'.length);
    expect(charsOf('conf', '')).toBe('config'.length);
  });

  it('show the writes on both sides of a partition in full, within the row and without an empty column', () => {
    let seed = 1;
    const upTo = (most: number) => {
      seed = (seed * 48_271) % 2_147_483_647;
      return 1 + (seed % most);
    };
    for (let round = 0; round < 300; round++) {
      const count = 2 + upTo(5);
      const shared = 3 + upTo(120);
      const term = upTo(7);
      const key = 'abcdef'.slice(0, upTo(6));
      const common = `${term} `.repeat(shared);
      const older = Array.from({ length: upTo(shared) - 1 }, (_, at) => put(term, shared - at, 'k'.repeat(upTo(30)), 'old'));
      const lost = put(term, shared + 1, key, 'uvwxyz'.slice(0, upTo(6)));
      const kept = put(term + 1, shared + 2, key, 'mnopqr'.slice(0, upTo(6)));
      const commit = shared + upTo(2);
      const members = Array.from({ length: count }, (_, at) =>
        at < (count - 1) >> 1
          ? memberOf(at + 1, `${common}${term}`, shared)
          : memberOf(at + 1, `${common}${term + 1} ${term + 1}`, commit, {
              leader: count,
              role: at === count - 1 ? 'leader' : 'follower',
            }),
      );
      const frame = frameOf(members, { texts: textsOf(...older, lost, kept) });
      for (const box of [PROJECTOR, LAPTOP, PHONE]) {
        for (const mode of ['auto', 'texts'] as const) {
          const layout = layoutOf(frame, box, mode);
          expect([lost, kept].map((entry) => shownText(layout, entry))).toEqual([`${key}=${lost.value}`, `${key}=${kept.value}`]);
          expect(layout.last).toBe(shared + 2);
          expect(boundaryAfter(layout.columns.length, layout)).toBeLessThanOrEqual(box.width);
        }
      }
    }
  });

  it('shrink entries that no client requested, and stay where they are while a write commits', () => {
    const [before, after] = [14, 15].map((commit) =>
      layoutOf(cluster(3, '1 '.repeat(15), commit, [put(1, 15, 'name', 'etcd')]), LAPTOP),
    );
    expect(after).toEqual(before);
    expect(after?.columns.map(({ chars }) => chars).filter(Boolean)).toEqual([9]);
  });

  it('give a long key its prefix', () => {
    const entry = put(1, 9, '/cron/jobs/job1', 'hourly');
    expect(shownText(layoutOf(cluster(3, '1 '.repeat(9), 9, [entry]), PHONE), entry)).toBe('/cron/jobs/job1=hourly');
  });

  it('show and label every index of a preset log as long as Figure 7', () => {
    const presets = Array.from({ length: 13 }, (_, at) => put(1, at + 1, `i${at + 1}`, 't1', 0));
    for (const box of [PROJECTOR, LAPTOP, PHONE]) {
      const layout = layoutOf(cluster(7, '1 '.repeat(13), 0, presets), box);
      expect(layout.columns.map((column) => [column.chars, labelStep(layout, column)])).toEqual(Array(13).fill([0, 1]));
    }
  });

  it('show only the terms of a preset log, also where there is room for more', () => {
    const presets = [put(1, 1, 'i1', 't1', 0), put(1, 2, 'i2', 't1', 0)];
    expect(layoutOf(cluster(3, '1 1', 0, presets), LAPTOP).columns.map(({ chars }) => chars)).toEqual([0, 0]);
    expect([0, 7].map((call) => cellText(ENGLISH, put(1, 2, 'i2', 't1', call), 9))).toEqual(['', 'i2=t1']);
  });

  it('name a new leader’s no-op and a delete in words', () => {
    const noop: EntryText = { ...put(2, 9, '', '', 0), kind: 'noop' };
    const deletion: EntryText = { ...put(1, 8, 'color', ''), kind: 'delete' };
    const layout = layoutOf(cluster(3, `${'1 '.repeat(8)}2`, 8, [deletion, noop]), PROJECTOR);
    expect([deletion, noop].map((entry) => shownText(layout, entry))).toEqual(['del color', 'no-op']);
    expect(layout.columns.at(-1)?.chars).toBe(5);
  });

  it('offer the markers for a conflict or a lagging member, but not for ordinary replication', () => {
    const beside = (terms: string) => needsRepair(frameOf([memberOf(1, '1 2 2', 3), memberOf(2, terms, 1)]));
    expect(['1 2 2', '1 2', '1', '1 2 3'].map(beside)).toEqual([false, false, true, true]);
  });
});

it('a key that is truncated in the middle keeps its prefix', () => {
  expect([15, 12].map((width) => keyEnds('/cron/jobs/job1', width))).toEqual(['/cron/jobs/job1', '/cron/j…job1']);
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
    '…job1=hour…',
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
    'a\\x0ab',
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

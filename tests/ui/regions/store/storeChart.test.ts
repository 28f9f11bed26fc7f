/**
 * The chart's geometry, navigation and words, over the data of real runs.
 *
 * @module-tag long
 */
import { describe, expect, it } from 'vitest';
import { utf8Encode } from '../../../../src/base/index.ts';
import { defaultWatch } from '../../../../src/console/program/defaultRequests.ts';
import { ENGLISH } from '../../../../src/i18n/index.ts';
import { columnCount } from '../../../../src/ui/core/format/textWidth.ts';
import { DEFAULT_DRAWN } from '../../../../src/ui/core/views/drawnParts.ts';
import {
  bracketOf,
  chartCapacity,
  chartFontSize,
  chartScaling,
  columnCentre,
  columnSpan,
  layoutChart,
  markedRanges,
  RULER_HEIGHT,
  revisionAtX,
  STRIP_HEIGHT,
} from '../../../../src/ui/regions/store/chart/chartLayout.ts';
import { moveCursor, scrollBy, scrollToCursor } from '../../../../src/ui/regions/store/chart/chartNavigation.ts';
import {
  barDetail,
  describeOutcome,
  describeSource,
  keyCaption,
  markedRevision,
  notchText,
  pastReads,
} from '../../../../src/ui/regions/store/chart/chartTexts.ts';
import { labelStart } from '../../../../src/ui/regions/store/chart/columnWidths.ts';
import { keyLabel } from '../../../../src/ui/regions/store/chart/keyLabel.ts';
import { describeStart } from '../../../../src/ui/regions/store/chart/WatchLanes.tsx';
import { compaction, get, isolation, put, startChartedRun } from '../../../view/store/chartedRun.ts';

const SPACE = { width: 51, height: 17 };

/** Keys a to h at revisions 2 to 9, and b again at 10. */
function startRun() {
  const run = startChartedRun();
  for (const key of 'abcdefghb') run.ask(put(key, 'v'));
  return run;
}

function changedColumnsIn(width: number): number {
  return layoutChart(startRun().chart(), { width, height: 99 }).widths.length;
}

describe('real keys', () => {
  const PODS = ['nginx-7d9f8-abcde', 'redis-0', 'redis-1', 'web-0', 'web-1'];
  function startWith(keys: readonly string[]) {
    const run = startChartedRun();
    for (const key of keys) run.ask(put(key, 'v'));
    return run;
  }

  it('stand below their prefix, one to a line, and a new value gets room', () => {
    const { ask, chart } = startWith([...PODS.map((pod) => `/registry/pods/default/${pod}`), '/config/a', '/config/b', 'color']);
    ask(put('/registry/pods/default/redis-0', '{"phase":"Running","ready":10}'));
    const layout = layoutChart(chart(), { width: 51, height: 21 });
    expect(layout.prefixes.map(({ text }) => text)).toEqual(['/config/', '/registry/pods/default/']);
    expect(layout.rows.map(({ name }) => name)).toEqual(['a', 'b', ...PODS, 'color']);
    expect(columnSpan(layout, 10, 11).width).toBeGreaterThan(16);
  });

  it.each([30, 51])('are printed the same way in every window of %i em, which starts where it was scrolled to', (width) => {
    const kinds = ['pods/default/', 'pods/kube-system/kube-controller-manager-control-plane-', 'secrets/'];
    const { chart } = startWith(kinds.flatMap((kind) => PODS.map((pod) => `/registry/${kind}${pod}`)));
    const space = { width, height: 14 };
    const printed = new Set<string>();
    for (let firstRow = 0; firstRow < 15; firstRow++) {
      const { rows, height } = layoutChart(chart({ ...chartCapacity(space), firstRow }), space);
      expect(rows[0]?.index).toBe(Math.min(firstRow, 15 - rows.length));
      expect(RULER_HEIGHT + height + STRIP_HEIGHT).toBeLessThan(space.height + 0.001);
      for (const { prefix, name } of rows) printed.add(`${prefix} ${name}`);
    }
    expect(printed.size).toBe(15);
  });

  it('stay whole if they are few and short', () => {
    const keys = ['/cron/jobs/job1', '/cron/jobs/job2'];
    expect(layoutChart(startWith(keys).chart(), SPACE).rows.map(({ name }) => name)).toEqual(keys);
  });

  it('leave a column narrow if none of them changed in it', () => {
    const { widths } = layoutChart(startRun().chart({ firstRow: 0, rows: 2 }), SPACE);
    expect(widths.map((width) => Number(width > 3)).join('')).toBe('110000001');
  });
});

describe('the layout', () => {
  it('fits the window that it asks for, with a notch between its neighbours', () => {
    const { ask, chart } = startRun();
    ask(get('cc'));
    for (let size = 13; size < 40; size += 0.7) {
      const space = { width: size * 2, height: size };
      const layout = layoutChart(chart({ ...chartCapacity(space), firstRow: 2 }), space);
      const { left, width } = columnSpan(layout, 0, 99);
      expect(left + width).toBeLessThan(space.width + 0.001);
      expect(RULER_HEIGHT + layout.height + STRIP_HEIGHT).toBeLessThan(space.height + 0.001);
      const bands = [...layout.rows, ...layout.notches].sort((a, b) => a.top - b.top);
      expect(bands.map((band) => ('row' in band ? band.row.key : band.range.key)).join()).toContain('c,cc,d');
      for (const [at, { top, height }] of bands.entries()) expect(top + height).toBeCloseTo(bands[at + 1]?.top ?? layout.height);
    }
  });

  it('opens a bracket where its range leaves the window, and maps columns both ways', () => {
    const { ask, chart } = startRun();
    ask(get('a', { rangeEnd: 'e' }));
    const data = chart({ firstRow: 2, rows: 3, firstRevision: 4, columns: 3 });
    const layout = layoutChart(data, SPACE);
    expect(markedRanges(data).map((range) => bracketOf(layout, range))).toEqual([
      {
        top: STRIP_HEIGHT,
        height: expect.closeTo((layout.rows[2]?.top ?? 0) - STRIP_HEIGHT),
        isOpenAbove: true,
        isOpenBelow: false,
      },
    ]);
    expect([3, 7].map((revision) => columnCentre(layout, revision))).toEqual([undefined, undefined]);
    expect([-99, columnCentre(layout, 5) ?? 0, 999].map((x) => revisionAtX(layout, x))).toEqual([3, 5, 7]);
  });
});

it('moves by bars, scrolls no further than needed, and follows the store at its end', () => {
  const { ask, chart } = startRun();
  const data = chart({ firstRow: 0, rows: 3, firstRevision: 4, columns: 3 });
  expect(['ArrowRight', 'ArrowLeft', 'PageUp', 'x'].map((key) => moveCursor(data, { row: 1, revision: 5 }, key))).toEqual([
    { row: 1, revision: 10 },
    { row: 1, revision: 2 },
    { row: 0, revision: 5 },
    undefined,
  ]);
  expect(scrollToCursor(data, { row: 2, revision: 6 })).toBeUndefined();
  expect(scrollToCursor(data, { row: 3, revision: 3 })).toEqual({ firstRow: 1, firstRevision: 3 });
  const atEnd = scrollBy(data, {}, 0, 4);
  expect(scrollBy(data, atEnd, 99, -1)).toEqual({ firstRow: 5, firstRevision: 7 });
  ask(put('a', 'w'));
  expect(chart({ ...atEnd, columns: 3 }).columns.at(-1)?.revision).toBe(11);
});

describe('the words', () => {
  it('say why a key in the range was not returned', () => {
    const { ask, chart } = startRun();
    ask(get('a', { rangeEnd: 'd', revision: 3, limit: 1 }));
    const data = chart({ rows: 4, firstRow: 0 });
    expect(data.rows.map((row, at) => keyCaption(ENGLISH, data, row, at))).toEqual(['(in range)', '(left out)', '(absent)', '']);
  });

  it.each([get('a'), put('a', 'w')])('leave out the status of a key whose bar shows the $type', (request) => {
    const { ask, chart } = startRun();
    ask(request);
    const data = chart({ rows: 1, firstRow: 0 });
    expect(data.rows.map((row, at) => keyCaption(ENGLISH, data, row, at))).toEqual(['']);
  });

  it('name the member and the revision of a stale read', () => {
    const { act, ask, chart } = startRun();
    act(isolation('cut', 3));
    ask(put('a', 'w'));
    ask(get('a', { serializable: true }), { member: 3 });
    const { request } = chart();
    expect(request && describeOutcome(ENGLISH, request)).toBe('v (stale) · n3 was still at revision 10');
  });

  it('name the member that answered, and stay out of the compacted revisions', () => {
    const { act, ask, chart } = startRun();
    act(isolation('cut', 3));
    ask(compaction(5));
    ask(get('a', { serializable: true, revision: 3 }), { member: 3 });
    const marks = [1, 3].map((member) => {
      const data = chart({ member });
      const labels = data.rows[0]?.bars.map((bar) => labelStart(bar, data.compactRevision, 11));
      return [markedRevision(data, 3), labels, describeSource(ENGLISH.storeChart, data)];
    });
    expect(marks).toEqual([
      [0, [5], 'answered by n3 · revision 3 is compacted in this store, n1’s'],
      [3, [2], ''],
    ]);
  });

  it('give an earlier revision only to the get of a txn that asked for it', () => {
    const { ask, chart } = startRun();
    ask({ type: 'txn', compare: [], success: [get('b', { revision: 3 }), get('a')], failure: [] });
    expect(chart().request?.revision).toBe(10);
    expect(pastReads(chart().request)).toMatchObject([{ revision: 3, range: { key: 'b' } }]);
  });

  it('tell a key that a lagging member lacks from one that does not exist', () => {
    const { act, ask, chart } = startRun();
    act(isolation('cut', 3));
    const notches = [put('x', 'v'), get('x'), get('y')].flatMap((request) => {
      const data = chart({ call: ask(request), member: 3 });
      return markedRanges(data).map((range) => notchText(ENGLISH.storeChart, data, range));
    });
    expect(notches).toEqual(['not in this store yet', 'not in this store yet', 'no such key']);
    expect([chart().lag, chart({ member: 3 }).lag]).toEqual([undefined, { revision: 10, clusterRevision: 11 }]);
  });

  it('do not say that a watch lags while a question is open', () => {
    const { act, ask, chart } = startRun();
    const call = ask(defaultWatch('a', '', 0), { member: 3, client: 2 });
    act(isolation('cut', 3));
    ask(put('a', 'w'));
    expect(chart({ call })).toMatchObject({ request: { result: { clusterRevision: 11 } }, watches: [{ lag: { revision: 10 } }] });
    expect(JSON.stringify(chart({ call, hidesOutcomes: true }))).not.toContain('clusterRevision');
  });

  it('do not call a watch that has ended starting', () => {
    const { ask, chart } = startRun();
    const [lane] = chart({ call: ask(defaultWatch('a', '', 0)) }).watches;
    const starts = [undefined, { cause: 'error', message: 'no leader' } as const].map(
      (end) => lane && describeStart(ENGLISH.storeChart.watch, { ...lane, from: 0, end }),
    );
    expect(starts).toEqual(['starting', '']);
  });

  it('keep the countdown on a narrow bar', () => {
    const bar = startRun().chart().rows[0]?.bars[0];
    const context = { clock: { type: 'running', seconds: 7, share: 0.7 }, compare: undefined } as const;
    expect([20, 10, 5.5].map((width) => bar && barDetail(ENGLISH, bar, context, width))).toEqual([
      'version 1 · lease: 7.0 s left',
      'lease: 7.0 s left',
      '7.0 s left',
    ]);
  });
});

it.each([
  ['at the end', (part: string) => `/registry/pods/kube-system/${part}`],
  ['in the middle', (part: string) => `${'x'.repeat(500)}${part}${'x'.repeat(500)}`],
  ['in Chinese', (part: string) => `/配置/数据库/北京机房/${part}/主库/连接地址`],
])('shortens keys that differ %s, and keeps the difference', (_, keyWith) => {
  const parts = ['1', '2', '甲', '𠮷'];
  const { ask, chart } = startChartedRun();
  for (const part of parts) ask(put(utf8Encode(keyWith(part)), 'v'));
  for (const [at, row] of chart().rows.entries()) {
    const { prefix, name: key } = keyLabel(row, 15);
    expect(prefix + key).toContain(parts[at]);
    expect(prefix + key).toMatch(row.key.includes('/') ? row.key : /^x.*…/);
    expect(columnCount(key)).toBeLessThanOrEqual(15);
  }
});

it('draws a larger chart without the Store’s details, and still fits three revisions', () => {
  const font = chartFontSize(700, 400, 12, chartScaling({}, { revision: 3 }));
  expect(font).toBeGreaterThanOrEqual(2 * chartFontSize(700, 400, 12, chartScaling(DEFAULT_DRAWN, { revision: 3 })));
  expect(changedColumnsIn(700 / font)).toBe(3);
});

it.each([6, 7])('draws a larger chart at a lesson’s stop, and still fits revisions 2 to %i', (revision) => {
  const font = chartFontSize(700, 500, 12, chartScaling({ storeDetails: true }, { revision }));
  expect(font).toBeGreaterThan(chartFontSize(700, 500, 12, chartScaling(DEFAULT_DRAWN, { revision })));
  expect(changedColumnsIn(700 / font)).toBe(revision - 1);
});

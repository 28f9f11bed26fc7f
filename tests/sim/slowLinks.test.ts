/**
 * Changing a link's latency affects later messages, and the horizons follow. Such a run is the same with `oneByOne` pacing.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import {
  type Action,
  actInline,
  advanceInline,
  createInlineRun,
  digestsInline,
  freshScenario,
  type JournalEntry,
  MILLISECOND,
  ROW_KIND,
  SECOND,
  type SimTime,
  traceDigest,
} from '../../src/sim/index.ts';

const bothWays = (a: number, others: readonly number[]) => others.flatMap((b) => [[a, b] as const, [b, a] as const]);
const put = (call: number): Action => ({
  type: 'call',
  client: 1,
  call,
  endpoints: [1, 2, 3],
  request: {
    type: 'put',
    key: `k${call}`,
    value: '',
    lease: '0000000000000000' as never,
    prevKv: false,
    ignoreValue: false,
    ignoreLease: false,
  },
  timeout: 5 * SECOND,
  requireLeader: false,
  text: '',
});

test('messages take the latency that was set, and the old one after a reset', () => {
  const run = createInlineRun(freshScenario(3, 1));
  const times = (until: SimTime) =>
    advanceInline(run, until)
      .rows.filter(({ kind, a, b }) => kind === ROW_KIND.send && a + b === 3)
      .map(({ r }) => r);
  times(4 * SECOND);
  actInline(run, { type: 'slow', links: bothWays(1, [2]), latency: 200 * MILLISECOND });
  const slow = times(8 * SECOND);
  expect(slow.length).toBeGreaterThan(5);
  expect(Math.min(...slow)).toBeGreaterThanOrEqual(198 * MILLISECOND);
  expect(Math.max(...slow)).toBeLessThanOrEqual(202 * MILLISECOND);
  actInline(run, { type: 'slow', links: bothWays(1, [2]) });
  times(9 * SECOND);
  expect(Math.max(...times(12 * SECOND))).toBeLessThanOrEqual(12 * MILLISECOND);
});

test.each([
  ['slower than everything else', 150 * MILLISECOND],
  ['quicker than everything else', 3 * MILLISECOND],
])('members run ahead as far as links allow that are %s', (_, latency) => {
  const allMembers = [1, 2, 3, 4, 5, 6, 7, 8, 9];
  const actions: [SimTime, Action][] = [
    [3 * SECOND, { type: 'slow', links: allMembers.flatMap((a) => bothWays(a, allMembers.slice(a))), latency }],
    ...[3.1, 3.3, 3.7, 5.1, 6.2].map((at, i): [SimTime, Action] => [at * SECOND, put(i + 1)]),
    [4 * SECOND, { type: 'crash', member: 2 }],
    [5 * SECOND, { type: 'crash', member: 1 }],
    [5.5 * SECOND, { type: 'restart', member: 2 }],
    [6 * SECOND, { type: 'slow', links: bothWays(3, allMembers.slice(3)) }],
  ];
  const journal = actions.sort(([a], [b]) => a - b).map(([at, action], order): JournalEntry => ({ at, order, action }));
  const ends = (['horizons', 'oneByOne'] as const).map((pacing) => {
    const run = createInlineRun(freshScenario(5, 7), { journal, pacing });
    advanceInline(run, 9 * SECOND);
    return [traceDigest(run.kernel.hash), digestsInline(run)];
  });
  expect(ends[0]).toEqual(ends[1]);
});

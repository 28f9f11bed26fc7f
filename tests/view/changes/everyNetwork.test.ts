/**
 * Applies the oracles to every small network, and to the repair of one link in it. n1 leads when the links are cut.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { ENGLISH } from '../../../src/i18n/index.ts';
import {
  actInline,
  advanceInline,
  createInlineRun,
  freshScenario,
  type Links,
  leaderInline,
  linksAmong,
  type Row,
  SECOND,
} from '../../../src/sim/index.ts';
import { checkRun, IDLE_ROWS } from './checkRun.ts';
import type { RecordedRun } from './randomRuns.ts';

function subsetsOf(links: Links): readonly Links[] {
  return Array.from({ length: 2 ** links.length }, (_, bits) => links.filter((_link, i) => (bits >> i) & 1));
}

function permutationsOf(items: readonly number[]): readonly (readonly number[])[] {
  if (items.length === 0) return [[]];
  return items.flatMap((first) => permutationsOf(items.filter((item) => item !== first)).map((rest) => [first, ...rest]));
}

/** Keeps one of the networks that differ only in the names of the followers. */
function twoWayNetworks(): readonly Links[] {
  const renamings = permutationsOf([2, 3, 4, 5]).map((followers) => [0, 1, ...followers]);
  const keyOf = (links: Links, names: readonly number[]): string =>
    links
      .map(([a, b]) => [names[a], names[b]].sort().join(''))
      .sort()
      .join();
  const all = subsetsOf(linksAmong([1, 2, 3, 4, 5]).filter(([a, b]) => a < b));
  return [...new Map(all.map((links) => [renamings.map((names) => keyOf(links, names)).sort()[0], links])).values()];
}

/** @param cuts the directions of each cut link. The seed chooses the link to repair. */
function cutAndRepair(members: number, cuts: readonly Links[], seed: number): RecordedRun {
  const scenario = { ...freshScenario(members, seed), electionTimeouts: { 1: [10], 2: [13], 3: [15], 4: [17], 5: [19] } };
  const run = createInlineRun(scenario);
  const rows: Row[] = [...advanceInline(run, 1.3 * SECOND).rows];
  expect(leaderInline(run)).toBe(1);
  actInline(run, { type: 'cut', cause: 'hand', links: cuts.flat() });
  rows.push(...advanceInline(run, 4.5 * SECOND).rows);
  actInline(run, { type: 'heal', cause: 'all', links: cuts[seed % cuts.length] ?? [] });
  rows.push(...advanceInline(run, 6.5 * SECOND).rows);
  // Checking at every heartbeat would double the time.
  const checked = rows.filter(({ kind }) => !IDLE_ROWS.includes(kind));
  return { scenario, journal: run.kernel.journal, rows: checked, end: run.kernel.now };
}

const TWO_WAY = twoWayNetworks().map((links) => ({
  members: 5,
  name: links.join(' '),
  cuts: links.map((link) => linksAmong(link)),
}));
const ONE_WAY = subsetsOf(linksAmong([1, 2, 3])).map((links) => ({
  members: 3,
  name: links.join(' '),
  cuts: links.map((link) => [link]),
}));

test('there are 90 networks of two-way links, and 64 of one-way links', () => {
  expect(TWO_WAY).toHaveLength(90);
  expect(ONE_WAY).toHaveLength(64);
});

test.each([...TWO_WAY, ...ONE_WAY].map((network, seed) => ({ ...network, seed })))(
  '$members members without the links $name',
  ({ members, cuts, seed }) => {
    expect(checkRun(cutAndRepair(members, cuts, seed), [ENGLISH]).problems).toEqual([]);
  },
);

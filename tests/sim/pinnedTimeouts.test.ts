/** Election timeouts pinned by a scenario: the member with the shortest leads, whatever the seed. The others are drawn as usual. */
import { expect, it } from 'vitest';
import {
  advanceInline,
  assertScenario,
  createInlineRun,
  freshScenario,
  leaderInline,
  type Scenario,
  SECOND,
} from '../../src/sim/index.ts';

function leaderAfter(seconds: number, electionTimeouts: NonNullable<Scenario['electionTimeouts']>, seed: number): number {
  const run = createInlineRun({ ...freshScenario(3, seed), electionTimeouts });
  advanceInline(run, seconds * SECOND);
  return leaderInline(run);
}

it('lets the member with the shortest lead', { tags: 'long' }, () => {
  for (let seed = 1; seed <= 5; seed++) expect(leaderAfter(2, { 1: [19], 2: [10], 3: [19] }, seed)).toBe(2);
});

it('uses them in turn', () => {
  // The first is used at boot, as a follower, and is too long to expire.
  expect(leaderAfter(10, { 1: [300], 2: [300], 3: [300] }, 1)).toBe(0);
  expect(leaderAfter(10, { 1: [300], 2: [300] }, 1)).toBe(3);
});

it('rejects an empty list', () => {
  expect(() => assertScenario({ ...freshScenario(3, 1), electionTimeouts: { 1: [] } })).toThrow(/electionTimeouts/);
});

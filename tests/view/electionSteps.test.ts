/**
 * The number of steps from a leader's crash to the next leader, over many seeds.
 *
 * @module-tag long
 */
import { expect, it } from 'vitest';
import { eventLogOf, ordinalsUpTo, SECOND } from '../../src/sim/index.ts';
import { nextStep, type PlaybackStep } from '../../src/view/index.ts';
import { IS_EXHAUSTIVE } from '../scale.ts';
import { act, createCluster, leaderOf, pass } from '../sim/support.ts';
import { historyOf } from './rules/rulesRun.ts';

/** The sample is spread over the interval between two heartbeats. */
const SEEDS = IS_EXHAUSTIVE ? ordinalsUpTo(15) : [1, 4, 7, 10, 13];

function stepsAfterCrash(members: number, preVote: boolean, seed: number): PlaybackStep[] {
  const cluster = createCluster(members, { seed, scenario: { preVote } });
  // The offset varies the heartbeats that are in flight at the crash.
  pass(cluster, 4 * SECOND + seed * 6_700);
  const crashedAt = cluster.run.kernel.now;
  act(cluster, { type: 'crash', member: leaderOf(cluster) });
  pass(cluster, 2.2 * SECOND);
  const log = eventLogOf(historyOf(cluster));
  const steps: PlaybackStep[] = [];
  for (let after = crashedAt - 1; !steps.some(isWon);) {
    const step = nextStep(log, after, cluster.run.kernel.now);
    if (step === undefined) break;
    steps.push(step);
    after = step.at;
  }
  return steps;
}

const isWon = ({ subject }: PlaybackStep) => subject.type === 'decision' && subject.alike[0].use.rule === 'winElection';
const isTimeout = ({ decided }: PlaybackStep) => decided.some(({ use }) => use.rule.endsWith('Timeout'));

it.each([3, 5, 7].flatMap((members) => [true, false].map((preVote) => ({ members, preVote }))))(
  'at most eight steps reach the new leader of $members members, with PreVote $preVote',
  ({ members, preVote }) => {
    const elections = SEEDS.map((seed) => stepsAfterCrash(members, preVote, seed));
    // In an ordinary election only one timer expires.
    const ordinary = elections.filter((steps) => steps.filter(isTimeout).length === 1);
    expect(ordinary.length).toBeGreaterThan(SEEDS.length / 3);
    for (const steps of ordinary) {
      expect(steps.some(isWon)).toBe(true);
      expect(steps.length).toBeLessThanOrEqual(8);
    }
  },
);

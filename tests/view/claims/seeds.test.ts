/**
 * A slice of `sim --claims`, and what its seeds cover.
 *
 * @module-tag long
 */
import { expect, it } from 'vitest';
import { createPrng } from '../../../src/base/index.ts';
import { checkSeed } from '../../../src/cli/sim/claims/checkSeed.ts';
import { falseClaimLines } from '../../../src/cli/sim/claims/claimsCommand.ts';
import { DISTURBANCES } from '../../../src/cli/sim/claims/drawSteps.ts';
import { testClaim } from '../../../src/cli/sim/claims/experiments.ts';
import { drawPlan, type Moment, momentsOf } from '../../../src/cli/sim/claims/moments.ts';
import { changedSettings, FAULTS, SETTINGS } from '../../../src/runs/index.ts';
import {
  clusterKindOf,
  conflictingSwitches,
  freshScenario,
  isFault,
  needsPaperCluster,
  ordinalsUpTo,
  switchesOf,
  UNSAFE_SWITCHES,
} from '../../../src/sim/index.ts';
import { type Claim, claimsOf, type Frame } from '../../../src/view/index.ts';
import { seedsOf } from '../../scale.ts';

/** One of the twelve moments at which `checkSeed` collects claims, counted from 0. */
function momentOf(seed: number, position: number): Moment {
  let current = 0;
  for (const moment of momentsOf(drawPlan(seed), 12)) if (current++ === position) return moment;
  throw new Error(`seed ${seed} has only ${current} moments`);
}

it('no claim is false', () => {
  const results = seedsOf(3).map((seed) => checkSeed(seed));
  expect(results.filter(({ falseClaims }) => falseClaims.length > 0).flatMap(falseClaimLines)).toEqual([]);
  expect(results.flatMap(({ claims }) => Object.values(claims)).reduce((sum, count) => sum + count)).toBeGreaterThan(40);
});

it.each([
  [136, 'a membership request is on its way to the leader'],
  [298, 'a membership request waits for a leader'],
  [779, 'a held message carries a configuration change'],
  [191, 'a transfer is pending after its MsgTimeoutNow was dropped'],
  [184, 'a replaced cluster has told a member that it is removed'],
  [884, 'a paused member has received SIGTERM'],
  [157, 'a removed leader drops the publication of a new member'],
  [317, 'the publications of restored members are dropped'],
  [700, 'a new member receives its publication within a snapshot'],
  [1239, 'one of two members is a quorum, but cannot confirm a read'],
  [1293, 'a member with a stalled disk serves a local read'],
])('no claim is false in seed %i, where %s', (seed) => {
  expect(checkSeed(seed, drawPlan(seed, false)).falseClaims).toEqual([]);
});

it('no claim is false in seed 789, on the paper’s cluster, where a candidate that was refused in term 1 persists its vote for term 2', () => {
  expect(checkSeed(789).falseClaims).toEqual([]);
});

// Testing all claims of this seed takes ten seconds.
it('an isolated leader with acknowledgements beyond its log is not said to be unable to commit, in seed 1941', () => {
  const { run, frame } = momentOf(1941, 6);
  const claim: Claim = { type: 'cannotCommit', members: [1] };
  expect(testClaim(run, claim, createPrng(1941, 'claims')).type).toBe('false');
  expect(claimsOf(frame)).not.toContainEqual(claim);
  expect(claimsOf(frame)).toContainEqual({ ...claim, members: [3, 4] });
});

it.each([
  [996, 'a leader that never steps down has no entry of its term'],
  [991001, 'the initial tick advance starts another round of PreVote'],
  [910187, 'the retry of a lost request raises an alarm'],
])('no claim is false in seed %i, where %s', (seed) => {
  expect(checkSeed(seed).falseClaims).toEqual([]);
});

it('every switch is drawn, on the cluster that it needs and without a conflict', () => {
  const scenarios = ordinalsUpTo(500).map((seed) => drawPlan(seed).scenario);
  expect(new Set(scenarios.flatMap(switchesOf))).toEqual(new Set(UNSAFE_SWITCHES));
  expect(scenarios.flatMap((each) => conflictingSwitches(switchesOf(each)) ?? [])).toEqual([]);
  expect(new Set(scenarios.filter((each) => needsPaperCluster(switchesOf(each))).map(clusterKindOf))).toEqual(new Set(['paper']));
});

it('a third of the seeds have the Raft paper’s cluster, with and without unsafe switches', () => {
  const paper = ordinalsUpTo(90)
    .map((seed) => drawPlan(seed).scenario)
    .filter((scenario) => clusterKindOf(scenario) === 'paper');
  expect(paper.length).toBeGreaterThanOrEqual(30);
  expect(new Set(paper.map(({ unsafe = [] }) => unsafe.length > 0)).size).toBe(2);
});

it('2,000 seeds have every disturbance alone, and every pair of disturbances and settings', () => {
  const seen = new Set<string>();
  for (const seed of ordinalsUpTo(2_000)) {
    const { scenario, disturbances } = drawPlan(seed);
    const parts = [...disturbances, ...changedSettings(scenario, freshScenario(3, seed)).map(({ flag }) => flag)];
    if (disturbances.length === 1) seen.add(`${disturbances[0]} alone`);
    for (const one of parts) for (const other of parts) seen.add(`${one} with ${other}`);
  }
  const parts = [...DISTURBANCES, ...SETTINGS.map(({ flag }) => flag)];
  const wanted = [
    ...DISTURBANCES.map((name) => `${name} alone`),
    ...parts.flatMap((one) => parts.map((other) => `${one} with ${other}`)),
  ];
  expect(wanted.filter((name) => !seen.has(name))).toEqual([]);
});

const MEMBERSHIP_STATES: Readonly<Record<string, (frame: Frame) => boolean>> = {
  joint: ({ config }) => config.votersOutgoing.length > 0,
  learner: ({ members }) => members.some(({ isLearner, health }) => isLearner && health === 'up'),
  'not started': ({ members }) => members.some(({ isVoter, hasStarted }) => isVoter && !hasStarted),
  removed: ({ members }) => members.some(({ ending }) => ending === 'removed'),
};

it('the runs have every type of the fault table, and every membership state', () => {
  const missing = new Set([...Object.keys(FAULTS), ...Object.keys(MEMBERSHIP_STATES)]);
  for (let seed = 1; seed <= 8 * DISTURBANCES.length && missing.size > 0; seed++) {
    const disturbances = DISTURBANCES.filter((_, i) => i % 7 === seed % 7);
    for (const { run, frame } of momentsOf({ scenario: freshScenario(3, seed), disturbances }, 12)) {
      for (const { action } of run.kernel.journal) if (isFault(action)) missing.delete(action.type);
      for (const [state, isIn] of Object.entries(MEMBERSHIP_STATES)) if (isIn(frame)) missing.delete(state);
    }
  }
  expect([...missing]).toEqual([]);
});

/** The verdicts against the engine: on logs from random runs, and on runs that start from those logs. */
import { expect, it } from 'vitest';
import { between, createPrng, type Prng } from '../../src/base/index.ts';
import { raftLastIndex, raftTermAt } from '../../src/engine/raft/index.ts';
import { analyzeFigure, FIGURE_7, FIGURE_8, type Figure, type Terms } from '../../src/figures/index.ts';
import { MILLISECOND, SECOND, shuffled } from '../../src/sim/index.ts';
import { PROPERTY_SEED, seedsOf } from '../scale.ts';
import { act, ask, type Cluster, createCluster, healAll, isolate, leaderOf, pass, put } from '../sim/support.ts';
import { checkVerdict, keyOf } from './paperModel.ts';

function logsOf({ run }: Cluster): Terms[] {
  return [...run.hosts.values()].map(({ member: { raft } }) =>
    Array.from({ length: raftLastIndex(raft) }, (_, i) => raftTermAt(raft, i + 1) ?? 0),
  );
}

/**
 * Restarts a member and forces an election in a random majority. The network fails a moment later, and the leader takes a write.
 */
function disturb(cluster: Cluster, prng: Prng): void {
  const members = shuffled(
    prng,
    cluster.run.kernel.members.map(({ ordinal }) => ordinal),
  );
  for (const member of members) act(cluster, { type: 'crash', member });
  pass(cluster, 50 * MILLISECOND);
  for (const member of members) act(cluster, { type: 'restart', member });
  healAll(cluster);
  isolate(cluster, members.slice(0, Math.floor(members.length / 2) + 1));
  pass(cluster, 50 * MILLISECOND);
  act(cluster, { type: 'electionTimeout', members: members.slice(0, 1) });
  pass(cluster, between(prng, 35, 90) * MILLISECOND);
  isolate(cluster, members.slice(0, between(prng, 1, 2)));
  ask(cluster, put('key', 'value'), members.slice(0, 1), { timeout: 50 * MILLISECOND });
  pass(cluster, 60 * MILLISECOND);
}

function figuresOfRun(seed: number): Figure[] {
  const cluster = createCluster(seed % 2 === 0 ? 3 : 5, { seed });
  const prng = createPrng(seed, 'faults');
  return Array.from({ length: 9 }, () => {
    disturb(cluster, prng);
    return { logs: logsOf(cluster), term: Math.max(...[...cluster.run.hosts.values()].map(({ member }) => member.raft.term)) };
  });
}

function startFrom({ logs, term = 0 }: Figure): Cluster {
  const presets = logs.map((terms, i) => [i + 1, { terms, term, vote: 0, commit: 0 }]);
  return createCluster(logs.length, { scenario: { logs: Object.fromEntries(presets) } });
}

it('logs from random runs are possible', { tags: 'long' }, () => {
  const figures = seedsOf(8).flatMap((seed) => figuresOfRun(seed));
  let branched = 0;
  for (const figure of figures) {
    const verdict = analyzeFigure(figure);
    expect(verdict.possible, keyOf(figure.logs)).toBe(true);
    checkVerdict(figure, verdict);
    if (verdict.safety && verdict.safety.losses.length > 1) branched++;
  }
  expect(branched).toBeGreaterThan(5);
});

it('in runs that start from a figure, the electable members win, and no safe entry is lost', { tags: 'long' }, () => {
  const fromRuns = seedsOf(3).flatMap((seed) => figuresOfRun(seed).slice(-1));
  const prng = createPrng(PROPERTY_SEED, 'futures');
  for (const figure of [FIGURE_7, FIGURE_8, ...fromRuns]) {
    const verdict = analyzeFigure(figure);
    if (verdict.safety === undefined) throw new Error(`${keyOf(figure.logs)} is not possible`);
    const { prefix } = verdict.safety;
    for (const { member, canWin } of verdict.candidacies) {
      const cluster = startFrom(figure);
      pass(cluster, 50 * MILLISECOND);
      act(cluster, { type: 'electionTimeout', members: [member] });
      pass(cluster, 60 * MILLISECOND);
      expect(leaderOf(cluster), keyOf(figure.logs)).toBe(canWin ? member : 0);
      for (let round = 0; round < 3; round++) disturb(cluster, prng);
      healAll(cluster);
      pass(cluster, 4 * SECOND);
      for (const log of logsOf(cluster)) expect(log.slice(0, prefix.length)).toEqual(prefix);
    }
  }
});

/** Seeded random runs that reach the rare rules: every fault of Chaos, short logs, membership changes and transfers. */
import { below, chance, createPrng, pick } from '../../../src/base/index.ts';
import type { ApiRequest } from '../../../src/engine/server/index.ts';
import {
  CHAOS_KINDS,
  createHistory,
  drawChaos,
  type History,
  type ListedSwitch,
  MILLISECOND,
  ordinalsUpTo,
  replayHistory,
  SECOND,
} from '../../../src/sim/index.ts';
import { act, ask, type Cluster, createCluster, get, leaderOf, pass, put } from '../../sim/support.ts';

const DURATION = 12 * SECOND;

export function rulesRun(seed: number, unsafe: readonly ListedSwitch[] = []): History {
  const prng = createPrng(seed, 'rules');
  const members = ordinalsUpTo(seed % 25 === 0 ? 1 : pick(prng, [3, 3, 4, 5]));
  const cluster = createCluster(members.length, {
    seed,
    scenario: {
      boot: pick(prng, ['etcd', 'lean'] as const),
      storageWrites: pick(prng, ['sync', 'sync', 'async'] as const),
      preVote: chance(prng, 1, 2),
      checkQuorum: chance(prng, 1, 2),
      oneEntry: chance(prng, 1, 3),
      diskSync: pick(prng, [2, 2, 30]) * MILLISECOND,
      snapshotCount: pick(prng, [4, 8, 10_000]),
      catchUpEntries: below(prng, 3),
      ...(unsafe.length > 0 && { unsafe }),
    },
  });
  const chaos = { members, clients: [1], start: 2 * SECOND, end: DURATION - SECOND };
  const faults = [
    ...drawChaos({ ...chaos, seed, kinds: CHAOS_KINDS }).actions,
    ...drawChaos({ ...chaos, seed: seed + 1_000_000, kinds: ['election', 'hold', 'reorder', 'duplicate', 'partition'] }).actions,
  ].sort((a, b) => a.at - b.at);
  while (cluster.run.kernel.now < DURATION) {
    pass(cluster, 1 + below(prng, 300 * MILLISECOND));
    for (let due = faults[0]; due !== undefined && due.at <= cluster.run.kernel.now; due = faults[0]) {
      act(cluster, due.action);
      faults.shift();
    }
    const { id } = pick(prng, cluster.run.kernel.membership.members);
    const peerUrls = ['http://n6:2380'];
    const rare: ApiRequest[] = [
      { type: 'moveLeader', targetId: id },
      { type: 'memberAdd', peerUrls, isLearner: true },
      { type: 'memberReplace', id, peerUrls },
      { type: 'memberRemove', id },
    ];
    const request = chance(prng, 1, 15) && members.length > 1 ? pick(prng, rare) : chance(prng, 1, 4) ? get('k') : put('k', 'v');
    ask(cluster, request, [(chance(prng, 1, 2) && leaderOf(cluster)) || pick(prng, members)], { timeout: 2 * SECOND });
  }
  return historyOf(cluster);
}

export function historyOf({ run }: Cluster): History {
  const { scenario, journal, now } = run.kernel;
  const history = createHistory(scenario);
  replayHistory(history, journal, now);
  return history;
}

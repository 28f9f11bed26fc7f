/** Seeded random runs that reach the rare rules: every fault of Chaos, short logs, membership changes and transfers. */
import { below, chance, createPrng, pick } from '../../../src/base/index.ts';
import type { ApiRequest } from '../../../src/engine/server/index.ts';
import {
  CHAOS_KINDS,
  createHistory,
  drawChaos,
  type Fault,
  type History,
  isAtRowBudget,
  type ListedSwitch,
  MILLISECOND,
  ordinalsUpTo,
  replayHistory,
  SECOND,
  type TimedFault,
} from '../../../src/sim/index.ts';
import { act, ask, type Cluster, createCluster, get, leaderOf, pass, put } from '../../sim/support.ts';

const DURATION = 12 * SECOND;
/** With an unsafe switch, two members may exchange messages without end. */
const MAX_ROWS = 30_000;

export function rulesRun(seed: number, unsafe: readonly ListedSwitch[] = []): History {
  const prng = createPrng(seed, 'rules');
  const members = ordinalsUpTo(seed % 25 === 0 ? 1 : pick(prng, [3, 3, 4, 5]));
  const isLagging = seed % 4 === 1 || seed % 4 === 2;
  const cluster = createCluster(members.length, {
    seed,
    scenario: {
      boot: pick(prng, ['etcd', 'lean'] as const),
      storageWrites: pick(prng, ['sync', 'sync', 'async'] as const),
      preVote: chance(prng, 1, 2) && seed % 4 !== 2,
      checkQuorum: chance(prng, 1, 2),
      oneEntry: chance(prng, 1, 3),
      diskSync: pick(prng, [2, 2, 30]) * MILLISECOND,
      snapshotCount: isLagging ? 2 : pick(prng, [8, 10_000]),
      catchUpEntries: below(prng, 3),
      ...(unsafe.length > 0 && { unsafe }),
    },
  });
  const chaos = { members, clients: [1], start: (isLagging ? 6 : 2) * SECOND, end: DURATION - SECOND };
  const faults = [
    ...(isLagging ? snapshotFaults(members, seed % 4 === 2) : []),
    ...drawChaos({ ...chaos, seed, kinds: CHAOS_KINDS }).actions,
    ...drawChaos({ ...chaos, seed: seed + 1_000_000, kinds: ['election', 'hold', 'reorder', 'duplicate', 'partition'] }).actions,
  ].sort((a, b) => a.at - b.at);
  cluster.run.kernel.maxRows = MAX_ROWS;
  while (cluster.run.kernel.now < DURATION && !isAtRowBudget(cluster.run.kernel)) {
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

/** Member 1 needs a snapshot, which arrives twice, or after the member has moved on to a later term. */
function snapshotFaults(members: readonly number[], isLate: boolean): TimedFault[] {
  const links = members.slice(1).map((from) => [from, 1] as const);
  const actions: [number, Fault][] = [
    [0.5, { type: 'crash', member: 1 }],
    [4, isLate ? { type: 'hold', links, message: 'MsgSnap' } : { type: 'duplicate', links, percent: 100 }],
    [4, { type: 'restart', member: 1 }],
    [5, { type: 'electionTimeout', members: [1] }],
    [5.5, isLate ? { type: 'release', links, message: 'MsgSnap' } : { type: 'duplicate', links, percent: 0 }],
  ];
  return actions.map(([seconds, action]) => ({ at: seconds * SECOND, action }));
}

export function historyOf({ run }: Cluster): History {
  const { scenario, journal, now } = run.kernel;
  const history = createHistory(scenario);
  replayHistory(history, journal, now);
  return history;
}

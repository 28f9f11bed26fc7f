/** Seeded random runs with faults, snapshots, membership changes, transactions, watches and leases, for the causal oracles. */
import { below, chance, createPrng, type Prng, pick, toId64 } from '../../../src/base/index.ts';
import type { ApiRequest } from '../../../src/engine/server/index.ts';
import { createHistory, type History, MILLISECOND, type Row, replayHistory, SECOND, type SimTime } from '../../../src/sim/index.ts';
import { act, ask, type Cluster, createCluster, get, healAll, isolate, leaderOf, pass, put, watch } from '../support.ts';

export interface RandomRun {
  readonly history: History;
  /** All trace rows, from a separate simulation without a tracer. */
  readonly rows: readonly Row[];
  /** Calls are numbered from 1 to this. */
  readonly calls: number;
}

export function randomRun(seed: number, duration: SimTime = 24 * SECOND): RandomRun {
  const prng = createPrng(seed, 'causal run');
  const cluster = createCluster(seed % 10 === 0 ? 1 : seed % 2 === 0 ? 5 : 3, {
    seed,
    scenario: {
      boot: pick(prng, ['etcd', 'lean'] as const),
      storageWrites: seed % 3 === 0 ? 'async' : 'sync',
      preVote: chance(prng, 3, 4),
      checkQuorum: chance(prng, 3, 4),
      diskSync: pick(prng, [2, 2, 40]) * MILLISECOND,
      snapshotCount: 4 + below(prng, 20),
      catchUpEntries: below(prng, 4),
    },
  });
  pass(cluster, 2 * SECOND);
  while (cluster.run.kernel.now < duration) {
    if (chance(prng, 1, 6)) injectFault(cluster, prng);
    else sendRequest(cluster, prng);
    pass(cluster, chance(prng, 1, 3) ? below(prng, 20 * MILLISECOND) : below(prng, 400 * MILLISECOND));
  }
  const { scenario, journal, now } = cluster.run.kernel;
  const history = createHistory(scenario);
  replayHistory(history, journal, now);
  return { history, rows: cluster.rows, calls: cluster.calls };
}

function injectFault(cluster: Cluster, prng: Prng): void {
  const ordinals = cluster.run.kernel.members.map(({ ordinal }) => ordinal);
  const member = (chance(prng, 1, 2) && leaderOf(cluster)) || pick(prng, ordinals);
  const draw = below(prng, 10);
  if (draw === 0) act(cluster, { type: 'crash', member });
  else if (draw === 1) act(cluster, { type: 'pause', member });
  else if (draw === 2) act(cluster, { type: 'electionTimeout', members: [...new Set([member, pick(prng, ordinals)])] });
  else if (draw < 6) isolate(cluster, [member], `isolate:${member}`);
  else {
    healAll(cluster);
    for (let slot = 1; slot <= 6; slot++) for (const type of ['restart', 'resume'] as const) act(cluster, { type, member: slot });
  }
}

function sendRequest(cluster: Cluster, prng: Prng): void {
  const { members, membership } = cluster.run.kernel;
  const running = members.filter(({ incarnation }) => incarnation > 0).map(({ ordinal }) => ordinal);
  const endpoints = chance(prng, 1, 2)
    ? [leaderOf(cluster) || 1]
    : [...new Set([pick(prng, running), pick(prng, members).ordinal])];
  const key = `k${below(prng, 3)}`;
  const write = put(key, `v${cluster.calls}`);
  const lease = toId64(BigInt(1 + below(prng, 2)));
  const { id } = pick(prng, membership.members);
  const peerUrls = [`http://n${1 + below(prng, 6)}:2380`];
  const compare = [{ key, rangeEnd: '', result: 'greater', target: 'version', version: below(prng, 6) }] as const;
  const operation = chance(prng, 2, 3) ? write : get(key);
  const success = operation.type === 'put' || operation.type === 'range' ? [operation] : [];
  const membershipRequests: ApiRequest[] = [
    { type: 'memberAdd', peerUrls, isLearner: chance(prng, 1, 2) },
    { type: 'memberPromote', id },
    { type: 'memberReplace', id, peerUrls },
    { type: 'moveLeader', targetId: id },
    membership.members.length > 2 ? { type: 'memberRemove', id } : write,
  ];
  const request = pick<ApiRequest>(prng, [
    ...[write, write, write, write, get(key), get(key, { serializable: true })],
    { type: 'txn', compare, success, failure: [] },
    { type: 'leaseGrant', id: lease, ttl: 2 },
    { type: 'leaseKeepAlive', id: lease },
    write.type === 'put' ? { ...write, lease } : write,
    chance(prng, 1, 3) ? watch(key, below(prng, 2)) : write,
    pick(prng, membershipRequests),
    pick(prng, membershipRequests),
  ]);
  const timeout = request.type === 'watch' || chance(prng, 1, 4) ? undefined : 5 * SECOND;
  const call = ask(cluster, request, endpoints, { client: 1 + below(prng, 3), timeout });
  if (chance(prng, 1, 30)) act(cluster, { type: 'cancel', call });
}

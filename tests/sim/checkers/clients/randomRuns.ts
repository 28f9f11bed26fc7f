/** Seeded runs with every kind of request that the client checkers model, under random faults. */
import { below, between, chance, createPrng, type Id64, type Prng, pick, ZERO_ID } from '../../../../src/base/index.ts';
import type { ApiRequest, Compare, RangeRequest, TxnOperation, TxnRequest } from '../../../../src/engine/server/index.ts';
import {
  type Action,
  actInline,
  advanceInline,
  CHAOS_KINDS,
  checkReleased,
  createInlineRun,
  createMonitor,
  drawChaos,
  freshScenario,
  MILLISECOND,
  type Monitor,
  type Scenario,
  SECOND,
} from '../../../../src/sim/index.ts';

const KEYS = ['a', 'b', 'b/1', 'b/2', 'c', 'd\xff'];
const LEASES = ['0000000000000001', '0000000000000002', 'f000000000000003'] as Id64[];
const CLIENTS = [1, 2, 3, 4];

interface Draw {
  readonly prng: Prng;
  /** About the store's revision. */
  readonly revision: number;
  readonly watches: number[];
}

export interface RandomRunOptions {
  readonly seconds?: number;
  readonly scenario?: Partial<Scenario>;
  /** Also wipes members and forces new clusters. */
  readonly losesData?: boolean;
}

export function playRandomRun(seed: number, { seconds = 12, scenario, losesData = false }: RandomRunOptions = {}): Monitor {
  const prng = createPrng(seed, 'requests');
  const count = scenario?.members ?? pick(prng, [1, 3, 3, 5]);
  const members = Array.from({ length: count }, (_, i) => i + 1);
  const end = (2 + seconds) * SECOND;
  const kinds = CHAOS_KINDS.filter((kind) => (count > 1 || kind === 'crash' || kind === 'clock') && chance(prng, 1, 2));
  const { actions } = drawChaos({ seed, members, clients: CLIENTS, kinds, start: 2 * SECOND, end: end - 2 * SECOND });
  const run = createInlineRun(
    {
      ...freshScenario(count, seed),
      boot: pick(prng, ['lean', 'etcd']),
      storageWrites: pick(prng, ['sync', 'sync', 'async']),
      checkQuorum: chance(prng, 3, 4),
      snapshotCount: pick(prng, [10, 10_000]),
      catchUpEntries: 5,
      ...scenario,
    },
    { journal: [] },
  );
  const monitor = createMonitor(run);
  const faults = [...actions];
  const watches: number[] = [];
  for (let call = 1; run.kernel.now < end; call++) {
    checkReleased(monitor, advanceInline(run, run.kernel.now + 1 + below(prng, 60 * MILLISECOND)));
    while ((faults[0]?.at ?? end + SECOND) <= run.kernel.now) actInline(run, faults.shift()?.action as Action);
    if (losesData && chance(prng, 1, 80)) for (const action of drawDataLoss(prng, members)) actInline(run, action);
    const revision = Math.max(1, ...[...run.hosts.values()].map(({ member }) => member.kv.revision));
    const request = drawRequest({ prng, revision, watches });
    const isWatch = request.type === 'watch';
    if (isWatch) watches.push(call);
    const first = below(prng, count);
    const endpoints = [...members.slice(first), ...members.slice(0, first)];
    const timeout = isWatch ? undefined : pick(prng, [15 * MILLISECOND, 2 * SECOND, 9 * SECOND]);
    // A progress request belongs to the connection of its watch.
    const client = 1 + ((request.type === 'watchProgress' ? (request.watches[0] ?? 0) : call) % CLIENTS.length);
    actInline(run, { type: 'call', client, call, endpoints, request, timeout, requireLeader: false, text: '' });
  }
  return monitor;
}

function drawDataLoss(prng: Prng, members: readonly number[]): Action[] {
  const member = pick(prng, members);
  const start = pick(prng, ['restart', 'startExisting', 'startExisting', 'forceNewCluster'] as const);
  const wipe: Action[] = start === 'forceNewCluster' ? [] : [{ type: 'wipe', member }];
  return [{ type: 'crash', member }, ...wipe, { type: start, member }];
}

function drawRequest(draw: Draw): ApiRequest {
  const { prng, revision, watches } = draw;
  const roll = below(prng, 100);
  if (roll < 25) return drawPut(prng);
  if (roll < 48) return drawRange(draw, true);
  if (roll < 53) return { type: 'deleteRange', ...drawKeys(prng), prevKv: chance(prng, 1, 2) };
  if (roll < 70) return drawTxn(draw, 0);
  if (roll < 74) return drawLockAttempt(draw);
  if (roll < 81) return { type: 'leaseGrant', id: pick(prng, [...LEASES, ZERO_ID]), ttl: between(prng, 1, 3) };
  if (roll < 84) return { type: 'leaseKeepAlive', id: pick(prng, LEASES) };
  if (roll < 85) return { type: 'leaseRevoke', id: pick(prng, LEASES) };
  if (roll < 88) return { type: 'compaction', revision: revision + 1 - below(prng, 12), physical: chance(prng, 1, 2) };
  if (roll < 95 && watches.length > 0) return { type: 'watchProgress', watches: [pick(prng, watches)] };
  const flag = () => chance(prng, 1, 4);
  const startRevision = chance(prng, 1, 2) ? 0 : Math.max(1, revision + 3 - below(prng, 15));
  return {
    type: 'watch',
    ...drawKeys(prng),
    startRevision,
    prevKv: !flag(),
    progressNotify: false,
    noPut: flag(),
    noDelete: flag(),
  };
}

function drawKeys(prng: Prng): { readonly key: string; readonly rangeEnd: string } {
  return { key: pick(prng, KEYS), rangeEnd: pick(prng, ['', '', '\0', 'b0', 'c']) };
}

function drawPut(prng: Prng, key = pick(prng, KEYS)): Extract<TxnOperation, { type: 'put' }> {
  const ignoreValue = chance(prng, 1, 12);
  const ignoreLease = chance(prng, 1, 12);
  const lease = !ignoreLease && chance(prng, 1, 3) ? pick(prng, LEASES) : ZERO_ID;
  const value = ignoreValue ? '' : `${below(prng, 4)}`;
  return { type: 'put', key, value, lease, prevKv: chance(prng, 1, 2), ignoreValue, ignoreLease };
}

/** @param mayFail false in a write, where a failing range makes etcd's members diverge */
function drawRange({ prng, revision }: Draw, mayFail: boolean): RangeRequest {
  const sometimes = (value: number) => (chance(prng, 1, 6) ? value : 0);
  const recent = () => sometimes(Math.max(1, revision + 1 - below(prng, 12)));
  return {
    type: 'range',
    ...drawKeys(prng),
    limit: sometimes(between(prng, 1, 3)),
    revision: mayFail ? recent() : 0,
    sortOrder: pick(prng, ['none', 'none', 'ascend', 'descend']),
    sortTarget: pick(prng, ['key', 'key', 'version', 'create', 'mod', 'value']),
    serializable: chance(prng, 1, 4),
    keysOnly: chance(prng, 1, 6),
    countOnly: chance(prng, 1, 8),
    minModRevision: recent(),
    maxModRevision: recent(),
    minCreateRevision: recent(),
    maxCreateRevision: recent(),
  };
}

function drawTxn(draw: Draw, depth: number): TxnRequest {
  const { prng } = draw;
  const drawOperation = (): TxnOperation => {
    const roll = below(prng, depth < 2 ? 10 : 8);
    if (roll < 3) return drawPut(prng);
    if (roll < 6) return drawRange(draw, depth > 0 && chance(prng, 1, 2));
    return roll < 8 ? { type: 'deleteRange', ...drawKeys(prng), prevKv: true } : drawTxn(draw, depth + 1);
  };
  const some = <T>(make: () => T) => Array.from({ length: below(prng, 3) }, make);
  return { type: 'txn', compare: some(() => drawCompare(draw)), success: some(drawOperation), failure: some(drawOperation) };
}

function drawCompare({ prng, revision }: Draw): Compare {
  const common = { ...drawKeys(prng), result: pick(prng, ['equal', 'notEqual', 'less', 'greater'] as const) };
  const recent = Math.max(0, revision - below(prng, 10));
  return pick<Compare>(prng, [
    { ...common, target: 'version', version: below(prng, 3) },
    { ...common, target: 'create', createRevision: recent },
    { ...common, target: 'mod', modRevision: recent },
    { ...common, target: 'value', value: `${below(prng, 4)}` },
    { ...common, target: 'lease', lease: pick(prng, [...LEASES, ZERO_ID]) },
  ]);
}

/** The transaction of etcd's lock recipe: creates a key under a lease, and reads the oldest key of the prefix. */
function drawLockAttempt(draw: Draw): TxnRequest {
  const lease = pick(draw.prng, LEASES);
  const key = `b/${lease}`;
  const owner: RangeRequest = { ...drawRange(draw, false), key: 'b/', rangeEnd: 'b0', sortTarget: 'create', limit: 1 };
  return {
    type: 'txn',
    compare: [{ key, rangeEnd: '', result: 'equal', target: 'create', createRevision: 0 }],
    success: [{ type: 'put', key, value: '', lease, prevKv: false, ignoreValue: false, ignoreLease: false }, owner],
    failure: [owner],
  };
}

/** Generates a random run in advance from its seed: a scenario, and a journal with all faults and calls. */
import { below, chance, createPrng, type Prng, pick } from '../../base/index.ts';
import { DEFAULT_RANGE_OPTIONS } from '../../engine/kv/index.ts';
import type { UnaryRequest } from '../../engine/server/index.ts';
import {
  type Action,
  CHAOS_KINDS,
  type ChaosKind,
  drawChaos,
  freshScenario,
  type JournalEntry,
  linksAmong,
  MILLISECOND,
  needsPaperCluster,
  ordinalsUpTo,
  PRESET_FIELDS,
  plainPut,
  type Scenario,
  SECOND,
  type SimTime,
  shuffled,
  type UnsafeSwitch,
  withSwitches,
} from '../../sim/index.ts';

/** `uneven` is part of the scenario; the others are actions. */
export const FAULT_KINDS = [...CHAOS_KINDS, 'uneven'] as const;
export type FaultKind = (typeof FAULT_KINDS)[number];

export interface PlanOptions {
  readonly seed: number;
  readonly members: number;
  /** Duration of the workload and faults, µs; the run then continues until the cluster is idle. */
  readonly duration: SimTime;
  readonly faults: ReadonlySet<FaultKind>;
  readonly clients: number;
  /** Total calls per second. */
  readonly rate: number;
  /** Disk write mode; omitted: sync, as in etcd. */
  readonly storage?: Scenario['storageWrites'];
  /** Storage quota per member; omitted: etcd's default. */
  readonly quotaBytes?: number | undefined;
  /** Entries between snapshots, half of which are retained; omitted: etcd's defaults. */
  readonly snapshotCount?: number | undefined;
  /** Omitted: none. */
  readonly unsafe?: readonly UnsafeSwitch[];
}

export interface Plan {
  readonly scenario: Scenario;
  readonly journal: readonly JournalEntry[];
  /** When everything has been healed. */
  readonly healedAt: SimTime;
  /** The first unused call number. */
  readonly nextCall: number;
  /** The kind of each fault. */
  readonly faults: readonly ChaosKind[];
}

/** Faults and calls start once a leader could have been elected. */
const START_TIME = 2 * SECOND;
const KEYS = 6;
const CALL_TIMEOUT = 5 * SECOND;

/** Faults and each client have their own random stream, so that adding a client does not change the faults. */
export function planRun(options: PlanOptions): Plan {
  const { seed, members, duration, snapshotCount } = options;
  const end = START_TIME + duration;
  const scenario = {
    ...withSwitches(freshScenario(members, seed), options.unsafe ?? []),
    ...(needsPaperCluster(options.unsafe ?? []) && PRESET_FIELDS.paper),
    storageWrites: options.storage ?? 'sync',
    ...(options.quotaBytes === undefined ? {} : { quotaBytes: options.quotaBytes }),
    ...(snapshotCount === undefined ? {} : { snapshotCount, catchUpEntries: Math.floor(snapshotCount / 2) }),
    ...(options.faults.has('uneven') ? { uneven: drawUneven(seed, members) } : {}),
  };
  const kinds = CHAOS_KINDS.filter((kind) => options.faults.has(kind));
  const chaos = drawChaos({
    seed,
    members: ordinalsUpTo(members),
    clients: ordinalsUpTo(options.clients),
    kinds,
    start: START_TIME,
    end,
  });
  const actions: { readonly at: SimTime; readonly action: Action }[] = [
    ...chaos.actions,
    ...drawCalls(options, end),
    ...restoreAll(members, end),
  ];
  // A stable sort: simultaneous actions keep the order above.
  actions.sort((a, b) => a.at - b.at);
  const journal = actions.map(({ at, action }, order) => ({ at, order, action }));
  const nextCall = 1 + journal.reduce((last, { action }) => (action.type === 'call' ? Math.max(last, action.call) : last), 0);
  return { scenario, journal, healedAt: end, nextCall, faults: chaos.kinds };
}

/**
 * The options that a seed chooses under `--faults chaos`. A mix that omits some faults reaches states that all of them together
 * rarely do.
 */
export function drawMix(seed: number): Required<Pick<PlanOptions, 'members' | 'faults' | 'storage' | 'snapshotCount'>> {
  const prng = createPrng(seed, 'mix');
  return {
    members: 3 + below(prng, 5),
    storage: chance(prng, 1, 4) ? 'async' : 'sync',
    snapshotCount: pick(prng, [undefined, 10, 40]),
    faults: new Set(shuffled(prng, FAULT_KINDS).slice(0, 2 + below(prng, FAULT_KINDS.length - 1))),
  };
}

/** A random latency for each link, from 3 to about 120 ms. */
function drawUneven(seed: number, members: number): Record<string, SimTime> {
  const prng = createPrng(seed, 'uneven');
  const uneven: Record<string, SimTime> = {};
  for (let from = 1; from <= members; from++) {
    for (let to = 1; to <= members; to++) {
      if (from !== to) uneven[`${from}>${to}`] = pick(prng, [3, 10, 25, 60, 120]) * MILLISECOND + below(prng, MILLISECOND);
    }
  }
  return uneven;
}

/** The action that heals every link. */
export function healAll(members: number): Action {
  return { type: 'heal', cause: 'all', links: linksAmong(ordinalsUpTo(members)) };
}

/** Actions that heal all links, and resume and restart all members. */
export function restoreAll(members: number, at: SimTime): { at: SimTime; action: Action }[] {
  return [
    { at, action: healAll(members) },
    ...ordinalsUpTo(members).flatMap((member) => [
      { at, action: { type: 'resume', member } as const },
      { at, action: { type: 'restart', member } as const },
    ]),
  ];
}

function drawCalls({ seed, members, clients, rate }: PlanOptions, end: SimTime): { at: SimTime; action: Action }[] {
  const actions: { at: SimTime; action: Action }[] = [];
  if (rate === 0) return actions;
  const gap = Math.max(1, Math.round((SECOND * clients) / rate));
  let call = 0;
  for (let client = 1; client <= clients; client++) {
    const prng = createPrng(seed, `work ${client}`);
    for (let at = START_TIME + below(prng, 2 * gap); at < end; at += 1 + below(prng, 2 * gap)) {
      call++;
      actions.push({
        at,
        action: {
          type: 'call',
          client,
          call,
          endpoints: shuffled(prng, ordinalsUpTo(members)).slice(0, chance(prng, 2, 3) ? 1 : members),
          request: drawRequest(prng, call),
          timeout: CALL_TIMEOUT,
          requireLeader: false,
          text: '',
        },
      });
    }
  }
  return actions;
}

/** Every value is unique, so that a read identifies the write it saw. */
export function drawRequest(prng: Prng, call: number): UnaryRequest {
  const key = `k${below(prng, KEYS)}`;
  const roll = below(prng, 20);
  if (roll < 12) {
    return plainPut(key, `v${call}`);
  }
  if (roll < 13) return { type: 'deleteRange', key, rangeEnd: '', prevKv: false };
  return readOf(key, 0, roll === 19);
}

/** A read of one key. @param revision 0 = the current one */
export function readOf(key: string, revision: number, serializable: boolean): UnaryRequest {
  // V8 is much slower to add properties after a leading spread.
  return { type: 'range', key, rangeEnd: '', serializable, ...DEFAULT_RANGE_OPTIONS, revision };
}

/** Generates a random run in advance from its seed: a scenario, and a journal with all faults and calls. */
import { below, between, chance, createPrng, type Prng, pick, ZERO_ID } from '../../base/index.ts';
import { DEFAULT_RANGE_OPTIONS } from '../../engine/kv/index.ts';
import type { UnaryRequest } from '../../engine/server/index.ts';
import {
  type Action,
  type CutCause,
  freshScenario,
  type JournalEntry,
  MILLISECOND,
  type Scenario,
  SECOND,
  type SimTime,
} from '../../sim/index.ts';

export const FAULT_KINDS = ['crash', 'cut', 'partition', 'uneven', 'pause'] as const;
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
}

export interface Plan {
  readonly scenario: Scenario;
  readonly journal: readonly JournalEntry[];
  /** When everything has been healed. */
  readonly healedAt: SimTime;
  /** The first unused call number. */
  readonly nextCall: number;
}

/** Faults and calls start once a leader could have been elected. */
const BEGIN = 2 * SECOND;
const KEYS = 6;
/** Mean time between two faults. */
const FAULT_GAP = 1_000 * MILLISECOND;
const CALL_TIMEOUT = 5 * SECOND;

/** Faults and each client have their own random stream, so that adding a client does not change the faults. */
export function planRun(options: PlanOptions): Plan {
  const { seed, members, duration } = options;
  const end = BEGIN + duration;
  const scenario = {
    ...freshScenario(members, seed),
    storageWrites: options.storage ?? 'sync',
    ...(options.quotaBytes === undefined ? {} : { quotaBytes: options.quotaBytes }),
    ...(options.faults.has('uneven') ? { uneven: drawUneven(seed, members) } : {}),
  };
  const actions: { readonly at: SimTime; readonly action: Action }[] = [
    ...drawFaults(options, end),
    ...drawCalls(options, end),
    ...restoreAll(members, end),
  ];
  // A stable sort: simultaneous actions keep the order above.
  actions.sort((a, b) => a.at - b.at);
  const journal = actions.map(({ at, action }, order) => ({ at, order, action }));
  const nextCall = 1 + journal.reduce((last, { action }) => (action.type === 'call' ? Math.max(last, action.call) : last), 0);
  return { scenario, journal, healedAt: end, nextCall };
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

function drawFaults({ seed, members, faults }: PlanOptions, end: SimTime): { at: SimTime; action: Action }[] {
  const prng = createPrng(seed, 'faults');
  const kinds = FAULT_KINDS.filter((kind) => kind !== 'uneven' && faults.has(kind));
  const actions: { at: SimTime; action: Action }[] = [];
  if (kinds.length === 0) return actions;
  let walls = 0;
  for (let at = BEGIN + below(prng, FAULT_GAP); at < end; at += 1 + below(prng, 2 * FAULT_GAP)) {
    const until = Math.min(end, at + between(prng, 50 * MILLISECOND, 3_500 * MILLISECOND));
    const kind = pick(prng, kinds);
    if (kind === 'crash') {
      for (const member of drawMembers(prng, members)) {
        actions.push({ at, action: { type: 'crash', member } }, { at: until, action: { type: 'restart', member } });
      }
    } else if (kind === 'pause') {
      for (const member of drawMembers(prng, members)) {
        actions.push({ at, action: { type: 'pause', member } }, { at: until, action: { type: 'resume', member } });
      }
    } else {
      const links = kind === 'cut' ? drawLinks(prng, members) : drawPartition(prng, members);
      const cause: CutCause = `wall:${++walls}`;
      actions.push({ at, action: { type: 'cut', cause, links } }, { at: until, action: { type: 'heal', cause, links } });
    }
  }
  return actions;
}

/** Usually one member; otherwise any number up to all. */
function drawMembers(prng: Prng, members: number): number[] {
  const count = chance(prng, 3, 4) ? 1 : 1 + below(prng, members);
  return shuffled(prng, ordinalsUpTo(members)).slice(0, count);
}

/** One direction of a link, or both, of up to three pairs. */
export function drawLinks(prng: Prng, members: number): (readonly [number, number])[] {
  const links = new Map<string, readonly [number, number]>();
  for (let i = below(prng, 3); i >= 0 && members > 1; i--) {
    const [a = 1, b = 2] = shuffled(prng, ordinalsUpTo(members));
    links.set(`${a} ${b}`, [a, b]);
    if (chance(prng, 1, 2)) links.set(`${b} ${a}`, [b, a]);
  }
  return [...links.values()];
}

/** The links between two random groups. */
export function drawPartition(prng: Prng, members: number): (readonly [number, number])[] {
  const order = shuffled(prng, ordinalsUpTo(members));
  const size = members < 2 ? 0 : between(prng, 1, members - 1);
  const island = new Set(order.slice(0, size));
  return ordinalsUpTo(members).flatMap((from) =>
    ordinalsUpTo(members).flatMap((to) => (island.has(from) === island.has(to) ? [] : [[from, to] as const])),
  );
}

/** The action that heals every link. */
export function healAll(members: number): Action {
  const links = ordinalsUpTo(members).flatMap((from) =>
    ordinalsUpTo(members).flatMap((to) => (from === to ? [] : [[from, to] as const])),
  );
  return { type: 'heal', cause: 'all', links };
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
    for (let at = BEGIN + below(prng, 2 * gap); at < end; at += 1 + below(prng, 2 * gap)) {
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
  const dice = below(prng, 20);
  if (dice < 12) {
    return { type: 'put', key, value: `v${call}`, lease: ZERO_ID, prevKv: false, ignoreValue: false, ignoreLease: false };
  }
  if (dice < 13) return { type: 'deleteRange', key, rangeEnd: '', prevKv: false };
  return readOf(key, 0, dice === 19);
}

/** A read of one key. @param revision 0 = the current one */
export function readOf(key: string, revision: number, serializable: boolean): UnaryRequest {
  // V8 is much slower to add properties after a leading spread.
  return { type: 'range', key, rangeEnd: '', serializable, ...DEFAULT_RANGE_OPTIONS, revision };
}

/** 1 … members */
export function ordinalsUpTo(members: number): number[] {
  return Array.from({ length: members }, (_, i) => i + 1);
}

function shuffled<T>(prng: Prng, items: readonly T[]): T[] {
  const order = items.slice();
  for (let i = order.length - 1; i > 0; i--) {
    const j = below(prng, i + 1);
    const item = order[i] as T; // both are positions of the list
    order[i] = order[j] as T;
    order[j] = item;
  }
  return order;
}

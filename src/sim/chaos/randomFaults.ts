/**
 * Draws random faults and their repairs from a seed, for `sim --faults` and for Chaos on the page. It has every fault that etcd is
 * meant to survive, so neither `wipe` nor `--force-new-cluster`.
 */
import { below, between, chance, createPrng, type Prng, pick } from '../../base/index.ts';
import type { CutCause, Fault } from '../run/action.ts';
import { hasLink, type LinkMessageType, type Links, RAFT_MESSAGE_TYPES } from '../run/messageFaults.ts';
import { MILLISECOND, SECOND, type SimTime } from '../run/scenario.ts';
import { drawLinks, drawMembers, drawPartition, drawScope } from './targets.ts';

/** Add new kinds at the end: the faults of a seed depend on the order of the chosen ones. */
export const CHAOS_KINDS = [
  'crash',
  'cut',
  'partition',
  'pause',
  'slow',
  'drop',
  'hold',
  'loss',
  'duplicate',
  'reorder',
  'disk',
  'clock',
  'shutdown',
  'election',
  'client',
] as const;
export type ChaosKind = (typeof CHAOS_KINDS)[number];

export interface ChaosOptions {
  readonly seed: number;
  /** Ordinals; at least one of each. */
  readonly members: readonly number[];
  readonly clients: readonly number[];
  readonly kinds: readonly ChaosKind[];
  readonly start: SimTime;
  /** Every fault is repaired by this time. */
  readonly end: SimTime;
}

export interface TimedFault {
  readonly at: SimTime;
  readonly action: Fault;
}

export interface Chaos {
  /** Faults and repairs, in time order. */
  readonly actions: readonly TimedFault[];
  /** The kind of each fault. */
  readonly kinds: readonly ChaosKind[];
}

/** Mean time between two faults. */
const FAULT_GAP = SECOND;
/** Above the partitions that a user draws. */
const FIRST_WALL = 1_000;

export function drawChaos({ seed, members, clients, kinds, start, end }: ChaosOptions): Chaos {
  const prng = createPrng(seed, 'faults');
  const enabled = CHAOS_KINDS.filter((kind) => kinds.includes(kind));
  const actions: TimedFault[] = [];
  const drawn: ChaosKind[] = [];
  if (enabled.length === 0) return { actions, kinds: drawn };
  for (let at = start + below(prng, FAULT_GAP); at < end; at += 1 + below(prng, 2 * FAULT_GAP)) {
    const until = Math.min(end, at + between(prng, 50 * MILLISECOND, 3_500 * MILLISECOND));
    const kind = pick(prng, enabled);
    const wall: CutCause = `wall:${FIRST_WALL + drawn.length}`;
    const span = (fault: Fault, repair: Fault) => [
      { at, action: fault },
      { at: until, action: repair },
    ];
    actions.push(...DRAW[kind]({ prng, members, clients, at, until, wall, earlier: actions, span }));
    drawn.push(kind);
  }
  return { actions: actions.toSorted((a, b) => a.at - b.at), kinds: drawn };
}

interface Draw {
  readonly prng: Prng;
  readonly members: readonly number[];
  readonly clients: readonly number[];
  readonly at: SimTime;
  readonly until: SimTime;
  /** A cause that no other cut has. */
  readonly wall: CutCause;
  readonly earlier: readonly TimedFault[];
  /** The fault at `at`, and its repair at `until`. */
  span(fault: Fault, repair: Fault): TimedFault[];
}

const DRAW: Readonly<Record<ChaosKind, (draw: Draw) => TimedFault[]>> = {
  crash: ({ prng, members, span }) =>
    drawMembers(prng, members).flatMap((member) => span({ type: 'crash', member }, { type: 'restart', member })),
  cut({ prng, members, at, wall, earlier, span }) {
    const links = drawLinks(prng, members);
    // Overlapping cuts need different causes, or the first repair would end both.
    const isCut = ({ at: time, action }: TimedFault) =>
      time >= at && action.type === 'heal' && action.cause === 'hand' && links.some((link) => hasLink(action.links, ...link));
    return span(...cutAndHeal(earlier.some(isCut) ? wall : 'hand', links));
  },
  partition: ({ prng, members, wall, span }) => span(...cutAndHeal(wall, drawPartition(prng, members))),
  pause: ({ prng, members, span }) =>
    drawMembers(prng, members).flatMap((member) => span({ type: 'pause', member }, { type: 'resume', member })),
  slow({ prng, members, span }) {
    const links = drawScope(prng, members);
    return span({ type: 'slow', links, latency: pick(prng, [200, 400, 800]) * MILLISECOND }, { type: 'slow', links });
  },
  drop({ prng, members, span }) {
    const rule = { links: drawScope(prng, members), message: drawMessageType(prng) };
    return span(chance(prng, 1, 3) ? { type: 'dropNext', ...rule } : { type: 'drop', ...rule }, { type: 'release', ...rule });
  },
  hold({ prng, members, span }) {
    const rule = { links: drawScope(prng, members), message: drawMessageType(prng) };
    return span({ type: 'hold', ...rule }, { type: 'release', ...rule });
  },
  loss: (draw) => drawPercentage('loss', draw),
  duplicate: (draw) => drawPercentage('duplicate', draw),
  reorder({ prng, members, span }) {
    const rule = { type: 'reorder', links: drawScope(prng, members) } as const;
    return span({ ...rule, delay: pick(prng, [20, 50, 200, 1_000]) * MILLISECOND }, { ...rule, delay: 0 });
  },
  disk: ({ prng, members, span }) =>
    drawMembers(prng, members).flatMap((member) => {
      const syncTime = chance(prng, 1, 2) ? 'stall' : pick(prng, [50, 200, 1_200]) * MILLISECOND;
      return span({ type: 'disk', member, syncTime }, { type: 'disk', member });
    }),
  clock: ({ prng, members, span }) =>
    drawMembers(prng, members).flatMap((member) => {
      const change = chance(prng, 2, 3)
        ? { rate: pick(prng, [0.1, 0.5, 1.5, 3, 10]) }
        : { jump: pick(prng, [-3_600, -5, 5, 3_600]) * SECOND };
      return span({ type: 'clock', member, ...change }, { type: 'clock', member });
    }),
  // A process that has not exited by then is killed, as by systemd after its stop timeout.
  shutdown({ prng, members, at, until }) {
    const member = pick(prng, members);
    return [
      { at, action: { type: 'shutdown', member } },
      { at: until - 1, action: { type: 'crash', member } },
      { at: until, action: { type: 'restart', member } },
    ];
  },
  election: ({ prng, members, at }) => [{ at, action: { type: 'electionTimeout', members: drawMembers(prng, members) } }],
  client({ prng, clients, span }) {
    const client = pick(prng, clients);
    if (chance(prng, 1, 3)) return span({ type: 'pauseClient', client }, { type: 'resumeClient', client });
    return span({ type: 'isolateClient', client }, { type: 'rejoinClient', client });
  },
};

function cutAndHeal(cause: CutCause, links: Links): [Fault, Fault] {
  return [
    { type: 'cut', cause, links },
    { type: 'heal', cause, links },
  ];
}

function drawPercentage(type: 'loss' | 'duplicate', { prng, members, span }: Draw): TimedFault[] {
  const links = drawScope(prng, members);
  return span({ type, links, percent: pick(prng, [10, 30, 60]) }, { type, links, percent: 0 });
}

/** Mostly a type that a cluster sends all the time, so that the fault has an effect. */
function drawMessageType(prng: Prng): LinkMessageType {
  return pick<LinkMessageType>(
    prng,
    chance(prng, 1, 2) ? ['MsgApp', 'MsgAppResp', 'MsgHeartbeat', 'MsgHeartbeatResp'] : RAFT_MESSAGE_TYPES,
  );
}

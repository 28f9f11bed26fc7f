/** The simulated network: directed links between members, with latency, jitter and cuts. Each link has its own random stream. */
import { assert, between, clonePrng, createPrng, type Prng } from '../../base/index.ts';
import type { CutCause } from '../run/action.ts';
import { MAX_MEMBERS, type Scenario, type SimTime } from '../run/scenario.ts';
import { linkIndex, linkTable } from './linkTable.ts';

export interface Link {
  readonly from: number;
  readonly to: number;
  /** One way, without its jitter. */
  latency: SimTime;
  readonly prng: Prng;
  /** Keeps a link FIFO: jitter never lets a message arrive before an earlier one. */
  lastArrival: SimTime;
  /** Why it is cut, in chronological order; empty = not cut. */
  causes: readonly CutCause[];
}

export interface Network {
  readonly jitter: SimTime;
  /** A link table; links from a member to itself are unused. */
  readonly links: readonly Link[];
  /** Link table of the shortest minimum latencies via members only, µs. From a member to itself, the shortest round trip. */
  memberPaths: readonly SimTime[];
  /** The same, when paths may also lead through an active client. */
  clientPaths: readonly SimTime[];
}

/** Uncut links between all slots, including members that have yet to join. */
export function createNetwork(scenario: Scenario): Network {
  const links = linkTable<Link>((from, to) => ({
    from,
    to,
    latency: scenarioLatency(scenario, from, to),
    prng: createPrng(scenario.seed, `link ${from}>${to}`),
    lastArrival: 0,
    causes: [],
  }));
  return { jitter: scenario.jitter, links, ...pathsOver(scenario, links) };
}

/**
 * Sets a link's latency for later messages.
 *
 * @param latency undefined resets it to the scenario's
 */
export function setLatency(network: Network, scenario: Scenario, from: number, to: number, latency: SimTime | undefined): void {
  // No message may arrive in the microsecond in which it was sent.
  linkOf(network, from, to).latency = Math.max(latency ?? scenarioLatency(scenario, from, to), scenario.jitter + 1);
  Object.assign(network, pathsOver(scenario, network.links));
}

function scenarioLatency({ uneven, latency }: Scenario, from: number, to: number): SimTime {
  return uneven[`${from}>${to}`] ?? latency;
}

function pathsOver(scenario: Scenario, links: readonly Link[]): Pick<Network, 'memberPaths' | 'clientPaths'> {
  // An unknown peer or a lost snapshot is reported to the sender after twice the scenario's latency, however slow its links are.
  const failureNoticeDelay = 2 * (scenario.latency - scenario.jitter);
  return {
    memberPaths: shortestPaths(scenario, links, failureNoticeDelay),
    // A path through a client takes two client latencies.
    clientPaths: shortestPaths(scenario, links, Math.min(failureNoticeDelay, 2 * scenario.clientLatency)),
  };
}

/** The link from one member to another. */
export function linkOf(network: Network, from: number, to: number): Link {
  const link = network.links[linkIndex(from, to)];
  assert(link !== undefined && from !== to, 'a link joins two members', { from, to });
  return link;
}

/**
 * Link table of the minimum time before an event at one member can affect another, µs; for the same member, a round trip.
 *
 * @param mayReact the path may lead through an active client
 */
export function lookaheadTable(network: Network, mayReact: boolean): readonly SimTime[] {
  return mayReact ? network.clientPaths : network.memberPaths;
}

export function isLinkCut({ causes }: Link): boolean {
  return causes.length > 0;
}

/** The arrival time of a message sent at `sentAt`. Draws from the link's random stream. */
export function drawArrival(network: Network, link: Link, sentAt: SimTime): SimTime {
  const jitter = network.jitter === 0 ? 0 : between(link.prng, -network.jitter, network.jitter);
  link.lastArrival = Math.max(link.lastArrival, sentAt + link.latency + jitter);
  return link.lastArrival;
}

/**
 * The time at which a snapshot has fully arrived. As in etcd, it uses its own connection and does not delay later messages.
 *
 * @param bytes the snapshot's size
 */
export function drawSnapshotArrival(network: Network, link: Link, sentAt: SimTime, bytes: number, bandwidth: number): SimTime {
  const jitter = network.jitter === 0 ? 0 : between(link.prng, -network.jitter, network.jitter);
  return sentAt + link.latency + jitter + Math.ceil((bytes * 1_000_000) / bandwidth);
}

/** Adds a cause. Returns true if the link was not cut before. */
export function cutLink(link: Link, cause: CutCause): boolean {
  if (link.causes.includes(cause)) return false;
  link.causes = [...link.causes, cause];
  return link.causes.length === 1;
}

/** Removes one cause, or all. Returns true if that restores the link. */
export function healLink(link: Link, cause: CutCause | 'all'): boolean {
  if (link.causes.length === 0) return false;
  link.causes = cause === 'all' ? [] : link.causes.filter((other) => other !== cause);
  return link.causes.length === 0;
}

/** A copy that behaves exactly as the original would. */
export function cloneNetwork(network: Network): Network {
  return { ...network, links: network.links.map((link) => ({ ...link, prng: clonePrng(link.prng) })) };
}

/**
 * Floyd-Warshall.
 *
 * @param limit an upper bound on every path, including from a member to itself
 */
function shortestPaths(scenario: Scenario, links: readonly Link[], limit: SimTime): SimTime[] {
  const best = links.map((link) =>
    Math.min(limit, link.from === link.to ? Number.POSITIVE_INFINITY : link.latency - scenario.jitter),
  );
  const between = (from: number, to: number) => best[linkIndex(from, to)] as number; // the table covers all slots
  for (let via = 1; via <= MAX_MEMBERS; via++) {
    for (let from = 1; from <= MAX_MEMBERS; from++) {
      for (let to = 1; to <= MAX_MEMBERS; to++) {
        best[linkIndex(from, to)] = Math.min(between(from, to), between(from, via) + between(via, to));
      }
    }
  }
  return best;
}

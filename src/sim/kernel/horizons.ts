/**
 * Computes horizons for conservative parallel simulation. A node may run ahead to the minimum, over all nodes, of their next event
 * time plus the shortest latency from there.
 */

import { isActive } from '../environment/client/state.ts';
import { lookahead } from '../environment/network.ts';
import type { SimTime } from '../run/scenario.ts';
import { CLIENT_SOURCE, type Kernel, type KernelClient, type KernelMember } from './state.ts';

/** The horizon of each node, by source number. No other node can affect it earlier. */
export function planHorizons(kernel: Kernel, bound: SimTime): Map<number, SimTime> {
  const { clientLatency } = kernel.scenario;
  const mayReact = [...kernel.clients.values()].some(({ client }) => isActive(client));
  const horizons = new Map<number, SimTime>();
  const active = kernel.members
    .map((member) => ({ ordinal: member.ordinal, next: nextOfMember(member) }))
    .filter(({ next }) => next < Number.POSITIVE_INFINITY);
  const clientsNext = Math.min(...[...kernel.clients.values()].map(nextOfClient), Number.POSITIVE_INFINITY);
  for (const member of kernel.members) {
    let horizon = Math.min(bound, clientsNext + clientLatency);
    for (const { ordinal, next } of active) {
      horizon = Math.min(horizon, next + lookahead(kernel.network, ordinal, member.ordinal, mayReact));
    }
    horizons.set(member.ordinal, horizon);
  }
  const membersNext = Math.min(...active.map(({ next }) => next));
  // A request to a member that is down is refused after a round trip, without any member event.
  const clientHorizon = Math.min(bound, membersNext + clientLatency, clientsNext + 2 * clientLatency);
  for (const ordinal of kernel.clients.keys()) horizons.set(CLIENT_SOURCE + ordinal, clientHorizon);
  return horizons;
}

/** Time of the next member or client event, ignoring the journal; Infinity if there is none. */
export function nextEvent(kernel: Kernel): SimTime {
  let next = Number.POSITIVE_INFINITY;
  for (const member of kernel.members) next = Math.min(next, nextOfMember(member));
  for (const client of kernel.clients.values()) next = Math.min(next, nextOfClient(client));
  return next;
}

function nextOfMember(member: KernelMember): SimTime {
  if (member.isPaused) return Number.POSITIVE_INFINITY;
  return Math.min(member.inbox[0]?.time ?? Number.POSITIVE_INFINITY, member.nextLocal);
}

function nextOfClient({ inbox }: KernelClient): SimTime {
  return inbox[0]?.time ?? Number.POSITIVE_INFINITY;
}

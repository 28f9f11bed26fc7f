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
  let mayReact = false;
  let clientsNext = Number.POSITIVE_INFINITY;
  for (const client of kernel.clients.values()) {
    mayReact ||= isActive(client.client);
    clientsNext = Math.min(clientsNext, nextOfClient(client));
  }
  const horizons = new Map<number, SimTime>();
  let membersNext = Number.POSITIVE_INFINITY;
  for (const member of kernel.members) {
    let horizon = Math.min(bound, clientsNext + clientLatency);
    for (const other of kernel.members) {
      horizon = Math.min(horizon, nextOfMember(other) + lookahead(kernel.network, other.ordinal, member.ordinal, mayReact));
    }
    horizons.set(member.ordinal, horizon);
    membersNext = Math.min(membersNext, nextOfMember(member));
  }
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
  return inbox.heap[0]?.time ?? Number.POSITIVE_INFINITY;
}

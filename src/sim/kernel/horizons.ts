/**
 * Computes horizons for conservative parallel simulation. A node may run ahead to the minimum, over all nodes, of their next event
 * time plus the shortest latency from there.
 */

import { isActive } from '../environment/client/state.ts';
import { linkIndex } from '../environment/linkTable.ts';
import { lookaheadTable } from '../environment/network.ts';
import type { SimTime } from '../run/scenario.ts';
import { sortedInbox } from './inbox.ts';
import type { Kernel, KernelClient, KernelMember } from './state.ts';

/** No other node can affect a node before its horizon. */
export interface Horizons {
  /** By ordinal - 1. */
  readonly members: readonly SimTime[];
  readonly clients: SimTime;
}

export function planHorizons(kernel: Kernel, bound: SimTime): Horizons {
  const { clientLatency } = kernel.scenario;
  let mayReact = false;
  let clientsNext = Number.POSITIVE_INFINITY;
  for (const client of kernel.clients.values()) {
    mayReact ||= isActive(client.client);
    clientsNext = Math.min(clientsNext, nextOfClient(client));
  }
  const paths = lookaheadTable(kernel.network, mayReact);
  const members: SimTime[] = [];
  while (members.length < kernel.members.length) members.push(Math.min(bound, clientsNext + clientLatency));
  let membersNext = Number.POSITIVE_INFINITY;
  for (const member of kernel.members) {
    const next = nextOfMember(member);
    membersNext = Math.min(membersNext, next);
    for (let i = 0; i < members.length; i++) {
      // The table covers all slots, and i < length.
      const reached = next + (paths[linkIndex(member.ordinal, i + 1)] as SimTime);
      if (reached < (members[i] as SimTime)) members[i] = reached;
    }
  }
  // A request to a member that is down is refused after a round trip, without any member event.
  return { members, clients: Math.min(bound, membersNext + clientLatency, clientsNext + 2 * clientLatency) };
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
  return Math.min(sortedInbox(member)[0]?.time ?? Number.POSITIVE_INFINITY, member.nextLocal);
}

function nextOfClient({ inbox }: KernelClient): SimTime {
  return inbox.heap[0]?.time ?? Number.POSITIVE_INFINITY;
}

/** Tracks the connections between members, and notifies both ends when one is established or lost. */

import { linkIndex, PEER_TIMEOUT } from '../environment/linkTable.ts';
import { isLinkCut, linkOf } from '../environment/network.ts';
import type { SimTime } from '../run/scenario.ts';
import { ADDRESS_SOURCE, type Connection, type Kernel, notifyMember } from './state.ts';

/** Recomputes every connection after a process or a link has changed, and queues the notifications. */
export function settleConnections(kernel: Kernel, time: SimTime): void {
  for (const low of kernel.members) {
    for (const high of kernel.members.slice(low.ordinal)) {
      const index = linkIndex(low.ordinal, high.ordinal);
      const connection = kernel.connections[index] as Connection; // the table has an entry for every pair
      const outbound = linkOf(kernel.network, low.ordinal, high.ordinal);
      const inbound = linkOf(kernel.network, high.ordinal, low.ordinal);
      const isLinked = !isLinkCut(outbound) && !isLinkCut(inbound);
      const isUp = low.isUp && high.isUp && isLinked;
      if (isUp === connection.isUp) continue;
      const version = connection.version + 1;
      // Connecting takes a round trip, and a process exit is noticed after one latency. A cut is noticed only if it outlasts a
      // timeout.
      const isSilent = !isUp && !isLinked;
      const delay = isUp ? outbound.latency + inbound.latency : Math.max(outbound.latency, inbound.latency);
      const notifiedAt = Math.max(time + delay, connection.notifiedAt + 1);
      kernel.connections[index] = { isUp, version, notifiedAt: isSilent ? connection.notifiedAt : notifiedAt };
      for (const [member, peer] of [
        [low, high],
        [high, low],
      ] as const) {
        if (!member.isUp) continue;
        notifyMember(member, {
          time: isSilent ? time + PEER_TIMEOUT : notifiedAt,
          source: ADDRESS_SOURCE + peer.ordinal,
          sequence: peer.addressSequence++,
          input: { type: 'peer', peer: peer.id, ...(isUp ? { isConnected: isUp, roundTrip: delay } : { isConnected: isUp }) },
          connection: isSilent ? { index, version } : undefined,
        });
      }
    }
  }
}

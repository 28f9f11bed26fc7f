/** Tracks the connections between members, and notifies both ends when one is established or lost. */

import type { PeerCondition } from '../../engine/server/index.ts';
import { linkIndex, PEER_TIMEOUT } from '../environment/linkTable.ts';
import { isLinkCut, linkOf } from '../environment/network.ts';
import type { SimTime } from '../run/scenario.ts';
import type { TransportConnection } from './connectionState.ts';
import { noticesPeer } from './dialing.ts';
import { notifyMember } from './inbox.ts';
import { ADDRESS_SOURCE, type Kernel, type KernelMember } from './state.ts';

/** Recomputes every connection after a process or a link has changed, and queues the notifications. */
export function settleConnections(kernel: Kernel, time: SimTime): void {
  sendPeerChanges(kernel, time);
  for (const low of kernel.members) {
    for (const high of kernel.members.slice(low.ordinal)) {
      const index = linkIndex(low.ordinal, high.ordinal);
      const connection = kernel.connections[index] as TransportConnection; // the table has an entry for every pair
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
        if (!member.isUp || (isUp && !noticesPeer(kernel, member, peer))) continue;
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

/** Tells each running member how its peers now appear on the network, for its server log and metrics. */
export function sendPeerChanges(kernel: Kernel, time: SimTime): void {
  for (const member of kernel.members) {
    for (const peer of kernel.members) if (member.isUp && peer !== member) sendPeerChange(kernel, member, peer, time);
  }
}

function sendPeerChange(kernel: Kernel, member: KernelMember, peer: KernelMember, time: SimTime): void {
  const inbound = linkOf(kernel.network, peer.ordinal, member.ordinal);
  const outbound = linkOf(kernel.network, member.ordinal, peer.ordinal);
  const condition = isLinkCut(inbound) || isLinkCut(outbound) ? 'cut' : conditionOf(peer);
  const change = { type: 'peerChange', peer: peer.id, condition, incarnation: peer.incarnation } as const;
  const index = linkIndex(peer.ordinal, member.ordinal);
  const last = kernel.peerChanges[index];
  const isKnown =
    last?.change.peer === peer.id && last.change.condition === condition && last.change.incarnation === peer.incarnation;
  if (isKnown && last.incarnation === member.incarnation) return;
  const delay = condition === 'up' ? inbound.latency + outbound.latency : inbound.latency;
  const arrival = Math.max(time + delay, (last?.arrival ?? 0) + 1);
  kernel.peerChanges[index] = { change, incarnation: member.incarnation, arrival };
  // It precedes the peer's next notification without taking a sequence number, which would renumber the recorded events.
  notifyMember(member, {
    time: arrival,
    source: ADDRESS_SOURCE + peer.ordinal,
    sequence: peer.addressSequence - 0.5,
    input: change,
  });
}

function conditionOf({ isUp, isPaused }: KernelMember): PeerCondition {
  if (!isUp) return 'down';
  return isPaused ? 'paused' : 'up';
}

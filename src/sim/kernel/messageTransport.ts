/** Transports messages between members. A message is delivered, lost on a cut link, or refused if no process is listening. */
import type { MemberId } from '../../engine/raft/index.ts';
import type { MemberOutput } from '../../engine/server/index.ts';
import { PEER_TIMEOUT } from '../environment/linkTable.ts';
import { drawArrival, drawSnapshotArrival, isLinkCut, type Link, linkOf } from '../environment/network.ts';
import type { Delivery } from '../host/index.ts';
import { messageCode, messageIndex } from '../run/classifyMessage.ts';
import type { SimTime } from '../run/scenario.ts';
import { makeRow, ROW_KIND, type Row } from '../run/trace.ts';
import { notifyClient } from './clients.ts';
import { sendUnderRules } from './faultyLinks.ts';
import { enqueue, notifyMember, sortedInbox } from './inbox.ts';
import { loseSnapshot } from './lostSnapshots.ts';
import { addRow } from './releaseRows.ts';
import { ADDRESS_SOURCE, type Kernel, type KernelMember, MESSAGE_IDS_PER_MEMBER, memberOf, type QueuedDelivery } from './state.ts';

/** Matches no process, so that a message for a member that no longer occupies its slot is refused. */
const NO_INCARNATION = -1;

const NO_DELIVERIES: readonly QueuedDelivery[] = [];

export function sendMessage(
  kernel: Kernel,
  member: KernelMember,
  time: SimTime,
  sequence: number,
  { message, state, size }: Extract<MemberOutput, { type: 'send' }>,
): void {
  const target = targetOf(kernel, member, message.to, time);
  if (target === undefined) return;
  const { network, scenario } = kernel;
  const link = linkOf(network, member.ordinal, target.ordinal);
  const arrival =
    size === undefined ? drawArrival(network, link, time) : drawSnapshotArrival(network, link, time, size, scenario.bandwidth);
  const input: Delivery['input'] = state === undefined ? { type: 'message', message } : { type: 'message', message, state };
  const fields = {
    term: message.term,
    index: messageIndex(message),
    code: messageCode(message),
    entryCount: message.entries.length,
  };
  transmit(kernel, member, target, { link, time, sequence, arrival, to: message.to, input }, fields);
}

/** Sends a non-Raft peer message, over the same link as Raft's. */
export function sendPeer(
  kernel: Kernel,
  member: KernelMember,
  time: SimTime,
  sequence: number,
  { to, message }: Extract<MemberOutput, { type: 'sendPeer' }>,
): void {
  const target = targetOf(kernel, member, to, time);
  if (target === undefined) return;
  const link = linkOf(kernel.network, member.ordinal, target.ordinal);
  const arrival = drawArrival(kernel.network, link, time);
  const input: Delivery['input'] = { type: 'peerMessage', from: member.id, message };
  transmit(kernel, member, target, { link, time, sequence, arrival, to, input }, { term: 0, index: 0, code: 0, entryCount: 0 });
}

/** The columns of a send row that describe the message. */
type MessageColumns = Readonly<Record<'term' | 'index' | 'code' | 'entryCount', number>>;

interface Transmission {
  readonly link: Link;
  readonly time: SimTime;
  readonly sequence: number;
  readonly arrival: SimTime;
  readonly to: MemberId;
  readonly input: Delivery['input'];
}

/**
 * Emits the send row and queues the message, or loses it if the link is cut. The row is a literal, because this runs for every
 * message and an object spread is several times slower.
 */
function transmit(
  kernel: Kernel,
  member: KernelMember,
  target: KernelMember,
  { link, time, sequence, arrival, to, input }: Transmission,
  { term, index, code: p, entryCount: q }: MessageColumns,
): void {
  const isCut = isLinkCut(link);
  const ref = member.ordinal * MESSAGE_IDS_PER_MEMBER + member.sent++;
  const r = isCut ? time - arrival : arrival - time;
  const row: Row = { time, kind: ROW_KIND.send, a: member.ordinal, b: target.ordinal, term, index, p, q, r, ref };
  const queued: QueuedDelivery = {
    time: arrival,
    source: member.ordinal,
    sequence,
    input,
    incarnation: target.id === to ? target.incarnation : NO_INCARNATION,
    from: member.ordinal,
    client: 0,
    attempt: 0,
    ref,
  };
  if (!isCut && kernel.messageFaults.rules.length > 0) {
    sendUnderRules(kernel, queued, row);
    return;
  }
  addRow(kernel, member.ordinal, sequence, row);
  if (isCut) loseSnapshot(kernel, queued, target, arrival, PEER_TIMEOUT);
  else enqueue(target, queued);
}

/** The recipient of a message. If the id has no slot, the sender is notified that the peer is unreachable. */
function targetOf(kernel: Kernel, member: KernelMember, to: MemberId, time: SimTime): KernelMember | undefined {
  const slot = kernel.places.get(to) ?? 0;
  if (slot > 0 && slot !== member.ordinal) return memberOf(kernel, slot);
  notifyMember(member, {
    time: time + 2 * kernel.scenario.latency,
    source: ADDRESS_SOURCE + member.ordinal,
    sequence: member.addressSequence++,
    input: { type: 'unreachable', peer: to },
  });
  return undefined;
}

/**
 * Lowers a running member's horizon to its next refusal. A refusal draws from the link on which the member sends, so it must come
 * after the member's earlier events, however far the member could run ahead.
 */
export function horizonBeforeRefusal(member: KernelMember, until: SimTime): SimTime {
  const { incarnation, nextLocal } = member;
  if (!member.isUp || member.isPaused) return until;
  const inbox = sortedInbox(member);
  const next = Math.min(nextLocal, inbox[0]?.time ?? until);
  for (const queued of inbox) {
    if (queued.time >= until) break;
    if (queued.from > 0 && queued.incarnation !== incarnation && queued.time > next) return queued.time;
  }
  return until;
}

/** Dequeues a member's deliveries before `until`. Those addressed to a process that is no longer running are refused here. */
export function takeDeliveries(kernel: Kernel, member: KernelMember, until: SimTime): readonly QueuedDelivery[] {
  if (member.isPaused) return NO_DELIVERIES;
  const inbox = sortedInbox(member);
  let count = 0;
  while (count < inbox.length && (inbox[count] as QueuedDelivery).time < until) count++; // count < length
  if (count === 0) return NO_DELIVERIES;
  return inbox.splice(0, count).filter((delivery) => {
    const { connection } = delivery;
    if (connection !== undefined && kernel.connections[connection.index]?.version !== connection.version) return false;
    const isListening = member.isUp && !(member.isShuttingDown && delivery.input.type === 'request');
    if (isListening && delivery.incarnation === member.incarnation) return true;
    refuseDelivery(kernel, member, delivery);
    return false;
  });
}

/** Refuses a delivery because no process is listening. The sender is notified when the refusal has travelled back. */
function refuseDelivery(kernel: Kernel, member: KernelMember, delivery: QueuedDelivery): void {
  const { time, from, ref } = delivery;
  const source = ADDRESS_SOURCE + member.ordinal;
  if (from > 0) {
    addRow(kernel, source, member.addressSequence++, makeRow(time, ROW_KIND.lost, { a: from, b: member.ordinal, ref }));
    const reverseLink = linkOf(kernel.network, member.ordinal, from);
    if (isLinkCut(reverseLink)) return;
    const sender = memberOf(kernel, from);
    notifyMember(sender, {
      time: drawArrival(kernel.network, reverseLink, time),
      source,
      sequence: member.addressSequence++,
      input: { type: 'unreachable', peer: addresseeOf(delivery) ?? member.id },
    });
    loseSnapshot(kernel, delivery, member, time, reverseLink.latency);
  } else if (delivery.client > 0 && delivery.input.type === 'request') {
    const { client, attempt } = delivery;
    addRow(kernel, source, member.addressSequence++, makeRow(time, ROW_KIND.drop, { a: client, b: member.ordinal, ref }));
    notifyClient(kernel, client, time + kernel.scenario.clientLatency, source, member.addressSequence++, {
      type: 'unreachable',
      call: ref,
      attempt,
    });
  }
}

function addresseeOf({ input }: QueuedDelivery): MemberId | undefined {
  return input.type === 'message' ? input.message.to : undefined;
}

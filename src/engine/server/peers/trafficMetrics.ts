/** Metrics for peer traffic: bytes sent and received, and late heartbeats. */
import { formatHex, goDuration, varint64Size, varintSize } from '../../../base/index.ts';
import type { Entry, MemberId, Message, Snapshot } from '../../raft/index.ts';
import { counterOf, type LabelledCount, type LabelledMetrics } from '../localState/labelledMetrics.ts';
import { idField, writeServerLine } from '../logging/logger.ts';
import { tickIntervalOf } from '../process/serverFlags.ts';
import type { Member } from '../state/memberState.ts';

/** Warns when a heartbeat is sent late, which risks an election (etcd-io/etcd:server/etcdserver/raft.go, processMessages). */
export function checkHeartbeatDelay(member: Member, to: MemberId): void {
  const interval = tickIntervalOf(member.config.options);
  const last = member.links.heartbeats.get(to);
  member.links.heartbeats.set(to, member.now);
  const exceeded = last === undefined ? 0 : member.now - last - 2 * interval;
  if (exceeded <= 0) return;
  member.counters.etcd_server_heartbeat_send_failures_total++;
  const message = 'leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk';
  writeServerLine(member, 'warn', message, [
    idField('to', to),
    ['heartbeat-interval', goDuration(interval)],
    ['expected-duration', goDuration(2 * interval)],
    ['exceeded-duration', goDuration(exceeded)],
  ]);
}

export function countSent({ labelledMetrics }: Member, message: Message): void {
  sentBytes(labelledMetrics, message.to).value += raftMessageSize(message);
}

export function countReceived({ labelledMetrics }: Member, message: Message): void {
  receivedBytes(labelledMetrics, message.from).value += raftMessageSize(message);
}

const sentBytes = peerCounter('etcd_network_peer_sent_bytes_total', 'To');
const receivedBytes = peerCounter('etcd_network_peer_received_bytes_total', 'From');

/** A memoized lookup of a peer's counter. Building its key for every message took 3% of a simulation. */
function peerCounter(name: string, label: string): (labelledMetrics: LabelledMetrics, peer: MemberId) => LabelledCount {
  const cache = new WeakMap<LabelledMetrics, Map<MemberId, LabelledCount>>();
  return (labelledMetrics, peer) => {
    const known = cache.get(labelledMetrics)?.get(peer);
    if (known !== undefined) return known;
    const counter = counterOf(labelledMetrics, name, [[label, formatHex(peer)]]);
    cache.set(labelledMetrics, new Map(cache.get(labelledMetrics)).set(peer, counter));
    return counter;
  };
}

/** Bytes of a message on the wire: most fields are written even when they are zero (etcd-io/raft:raftpb/raft.proto). */
export function raftMessageSize(message: Message): number {
  // Type, to, from, reject, vote.
  let size = 2 + 1 + varint64Size(message.to) + 1 + varint64Size(message.from) + 2 + 1 + varint64Size(message.vote);
  size += 1 + varintSize(message.term);
  size += 1 + varintSize(message.logTerm);
  size += 1 + varintSize(message.index);
  size += 1 + varintSize(message.commit);
  size += 1 + varintSize(message.rejectHint);
  for (const entry of message.entries) size += delimitedSize(entrySize(entry));
  if (message.snapshot !== undefined) size += delimitedSize(snapshotSize(message.snapshot));
  if (message.context !== undefined) size += delimitedSize(contextSize(message.context));
  return size;
}

/** A ReadIndex context (16 hex digits here) takes 8 bytes in etcd. A leadership transfer's context is sent as text. */
function contextSize(context: string): number {
  return /^[0-9a-f]{16}$/.test(context) ? 8 : context.length;
}

function entrySize({ term, index, data }: Entry): number {
  return 2 + 1 + varintSize(term) + 1 + varintSize(index) + (data === undefined ? 0 : delimitedSize(data.length));
}

function snapshotSize({ data, index, term, confState }: Snapshot): number {
  const { voters, votersOutgoing, learners, learnersNext } = confState;
  let ids = 2; // autoLeave
  for (const list of [voters, votersOutgoing, learners, learnersNext]) for (const id of list) ids += 1 + varint64Size(id);
  const meta = delimitedSize(ids) + 1 + varintSize(index) + 1 + varintSize(term);
  return (data === '' ? 0 : delimitedSize(data.length)) + delimitedSize(meta);
}

/** Size of a length-delimited field. The tag takes one byte, because no field number exceeds 15. */
function delimitedSize(size: number): number {
  return 1 + varintSize(size) + size;
}

/**
 * Whether a peer counts as active in the server log and the metrics (etcd-io/etcd:server/etcdserver/api/rafthttp/stream.go). The
 * streams from a dead process end at once, those over a dead network only when TCP gives up, and those from a paused process never.
 * The times are those of `tests/recorded/peers`.
 */
import type { Id64 } from '../../../base/index.ts';
import type { PeerState } from '../localState/peerConnections.ts';
import { logLostReaders, logLostWriters, logPeerActive, logWriteTimeout, type ReadError } from '../logging/peerLog.ts';
import type { PeerCondition } from '../process/inputsAndOutputs.ts';
import type { Member } from '../state/memberState.ts';

/** Virtual µs until TCP's keepalive ends a silent stream: 30 s, and 9 probes 15 s apart. */
const KEEPALIVE_TIMEOUT = 165_000_000;

/** Virtual µs until an idle leader's heartbeats have filled the socket's send buffer and a write has timed out. */
const WRITE_TIMEOUT = 73_000_000;

const NEVER_SEEN: PeerState = { condition: 'down', since: 0, process: 0, streams: 'none', disconnects: 0 };

export function peerStateOf(member: Member, peer: Id64): PeerState {
  return member.links.states.get(peer) ?? NEVER_SEEN;
}

function update(member: Member, peer: Id64, change: Partial<PeerState>): void {
  member.links.states.set(peer, { ...peerStateOf(member, peer), ...change });
}

/** Ends or opens the streams of a peer whose process or links have changed. */
export function onPeerCondition(member: Member, peer: Id64, condition: PeerCondition, process: number): void {
  const before = peerStateOf(member, peer);
  if (condition === 'cut') {
    if (before.condition !== 'cut') update(member, peer, { condition, since: member.now });
    return;
  }
  if (condition === 'down' || process !== before.process) endReaders(member, peer, 'unexpected EOF');
  update(member, peer, { condition, since: member.now, process });
  if (condition !== 'up' || isActive(member, peer) || member.membership.removed.includes(peer)) return;
  update(member, peer, { streams: 'open' });
  member.links.lostWriters.delete(peer);
  logPeerActive(member, peer);
}

export function isActive(member: Member, peer: Id64): boolean {
  return peerStateOf(member, peer).streams === 'open';
}

/** Times out the streams over cut links. */
export function tickStreams(member: Member): void {
  for (const [peer, { condition, since, streams }] of member.links.states) {
    if (condition !== 'cut') continue;
    if (member.now - since >= KEEPALIVE_TIMEOUT) endReaders(member, peer, 'connection timed out');
    else if (member.now - since >= WRITE_TIMEOUT && streams === 'open' && member.raft.role === 'StateLeader') {
      deactivate(member, peer, 'readOnly');
      logWriteTimeout(member, peer);
    }
  }
}

function endReaders(member: Member, peer: Id64, error: ReadError): void {
  const { streams } = peerStateOf(member, peer);
  if (streams !== 'open' && streams !== 'readOnly') return;
  logLostReaders(member, peer, error, streams === 'open');
  // Over a cut link, a write still succeeds: it only fills the socket's buffer.
  if (error === 'unexpected EOF') member.links.lostWriters.add(peer);
  deactivate(member, peer, 'closed');
}

/** Closes the streams of a peer that has been removed from the cluster. */
export function closeStreams(member: Member, peer: Id64): void {
  if (peerStateOf(member, peer).streams !== 'none') deactivate(member, peer, 'closed');
}

function deactivate(member: Member, peer: Id64, streams: 'readOnly' | 'closed'): void {
  update(member, peer, { streams, disconnects: peerStateOf(member, peer).disconnects + (isActive(member, peer) ? 1 : 0) });
}

/** Called on a send to a peer. The first send after its streams have ended is when etcd notices that its writers are broken. */
export function onPeerSend(member: Member, peer: Id64): void {
  if (member.links.lostWriters.delete(peer)) logLostWriters(member, peer);
}

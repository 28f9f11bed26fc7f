/**
 * Decides which members dial each other once `--force-new-cluster` has given them different member lists. A member learns of its
 * removal only from the response to its own request, so it exits only if it dials a peer that has removed it
 * (etcd-io/etcd:server/etcdserver/api/rafthttp/stream.go).
 */
import { diskRecords } from '../environment/disk.ts';
import type { Kernel, KernelMember } from './state.ts';

/** Whether a running member has the peer in its own member list, or is dialed by it. Call it only while an action is executed. */
export function noticesPeer(kernel: Kernel, member: KernelMember, peer: KernelMember): boolean {
  if (member.generation === peer.generation || kernel.scenario.dialsEveryPeer === true) return true;
  return member.memberList.some(({ id }) => id === peer.id) || listsAddressOf(kernel, peer, member);
}

/**
 * Whether a member that starts with data dials a peer that has removed it, in the moment before it applies that peer's removal.
 * In etcd the response races with the removal. Here the response always comes first.
 */
export function isRejectedAtStart(kernel: Kernel, member: KernelMember, peer: KernelMember, isForced: boolean): boolean {
  if (!peer.removedIds.includes(member.id) || kernel.scenario.dialsEveryPeer === true) return false;
  // A member that has applied its own removal exits or panics without a peer.
  if (member.removedIds.includes(member.id)) return false;
  // Without the flag it keeps such a peer, so it boots and is rejected like any removed member.
  if (listsAddressOf(kernel, member, peer)) return isForced;
  // Replaying the log adds the removed peers again for a moment, unless a snapshot has replaced those entries.
  const replaysPeer = member.removedIds.includes(peer.id) && !diskRecords(member.disk).some(({ type }) => type === 'snapshot');
  return replaysPeer && member.generation !== peer.generation;
}

/** A member dials the URLs in its list, whichever member listens there now. */
function listsAddressOf({ places }: Kernel, member: KernelMember, peer: KernelMember): boolean {
  return member.memberList.some(({ id }) => places.get(id) === peer.ordinal);
}

/** Executes the actions that start a stopped member, with or without etcd's flags, and the wipe of its data directory. */
import { ZERO_ID } from '../../base/index.ts';
import { type BootstrapFailure, checkBootstrap, type MemberInfo, rejectedStart } from '../../engine/server/index.ts';
import { createDisk, diskRecords } from '../environment/disk.ts';
import { isLinkCut, linkOf } from '../environment/network.ts';
import type { FaultOf } from '../run/action.ts';
import type { SimTime } from '../run/scenario.ts';
import { makeRow, ROW_KIND, STOP_REASONS } from '../run/trace.ts';
import { performWork } from './commitWork.ts';
import { settleConnections } from './connections.ts';
import { isRejectedAtStart } from './dialing.ts';
import { notifyMember } from './inbox.ts';
import { claimSlot } from './memberSlots.ts';
import { bootWork, hostConfigOf } from './processLifecycle.ts';
import { addRow } from './releaseRows.ts';
import { ADDRESS_SOURCE, type Kernel, type KernelMember, memberOf } from './state.ts';
import type { WorkGenerator } from './workItems.ts';

export function wipeMember(kernel: Kernel, member: KernelMember, at: SimTime, isDestroyed = false): void {
  if (member.isUp || member.id === ZERO_ID) return;
  if (isDestroyed) member.isDestroyed = true;
  member.disk = createDisk();
  member.dataDir = 'wiped';
  kernel.hasLostData = true;
  addRow(kernel, 0, kernel.actionSequence++, makeRow(at, ROW_KIND.wipe, { a: member.ordinal }));
}

/**
 * A start without flags runs the member as it was set up: a member that has been added to the slot starts with an empty data
 * directory and the flags that `member add` printed. A start with a flag keeps whatever data directory is there.
 */
export function* startMember(
  kernel: Kernel,
  { type, member: ordinal }: FaultOf<'restart' | 'startExisting' | 'forceNewCluster'>,
  at: SimTime,
): WorkGenerator {
  const member = memberOf(kernel, ordinal);
  if (member.isUp || member.isDestroyed) return;
  const isEmpty = member.dataDir === 'wiped' || member.id === ZERO_ID;
  if ((type === 'restart' || isEmpty) && !claimSlot(kernel, member)) return;
  if (isEmpty && type !== 'restart') member.dataDir = 'wiped';
  const isAllWiped = kernel.members.every(({ id, dataDir }) => id === ZERO_ID || dataDir === 'wiped');
  if (member.dataDir === 'wiped' && !bootstrap(kernel, member, type === 'startExisting', at)) return;
  const forceNewCluster = type === 'forceNewCluster' && !isEmpty;
  if (!isEmpty && !dialPeers(kernel, member, forceNewCluster, at)) return;
  if (forceNewCluster || isAllWiped) yield* beginGeneration(kernel, member, forceNewCluster, at);
  else yield* performWork(kernel, [bootWork(kernel, member, at)]);
  settleConnections(kernel, at);
}

/** Checks a member with an empty data directory against its peers, which takes no virtual time. False if its process exits. */
function bootstrap(kernel: Kernel, member: KernelMember, isExisting: boolean, at: SimTime): boolean {
  const config = hostConfigOf(kernel, member).member;
  const isJoining = isExisting || config.isJoining;
  const peers = respondingPeers(kernel, member);
  // etcd asks the first that responds. A process takes longer to start than a peer to apply `member add`, but here it takes no
  // time.
  const peer = (isJoining ? peers.find(({ memberList }) => isListed(memberList, member)) : undefined) ?? peers[0];
  const failure = checkBootstrap({ ...config, isJoining }, peer?.memberList);
  if (failure === undefined) {
    member.dataDir = isJoining ? 'joined' : 'initial';
    member.generation = (peer ?? kernel.membership).generation;
    return true;
  }
  failStart(kernel, member, failure, at);
  return false;
}

/** Makes the first connections of a member with data, which takes no virtual time. False if a peer rejects it, so that it exits. */
function dialPeers(kernel: Kernel, member: KernelMember, forceNewCluster: boolean, at: SimTime): boolean {
  const rejecting = respondingPeers(kernel, member).filter((peer) => isRejectedAtStart(kernel, member, peer, forceNewCluster));
  if (rejecting.length === 0) return true;
  failStart(kernel, member, rejectedStart({ ...hostConfigOf(kernel, member).member, forceNewCluster }), at);
  for (const peer of rejecting) {
    notifyMember(peer, {
      time: at + linkOf(kernel.network, member.ordinal, peer.ordinal).latency,
      source: ADDRESS_SOURCE + member.ordinal,
      sequence: member.addressSequence++,
      input: { type: 'peerChange', peer: member.id, condition: 'rejected', incarnation: member.incarnation },
    });
  }
  return false;
}

/** Records a process that exits before it boots, and so leaves its disk as it was. */
function failStart(kernel: Kernel, member: KernelMember, failure: BootstrapFailure, at: SimTime): void {
  member.incarnation++;
  member.lastStop = { time: at, lines: failure.lines.map((line) => ({ time: at, line })) };
  addRow(
    kernel,
    0,
    kernel.actionSequence++,
    makeRow(at, ROW_KIND.stop, { a: member.ordinal, p: STOP_REASONS.indexOf(failure.reason) }),
  );
}

function respondingPeers({ members, network }: Kernel, { ordinal }: KernelMember): KernelMember[] {
  const isOpen = (from: number, to: number) => !isLinkCut(linkOf(network, from, to));
  return members.filter(
    (peer) =>
      peer.isUp && !peer.isPaused && peer.memberList.length > 0 && isOpen(ordinal, peer.ordinal) && isOpen(peer.ordinal, ordinal),
  );
}

function isListed(members: readonly MemberInfo[], member: KernelMember): boolean {
  return members.some(({ id }) => id === member.id);
}

/**
 * Boots the first member of a cluster that replaces the old one: a forced one, or one that is bootstrapped after all data was
 * wiped.
 */
function* beginGeneration(kernel: Kernel, member: KernelMember, forceNewCluster: boolean, at: SimTime): WorkGenerator {
  const commit = diskRecords(member.disk).findLast((record) => record.type === 'hardState')?.hardState.commit ?? 0;
  const forcedFrom = { generation: member.generation, commit };
  kernel.hasLostData = true;
  member.generation = kernel.lastEmittedChange.length;
  kernel.lastEmittedChange.push(Math.min(commit, kernel.lastEmittedChange[forcedFrom.generation] ?? 0));
  const { config, ...work } = bootWork(kernel, member, at);
  yield* performWork(kernel, [{ ...work, config: { ...config, forcedFrom, member: { ...config.member, forceNewCluster } } }]);
  if (member.isUp) return;
  // It has panicked, and left its disk as it was.
  member.generation = forcedFrom.generation;
  kernel.lastEmittedChange.pop();
}

/** Assigns members to the simulation's slots (ordinals) by peer URL, following the cluster's membership. */
import { ZERO_ID } from '../../base/index.ts';
import type { MemberOutput } from '../../engine/server/index.ts';
import { createDisk } from '../environment/disk.ts';
import { addressOf, MAX_MEMBERS } from '../run/scenario.ts';
import type { Kernel, KernelMember } from './state.ts';

export function updateMembership(
  kernel: Kernel,
  member: KernelMember,
  { index, members, removed }: Extract<MemberOutput, { type: 'members' }>,
): void {
  member.memberList = members;
  member.removedIds = removed;
  for (const { id, peerUrls } of members) {
    if (kernel.places.has(id)) continue;
    let slot = MAX_MEMBERS;
    while (slot > 0 && !addressOf(kernel.scenario, slot).peerUrls.some((url) => peerUrls.includes(url))) slot--;
    kernel.places.set(id, slot);
  }
  const { generation } = member;
  const { membership } = kernel;
  if (generation > membership.generation || (generation === membership.generation && index > membership.index))
    kernel.membership = { generation, index, members };
}

/**
 * Puts the roster's member for this slot into it, with an empty disk if it replaces another. Returns false if the slot stays
 * unused.
 */
export function claimSlot(kernel: Kernel, member: KernelMember): boolean {
  const known = kernel.membership.members.find(({ id }) => kernel.places.get(id) === member.ordinal);
  if (known !== undefined && known.id !== member.id) {
    member.id = known.id;
    member.disk = createDisk();
    member.memberList = [];
    member.removedIds = [];
    member.generation = kernel.membership.generation;
    member.dataDir = 'initial';
  }
  return member.id !== ZERO_ID;
}

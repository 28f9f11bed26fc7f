/** The roles and addresses of all members, for role icons and Tab completion. */

import { deepEqual, memberName } from '../../../../base/index.ts';
import { type CompletionData, EMPTY_COMPLETION_DATA } from '../../../../console/index.ts';
import { leaderMarkOf, memberState } from '../../../../view/index.ts';
import { useDisclosure } from '../../../core/disclosureContext.tsx';
import { useFrame } from '../../../core/hooks.ts';
import { sideOf } from '../../../core/run/partitionSides.ts';
import type { MemberSummary } from './RoleGlyph.tsx';

export function useMemberSummaries(): readonly MemberSummary[] {
  const { roles } = useDisclosure();
  return useFrame(
    (frame) =>
      frame.members.map((member) => ({
        name: member.name,
        health: member.health,
        role: member.role,
        term: member.term,
        leaderMark: leaderMarkOf(frame, member),
        state: roles ? memberState(member) : undefined,
        side: roles ? sideOf(frame, member.ordinal)?.label : undefined,
      })),
    deepEqual,
  );
}

/** The members' client and peer addresses, plus the peer URL of the next member to be added. */
export function addressesOf(statuses: readonly MemberSummary[]): CompletionData {
  const names = statuses.map(({ name }) => name);
  return {
    ...EMPTY_COMPLETION_DATA,
    endpoints: names.map((name) => `${name}:2379`),
    peerUrls: [...names, memberName(names.length + 1)].map((name) => `http://${name}:2380`),
  };
}

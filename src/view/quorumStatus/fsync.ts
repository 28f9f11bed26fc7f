/** Quorum status while members are blocked in fsync. */
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { blockedMembers } from '../frame/machineSelectors.ts';
import { canLead, leaderWithQuorum } from '../frame/reachability.ts';
import type { QuorumStatusData } from './types.ts';

/** The leader is blocked and has no successor yet, or no quorum is left beside the blocked members. */
export function blockingSyncStatus(frame: Frame): QuorumStatusData | undefined {
  const blocked = blockedMembers(frame);
  if (blocked.length === 0 || leaderWithQuorum(frame) !== undefined) return undefined;
  if (!frame.members.some((member) => canLead(frame, member))) return statusOf(blocked, 'noQuorum');
  const leaders = blocked.filter(({ role, term }) => role === 'leader' && term === frame.lastLedTerm);
  return leaders.length === 0 ? undefined : statusOf(leaders, 'election');
}

/** The others have a leader and a quorum. */
export function toleratedSyncStatus(frame: Frame): QuorumStatusData | undefined {
  const blocked = blockedMembers(frame);
  return blocked.length === 0 ? undefined : statusOf(blocked, 'tolerated');
}

function statusOf(members: readonly MemberFrame[], effect: 'noQuorum' | 'election' | 'tolerated'): QuorumStatusData {
  return { type: 'fsync', members: members.map(({ name }) => name), effect };
}

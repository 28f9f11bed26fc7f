/**
 * Lists a follower that times out although it is linked to a working leader, for example because heartbeats are dropped or late.
 * A cut, the loss of the leader and a staged campaign have changes of their own.
 */
import { memberName } from '../../base/index.ts';
import { ROLE_CODE, RoleRow, type Row } from '../../sim/index.ts';
import type { Fold, FoldedMember } from '../fold/state.ts';
import { addChange, isAway } from './instant.ts';

/** Call before a role row is folded. */
export function noteMissedHeartbeats(fold: Fold, member: FoldedMember, row: Row): void {
  const { cluster, staged } = fold.changeState;
  const leader = cluster.members[member.leader - 1];
  const campaigns = member.role === 'follower' && RoleRow.code(row) !== ROLE_CODE.StateFollower;
  const hasTimedOut = campaigns && member.timerAt <= row.time && !staged.has(row.a);
  const hasWorkingLeader = leader?.leads === member.term && leader.reachesQuorum && leader.reached.includes(row.a);
  if (hasTimedOut && hasWorkingLeader && !isAway(fold, row.a))
    addChange(fold, { type: 'missedHeartbeats', members: [memberName(row.a)], leader: memberName(member.leader) });
}

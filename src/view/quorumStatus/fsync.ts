/** Quorum status while members are blocked in fsync. */
import { absentMembers, claimCommit, leaderWithQuorum, modelOf, remediesOf, voterShortageOf } from '../availability/index.ts';
import type { Frame } from '../frame/frame.ts';
import { namesOf } from '../frame/lookup.ts';
import type { QuorumStatusData } from './types.ts';

/** The leader is blocked and has no successor yet, or no quorum is left beside the blocked members. */
export function blockingSyncStatus(frame: Frame): QuorumStatusData | undefined {
  const blocked = absentMembers(frame, 'blocked');
  if (blocked.length === 0 || leaderWithQuorum(frame) !== undefined) return undefined;
  const model = modelOf(frame);
  const shortage = voterShortageOf(frame);
  if (shortage !== undefined) {
    const effect = shortage.cause === 'slowDisk' ? 'slow' : shortage.cause === 'stalledDisk' ? 'noQuorum' : undefined;
    return effect && { type: 'fsync', members: shortage.names, effect, remedies: remediesOf(model), claims: [] };
  }
  const leaders = blocked.filter(({ role, term }) => role === 'leader' && term === frame.lastLedTerm);
  if (leaders.length === 0) return undefined;
  const claims = claimCommit(
    model,
    frame.members.filter((member) => !leaders.includes(member)),
  );
  return {
    type: 'fsync',
    members: namesOf(leaders),
    effect: claims.length > 0 ? 'election' : 'noHeartbeats',
    remedies: [],
    claims,
  };
}

/** The others have a leader and a quorum. */
export function toleratedSyncStatus(frame: Frame): QuorumStatusData | undefined {
  const blocked = absentMembers(frame, 'blocked');
  const claims = blocked.length === 0 ? [] : claimCommit(modelOf(frame), frame.members);
  return claims.length === 0 ? undefined : { type: 'fsync', members: namesOf(blocked), effect: 'tolerated', remedies: [], claims };
}

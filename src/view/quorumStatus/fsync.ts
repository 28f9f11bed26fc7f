/** Quorum status while members are blocked in fsync. */
import {
  absentMembers,
  canLead,
  claimCommit,
  isQuorum,
  leaderWithQuorum,
  modelOf,
  ownConfig,
  reachesUnlessBlocked,
  remediesOf,
} from '../availability/index.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { syncTimeOf } from '../frame/machineSelectors.ts';
import type { QuorumStatusData } from './types.ts';

/** The leader is blocked and has no successor yet, or no quorum is left beside the blocked members. */
export function blockingSyncStatus(frame: Frame): QuorumStatusData | undefined {
  const blocked = absentMembers(frame, 'blocked');
  if (blocked.length === 0 || leaderWithQuorum(frame) !== undefined) return undefined;
  const model = modelOf(frame);
  if (!frame.members.some((member) => canLead(frame, member))) {
    return {
      type: 'fsync',
      members: namesOf(blocked),
      effect: hasQuorumAfterSync(frame) ? 'slow' : 'noQuorum',
      remedies: remediesOf(model),
      claims: [],
    };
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

/** Whether a member reaches a quorum once the fsyncs that are only slow have returned. */
function hasQuorumAfterSync(frame: Frame): boolean {
  const unstalled = frame.members.filter(({ ordinal }) => syncTimeOf(frame, ordinal) !== Number.POSITIVE_INFINITY);
  return unstalled.some((member) =>
    isQuorum(
      ownConfig(frame, member),
      unstalled.filter((other) => reachesUnlessBlocked(frame, member, other)),
    ),
  );
}

function namesOf(members: readonly MemberFrame[]): readonly string[] {
  return members.map(({ name }) => name);
}

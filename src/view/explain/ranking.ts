/** The kinds of change, by importance. The headline and the quorum card choose their subject by this order. */
import type { Change } from '../frame/changeTypes.ts';

export const RANKING = ['lostData', 'majority', 'result', 'leader', 'client', 'member', 'action'] as const;
export type ChangeKind = (typeof RANKING)[number];

const TYPES: Readonly<Record<ChangeKind, readonly Change['type'][]>> = {
  lostData: ['committedLoss', 'writeLost', 'newCluster', 'breach'],
  majority: ['majorityLost', 'majorityBack', 'alarm'],
  result: ['result', 'watching', 'waits', 'tookEffect'],
  leader: ['elected', 'splitVote', 'oldLog', 'steppedDown', 'campaigned', 'transfer'],
  client: ['watchEvents', 'watchMissed', 'watchBroken', 'watchResumed', 'lock', 'leasesRestarted', 'leaseExpired', 'autoCompacted'],
  member: [],
  action: ['action'],
};

export function kindOf(change: Change): ChangeKind {
  if (change.type === 'replaces' && change.write !== undefined) return 'lostData';
  // An open command stands for its result.
  if (change.type === 'action' && change.call !== undefined) return 'result';
  return RANKING.find((kind) => TYPES[kind].includes(change.type)) ?? 'member';
}

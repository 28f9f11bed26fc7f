/**
 * Finds why no member reaches a majority. The list of changes, the headline, the hints and Why? all use this
 * answer.
 */

import {
  absentMembers,
  countVoters,
  isHeardByQuorum,
  mayCampaign,
  ownConfig,
  reachesUnlessBlocked,
} from '../availability/reach.ts';
import type { VoterShortage } from '../frame/changeTypes.ts';
import { memoize } from '../frame/discreteState.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { isBlocked, syncTimeOf } from '../frame/machineSelectors.ts';
import type { VoterCount } from '../frame/quorum.ts';
import { leaderWithQuorum } from './leader.ts';

/**
 * Returns undefined if some member reaches a majority. Otherwise the cause is the first of these that costs the majority: stopped
 * or paused processes, links, stalled disks, slow disks. So a disk is blamed only if its repair would bring the majority back.
 */
export const voterShortageOf = memoize((frame: Frame): VoterShortage | undefined => {
  if (leaderWithQuorum(frame) !== undefined) return undefined;
  const running = runningMembers(frame);
  const blocked = running.filter((member) => isBlocked(frame, member));
  const bestWithout = (absent: readonly MemberFrame[]) =>
    bestCount(
      frame,
      running.filter((member) => !absent.includes(member)),
    );
  const isMet = ({ have, needed }: VoterCount) => have >= needed;
  const best = bestWithout(blocked);
  if (isMet(best)) return undefined;
  const shortage = (cause: VoterShortage['cause'], count: VoterCount, members: readonly MemberFrame[]) => ({
    ...count,
    cause,
    names: members.filter(({ isLearner, isVoter }) => isVoter || !isLearner).map(({ name }) => name),
    hasLearner: running.some(({ isLearner, isVoter }) => isLearner && !isVoter),
  });
  const connected = bestWithout([]);
  if (isMet(connected)) {
    const stalled = blocked.filter(({ ordinal }) => syncTimeOf(frame, ordinal) === Number.POSITIVE_INFINITY);
    const slow = blocked.filter((member) => !stalled.includes(member));
    return isMet(bestWithout(stalled)) ? shortage('slowDisk', best, slow) : shortage('stalledDisk', best, stalled);
  }
  const all = countVoters(frame, frame.config, (voter) => running.includes(voter));
  const paused = absentMembers(frame, 'paused');
  return isMet(all) ? shortage('links', connected, paused) : shortage('processes', all, paused);
});

/** A member cannot reach a majority of its own configuration, even if every blocked fsync returns. */
export interface MemberShortage extends VoterCount {
  readonly includesItself: boolean;
  /** Its messages arrive at a majority, and only the responses are lost. */
  readonly isHeard: boolean;
}

export function memberShortageOf(frame: Frame, member: MemberFrame): MemberShortage | undefined {
  const config = ownConfig(frame, member);
  const count = countVoters(frame, config, (voter) => reachesUnlessBlocked(frame, member, voter));
  const includesItself = (count.side === 'old' ? config.votersOutgoing : config.voters).includes(member.ordinal);
  return count.have < count.needed ? { ...count, includesItself, isHeard: isHeardByQuorum(frame, member) } : undefined;
}

/** A member that is blocked in fsync counts as running, and a paused one does not. */
export function runningMembers(frame: Frame): readonly MemberFrame[] {
  return frame.members.filter((member) => member.former === undefined && reachesUnlessBlocked(frame, member, member));
}

/**
 * Counts the voters reached by the member that comes closest to a majority. If a member has not applied its own promotion, the
 * count uses the latest configuration.
 */
function bestCount(frame: Frame, members: readonly MemberFrame[]): VoterCount {
  const counts = members.flatMap((member) => {
    const mayLead = member.role === 'leader' || mayCampaign(frame, member);
    const isReached = (other: MemberFrame) => members.includes(other) && reachesUnlessBlocked(frame, member, other);
    return mayLead || member.isVoter ? countVoters(frame, mayLead ? ownConfig(frame, member) : frame.config, isReached) : [];
  });
  return counts.sort((a, b) => a.needed - a.have - (b.needed - b.have))[0] ?? countVoters(frame, frame.config, () => false);
}

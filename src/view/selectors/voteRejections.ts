/** Explains why a candidate's vote request was rejected or ignored, with the names and numbers that decided it. */

import { memberName } from '../../base/index.ts';
import { guarantees } from '../availability/index.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import type { Refusal, VoteRejection } from '../frame/missingVotes.ts';
import { refusalsOf } from '../frame/recentVoteRefusals.ts';

/** The most informative type comes first: a newer log or a cast vote explains more than a voter that still hears a leader. */
const PRIORITY: readonly Refusal['type'][] = ['newerLog', 'voted', 'laterTerm', 'hearsLeader'];

/** Returns the most informative reason why voters did not vote for the candidate, or undefined if none refused. */
export function mainVoteRejection(frame: Frame, candidate: MemberFrame): VoteRejection | undefined {
  const refusals = [...refusalsOf(frame, candidate)].sort(
    (a, b) => PRIORITY.indexOf(a.type) - PRIORITY.indexOf(b.type) || a.voter - b.voter,
  );
  const [first] = refusals;
  if (first === undefined) return undefined;
  if (first.type !== 'hearsLeader') return toVoteRejection(frame, candidate, first);
  // Group the voters that follow the same leader for the same reason, leaving out the leader itself.
  const sameLeaderRefusals = refusals.filter((other) => other.type === 'hearsLeader' && other.leader === first.leader);
  const all = sameLeaderRefusals.filter((other) => other.voter !== first.leader);
  const overdue = all.filter((other) => overdueCause(frame, other) !== undefined);
  const followers = overdue.length > 0 ? overdue : all;
  return toVoteRejection(frame, candidate, followers[0] ?? first, followers);
}

/**
 * A voter can follow its leader beyond the election timeout, because it counts ticks, and misses them in fsync, in a pause or with
 * a slow clock.
 */
function overdueCause({ timing }: Frame, refusal: Refusal): 'fsync' | 'ticks' | undefined {
  if (refusal.type !== 'hearsLeader' || refusal.ago <= timing.electionTimeout) return undefined;
  return refusal.wasBlocked === true ? 'fsync' : 'ticks';
}

/** Replaces ordinals with names. `group` has all refusals that the sentence covers, if several voters follow the same leader. */
export function toVoteRejection(frame: Frame, candidate: MemberFrame, refusal: Refusal, group = [refusal]): VoteRejection {
  const { at: _, voter, isAnswered, ...facts } = refusal;
  const names = { voter: memberName(voter), candidate: candidate.name };
  switch (facts.type) {
    case 'newerLog':
      return { ...facts, ...names, type: guarantees({ frame }, 'logComparison') ? 'newerLog' : 'comparedLogs' };
    case 'voted':
      return {
        ...facts,
        ...names,
        type: guarantees({ frame }, 'voteReset') ? 'voted' : 'hasVote',
        vote: memberName(facts.vote),
      };
    case 'laterTerm':
      return { ...facts, ...names };
    case 'hearsLeader':
      if (facts.leader === voter) return { type: 'leads', ...names };
      return {
        type: 'hearsLeader',
        voters: group.map((each) => memberName(each.voter)),
        leader: memberName(facts.leader),
        ...names,
        ago: Math.max(...group.map((each) => (each.type === 'hearsLeader' ? each.ago : 0))),
        overdue: group.some((each) => overdueCause(frame, each) === 'ticks') ? 'ticks' : overdueCause(frame, refusal),
        isAnswered,
      };
  }
}

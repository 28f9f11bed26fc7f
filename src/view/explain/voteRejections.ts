/** Explains why a candidate's vote request was rejected or ignored, with the names and numbers that decided it. */

import { guarantees } from '../availability/index.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import type { Refusal } from '../frame/missingVotes.ts';
import { refusalsOf } from '../frame/recentVoteRefusals.ts';
import type { VoteRejection } from './explanation.ts';

/** Most informative first: a newer log or a cast vote explains more than a voter that still hears a leader. */
const PRIORITY: readonly Refusal['type'][] = ['newerLog', 'voted', 'laterTerm', 'hearsLeader'];

/** The most informative reason why voters did not vote for the candidate; undefined if none refused. */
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
  if (followers.length === 0) return toVoteRejection(frame, candidate, first);
  return {
    type: 'hearsLeader',
    voters: followers.map((other) => nameOf(frame, other.voter)),
    leader: nameOf(frame, first.leader),
    candidate: candidate.name,
    ago: Math.max(...followers.map((other) => (other.type === 'hearsLeader' ? other.ago : 0))),
    overdue:
      overdue.length === 0 ? undefined : overdue.every((other) => overdueCause(frame, other) === 'fsync') ? 'fsync' : 'ticks',
    isAnswered: first.isAnswered,
  };
}

/** Why the voter followed its leader beyond the election timeout: it counts ticks, and misses them in fsync, in a pause or with a slow clock. */
function overdueCause({ timing }: Frame, refusal: Refusal): 'fsync' | 'ticks' | undefined {
  if (refusal.type !== 'hearsLeader' || refusal.ago <= timing.electionTimeout) return undefined;
  return refusal.wasBlocked === true ? 'fsync' : 'ticks';
}

/** Converts one voter's refusal, replacing ordinals with names. */
export function toVoteRejection(frame: Frame, candidate: MemberFrame, refusal: Refusal): VoteRejection {
  const voter = nameOf(frame, refusal.voter);
  switch (refusal.type) {
    case 'newerLog': {
      const { term, index, candidateTerm, candidateIndex } = refusal;
      const type = guarantees({ frame }, 'logComparison') ? 'newerLog' : 'comparedLogs';
      return { type, voter, term, index, candidate: candidate.name, candidateTerm, candidateIndex };
    }
    case 'voted':
      return {
        type: guarantees({ frame }, 'voteReset') ? 'voted' : 'hasVote',
        voter,
        term: refusal.term,
        vote: nameOf(frame, refusal.vote),
        candidate: candidate.name,
      };
    case 'laterTerm':
      return { type: 'laterTerm', voter, term: refusal.term, candidate: candidate.name, asked: refusal.asked };
    case 'hearsLeader': {
      if (refusal.leader === refusal.voter) return { type: 'leads', voter, candidate: candidate.name };
      const { ago, isAnswered } = refusal;
      return {
        type: 'hearsLeader',
        voters: [voter],
        leader: nameOf(frame, refusal.leader),
        candidate: candidate.name,
        ago,
        overdue: overdueCause(frame, refusal),
        isAnswered,
      };
    }
  }
}

function nameOf(frame: Frame, ordinal: number): string {
  return frame.members[ordinal - 1]?.name ?? '';
}

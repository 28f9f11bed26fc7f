/**
 * Detects the states of an unsafe run or a forced cluster that Raft rules out. The headline and Now would misread
 * them.
 */

import { isActive, reaches, reachesQuorum } from '../availability/index.ts';
import { activeLeaders } from '../facts/leader.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import type { SafetyBreach } from '../frame/logTypes.ts';
import { logEnd, logTerm, namesOf } from '../frame/lookup.ts';

/** Undefined in every run without unsafe switches. */
export function safetyBreachOf(frame: Frame): SafetyBreach | undefined {
  if (frame.unsafe.length === 0) return undefined;
  const running = frame.members.filter((member) => isActive(frame, member));
  const leaders = activeLeaders(frame).toSorted((a, b) => a.ordinal - b.ordinal);
  for (const leader of leaders) {
    const rivals = leaders.filter(({ term }) => term === leader.term);
    if (rivals.length > 1) return { type: 'sameTerm', leaders: namesOf(rivals), term: leader.term };
  }
  const withQuorum = leaders.filter((leader) => reachesQuorum(frame, leader));
  const disjoint = withQuorum.filter(
    (one) => !frame.members.some((via) => withQuorum.some((other) => areLinked(frame, one, via, other))),
  );
  if (disjoint.length > 1) return { type: 'twoQuorums', leaders: namesOf(disjoint) };
  for (const member of running) {
    const isLatestLeader = member.role === 'leader' && member.term >= frame.lastLedTerm;
    const last = Math.min(logEnd(frame.committed), isLatestLeader ? Number.POSITIVE_INFINITY : member.commitIndex);
    for (let index = member.firstIndex; index <= last; index++) {
      const term = logTerm(frame.committed, index);
      if (term === 0 || term === logTerm(member.log, index)) continue;
      const isCommitted = index <= Math.min(member.commitIndex, logEnd(member.log));
      return { type: isCommitted ? 'diverges' : 'lacks', member: member.name, index, term };
    }
  }
  return undefined;
}

/** Whether two different leaders share a member, through which the older one learns of the newer term. */
function areLinked(frame: Frame, one: MemberFrame, via: MemberFrame, other: MemberFrame): boolean {
  return one !== other && [one, other].every((leader) => leader === via || reaches(frame, leader, via));
}

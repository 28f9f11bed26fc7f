/** Judges the statements about majorities, links and safety that both a change and a condition can make. */
import { deepEqual } from '../../../src/base/index.ts';
import type { SafetyBreach } from '../../../src/view/explainHeadline.ts';
import type { VoterShortage } from '../../../src/view/frame/changeTypes.ts';
import { memberIn, namesOf, type RealMember, type State, termAt } from './realCluster.ts';
import type { Instant } from './realHistory.ts';

/** Otherwise who reaches whom depends on the availability model, which `sim --claims` tests by experiment. */
export const isCountable = ({ after, past }: Instant) => after.isPlain && past.isSafe;

export const wasCountable = (instant: Instant): boolean => isCountable(instant) && instant.before.isPlain && instant.time > 0;

export function checkShortage(stated: VoterShortage, instant: Instant) {
  const real = isCountable(instant) ? shortageIn(instant.after) : stated;
  return {
    type: !isCountable(instant) || !instant.after.hasMajority,
    cause: stated.cause === real.cause,
    names: deepEqual(stated.names, real.names),
    hasLearner: stated.hasLearner === real.hasLearner,
    side: stated.side === real.side,
    have: stated.have === real.have && stated.have < stated.needed,
    needed: stated.needed === real.needed,
    voters: stated.voters === real.voters,
  };
}

export function isCutOff(member: number, lost: 'to' | 'from' | 'majority' | 'replies', instant: Instant): boolean {
  const { leader, voters, reaches, isCut } = instant.after;
  if (!isCountable(instant)) return true;
  if (lost === 'replies' && 2 * voters.filter((voter) => !isCut(member, voter)).length <= voters.length) return false;
  if (lost === 'majority' || lost === 'replies')
    return 2 * voters.filter((voter) => reaches(member, voter)).length <= voters.length;
  return leader !== undefined && (lost === 'to' ? isCut(member, leader.ordinal) : isCut(leader.ordinal, member));
}

/**
 * Whether the member already lacked, before this instant, what it is said to be cut off from. Undefined if that cannot be counted.
 */
export function wasCutOff(member: number, instant: Instant): boolean | undefined {
  const { before, after } = instant;
  if (!wasCountable(instant)) return undefined;
  return after.leader ? !before.reaches(member, after.leader.ordinal) : !before.hasQuorum(member);
}

export function checkMajorityBack({ only }: { readonly only?: readonly string[] }, instant: Instant) {
  const { active, voters, hasQuorum, hasMajority } = instant.after;
  const real = namesOf(active.filter(({ ordinal }) => voters.includes(ordinal) && hasQuorum(ordinal)));
  return { type: !isCountable(instant) || hasMajority, only: !isCountable(instant) || deepEqual(only ?? real, real) };
}

/** The winner had counted all but the deciding vote before this instant, and that one came over a link that works. */
export function areArrivedVotes(voters: readonly string[], leader: string, instant: Instant): boolean {
  const { before, after, past } = instant;
  const winner = memberIn(before, leader);
  if (winner === undefined || !past.isSafe) return voters.includes(leader);
  const counted = namesOf(after.members.filter(({ id }) => winner.campaigns && winner.countedVotes.includes(id)));
  const deciding = after.members.filter(({ name }) => voters.includes(name) && !counted.includes(name) && name !== leader);
  const hasVoted = ({ isUp, term, vote }: RealMember): boolean => !isUp || term > winner.term || vote === winner.id;
  if (!counted.every((name) => voters.includes(name)) || !deciding.every(hasVoted)) return false;
  // A member that resumes finds several votes waiting.
  if (winner.isPaused || !isCountable(instant)) return true;
  return 2 * voters.length > after.voters.length && deciding.every(({ ordinal }) => !before.isCut(ordinal, winner.ordinal));
}

export function isBreach(breach: SafetyBreach, { after, past }: Instant): boolean {
  if (past.isSafe) return false;
  if ('leaders' in breach)
    return breach.leaders
      .map((name) => memberIn(after, name))
      .every((one) => one?.leads && (breach.type !== 'sameTerm' || one.term === breach.term));
  const member = memberIn(after, breach.member);
  return member !== undefined && termAt(member, breach.index) !== breach.term;
}

function shortageIn({ members, voters, learners, running, isCut }: State): VoterShortage {
  const isVoter = ({ ordinal }: RealMember) => voters.includes(ordinal);
  const mostReached = (group: readonly RealMember[]) =>
    Math.max(0, ...group.map(({ ordinal: a }) => group.filter(({ ordinal: b }) => !isCut(a, b) && !isCut(b, a)).length));
  const up = running.filter(isVoter);
  const needed = (voters.length >> 1) + 1;
  const counts = {
    needed,
    voters: voters.length,
    side: undefined,
    hasLearner: running.some(({ ordinal }) => learners.includes(ordinal)),
  };
  const paused = namesOf(members.filter((one) => isVoter(one) && one.isUp && one.isPaused));
  if (up.length < needed) return { ...counts, cause: 'processes', have: up.length, names: paused };
  if (mostReached(up) < needed) return { ...counts, cause: 'links', have: mostReached(up), names: paused };
  const isStalled = mostReached(up.filter((one) => !one.isBlocked || one.syncTime !== 'stall')) < needed;
  return {
    ...counts,
    cause: isStalled ? 'stalledDisk' : 'slowDisk',
    have: mostReached(up.filter(({ isBlocked }) => !isBlocked)),
    names: namesOf(up.filter((one) => one.isBlocked && isStalled === (one.syncTime === 'stall'))),
  };
}

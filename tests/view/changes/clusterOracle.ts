/** Judges the statements about majorities, links and safety that both a change and a condition can make. */
import { deepEqual } from '../../../src/base/index.ts';
import type { SafetyBreach } from '../../../src/view/explainHeadline.ts';
import type { VoterShortage } from '../../../src/view/frame/changeTypes.ts';
import { memberIn, namesOf, type RealMember, type State, termAt } from './realCluster.ts';
import type { Instant } from './realHistory.ts';

/** Otherwise who reaches whom depends on the availability model, which `sim --claims` tests by experiment. */
export const isCountable = ({ after, past }: Instant) => after.isPlain && past.isSafe;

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

export function isCutOff(member: number, lost: 'to' | 'from' | 'majority', instant: Instant): boolean {
  const { leader, voters, reaches, isCut } = instant.after;
  if (!isCountable(instant)) return true;
  if (lost === 'majority') return 2 * voters.filter((voter) => reaches(member, voter)).length <= voters.length;
  return leader !== undefined && (lost === 'to' ? isCut(member, leader.ordinal) : isCut(leader.ordinal, member));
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

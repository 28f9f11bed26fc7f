/** Finds the timeout, the candidacy and the votes of a campaign among the events of a term. */
import type { CausalEvent, EventLog, EventOf, VoteCheck } from '../../sim/index.ts';

export type ElectionTimer = Extract<EventOf<'timer'>, { timer: 'election' }>;

/** Most informative first, as in the headline. */
const REFUSALS: readonly VoteCheck['type'][] = ['logBehind', 'alreadyVoted', 'staleTerm', 'leaderAlive'];

/** From the end of a campaign, by way of the response and the voter's fsync. */
const MAX_STEPS_TO_VOTE = 6;

export function candidacyOf(events: readonly CausalEvent[], member: number, term: number): EventOf<'role'> | undefined {
  return roleChanges(events, member).find(({ after }) => after.role === 'StateCandidate' && after.term === term);
}

export function roleChanges(events: readonly CausalEvent[], member: number): EventOf<'role'>[] {
  return events.filter((event) => event.kind === 'role').filter((event) => event.member === member);
}

/** The timeout with which a member last began to campaign for `term`. */
export function lastTimer(events: readonly CausalEvent[], member: number, term: number, until: number): ElectionTimer | undefined {
  return events
    .filter((event): event is ElectionTimer => event.kind === 'timer' && event.timer === 'election')
    .findLast((timer) => timer.member === member && timer.term === term - 1 && timer.at <= until);
}

/** The vote whose arrival ended a campaign. */
export function decisiveVote(log: EventLog, end: EventOf<'role'>): EventOf<'vote'> | undefined {
  return log.chainOf(end, MAX_STEPS_TO_VOTE).find((event) => event.kind === 'vote');
}

/** The refusals that a candidate has had since it began, the most informative first. */
export function refusalsOf(events: readonly CausalEvent[], begin: Pick<ElectionTimer, 'member' | 'at'>): EventOf<'vote'>[] {
  return events
    .filter((event) => event.kind === 'vote')
    .filter((vote) => vote.candidate === begin.member && vote.at >= begin.at && vote.outcome !== 'granted')
    .sort((a, b) => REFUSALS.indexOf(a.check.type) - REFUSALS.indexOf(b.check.type) || isOwnVote(a) - isOwnVote(b));
}

/** A rival's vote for itself explains less than a vote that either could have got. */
function isOwnVote({ member, check }: EventOf<'vote'>): number {
  return check.type === 'alreadyVoted' && check.vote === member ? 1 : 0;
}

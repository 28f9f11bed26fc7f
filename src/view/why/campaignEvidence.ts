/** Chooses the summary of a campaign, and tabulates each voter's timer, last entry and vote. Raft §5.2, §5.4.1. */
import type { CausalEvent, EventOf } from '../../sim/index.ts';
import { candidacyOf, decisiveVote, type ElectionTimer, lastTimer, refusalsOf, roleChanges } from './campaignEvents.ts';
import { type ClusterState, clusterStateAt, followsRaft, isWin, votersOf, type WhyContext } from './clusterState.ts';
import type { BallotRow, ShortAnswer } from './evidence.ts';
import { absenceOf } from './obstacles.ts';
import type { ReasonOf } from './reasons.ts';

interface Campaign {
  readonly events: readonly CausalEvent[];
  readonly term: number;
  /** The candidate's timeout, or the candidacy with which a handover began. */
  readonly begin: ElectionTimer | EventOf<'role'>;
  /** The cluster just before `begin`. */
  readonly cluster: ClusterState;
  readonly isPreVote: boolean;
  /** The events of the previous term, if it had candidates and no winner. */
  readonly failedTerm: readonly CausalEvent[];
}

/** Only a campaign that was won has a summary. @param events those of the term */
export function summarizeCampaign(context: WhyContext, events: readonly CausalEvent[], member: number, term: number): ShortAnswer {
  const { source, log, time } = context;
  const win = roleChanges(events, member).find((event) => isWin(event, term));
  const candidacy = candidacyOf(events, member, term);
  const begin = candidacy?.reason === 'transfer' ? candidacy : lastTimer(events, member, term, candidacy?.at ?? time);
  if (begin === undefined) return {};
  const cluster = clusterStateAt(source, Math.max(1, begin.at));
  const config = win?.config ?? cluster.members.get(member)?.config;
  if (config === undefined) return {};
  const campaign: Campaign = {
    events,
    term,
    begin,
    cluster,
    isPreVote: candidacy === undefined,
    failedTerm: failedTermBefore(context, begin),
  };
  const atRequest = clusterStateAt(source, Math.min(time, (candidacy ?? begin).at + 1));
  const decisive = win && decisiveVote(log, win);
  // The votes that won come first, so that the decisive one stands at the majority's count.
  const counted = win?.tally.granted.filter((voter) => voter !== decisive?.member) ?? [];
  const voters = new Set([member, ...counted, decisive?.member ?? member, ...votersOf(config, member)]);
  const rows = [...voters].map((voter): BallotRow => {
    const answer = answerOf(campaign, voter);
    // A single voter has appended its no-op entry by the end of the instant.
    const state = (voter === member ? cluster : atRequest).members.get(voter);
    const isLate = answer?.outcome === 'granted' && win !== undefined && !counted.includes(voter);
    const weight = isLate ? 'late' : undefined;
    return {
      member: voter,
      timer: state?.isPaused === false ? timerOf(campaign, voter) : undefined,
      last: answer && 'ownLast' in answer.check ? answer.check.ownLast : state && { term: state.lastTerm, index: state.lastIndex },
      vote: voteOf(campaign, voter, answer) ?? absenceOf(atRequest, voter, member),
      weight: decisive?.member === voter && !decisive.isPreVote ? 'decisive' : weight,
    };
  });
  const evidence = { type: 'ballots', isPreVote: campaign.isPreVote, rows } as const;
  if (win === undefined || !followsRaft(context)) return { evidence };
  const start = startOf(campaign, rows);
  return { summary: [{ type: 'wonCampaign', winner: member, start, shuttingDown: leaderShuttingDown(campaign) }], evidence };
}

function leaderShuttingDown({ cluster, begin }: Campaign): number | undefined {
  const leader = cluster.members.get(begin.member)?.lead ?? 0;
  return cluster.model.frame.members[leader - 1]?.ending === 'shuttingDown' ? leader : undefined;
}

function failedTermBefore({ log }: WhyContext, begin: Campaign['begin']): readonly CausalEvent[] {
  if (begin.kind !== 'timer' || begin.lead !== 0) return [];
  const events = log.eventsOfTerm(begin.term, begin.at, begin.member);
  const hasCandidate = events.some(
    (event) => event.kind === 'role' && event.after.role === 'StateCandidate' && event.after.term === begin.term,
  );
  return hasCandidate && !events.some((event) => isWin(event, begin.term)) ? events : [];
}

/** When a voter's timer expired in this election, if that was no later than the candidate's. */
function attemptTime({ events, term, begin, cluster, failedTerm }: Campaign, voter: number): number | undefined {
  const state = cluster.members.get(voter);
  const attempt = lastTimer(events, voter, term, begin.at);
  // A timeout from before the voter last heard from a leader belongs to another election.
  if (attempt && attempt.at >= (state?.leaderHeardAt ?? cluster.members.get(begin.member)?.leaderHeardAt ?? 0)) return attempt.at;
  // After the candidate's own failure, the race has begun anew.
  if (candidacyOf(failedTerm, begin.member, term - 1)) return undefined;
  if (candidacyOf(failedTerm, voter, term - 1)) return lastTimer(failedTerm, voter, term - 1, begin.at)?.at;
  const campaignsInOtherTerm = state?.role === 'StateCandidate' || state?.role === 'StatePreCandidate';
  return campaignsInOtherTerm ? cluster.model.frame.members[voter - 1]?.timerFrom : undefined;
}

function timerOf(campaign: Campaign, voter: number): BallotRow['timer'] {
  const { begin, cluster } = campaign;
  const state = cluster.members.get(voter);
  if (state?.role === 'StateLeader') return 'leader';
  if (begin.kind !== 'timer') return undefined;
  if (voter === begin.member) return { timeout: begin.isForced ? 0 : begin.timeout };
  const dueAt = attemptTime(campaign, voter) ?? state?.electionAt;
  return dueAt ? { lag: dueAt - begin.at } : undefined;
}

function answerOf({ events, begin, isPreVote }: Campaign, voter: number): EventOf<'vote'> | undefined {
  return events
    .filter((event) => event.kind === 'vote')
    .find(
      (vote) => vote.member === voter && vote.candidate === begin.member && vote.isPreVote === isPreVote && vote.at >= begin.at,
    );
}

function voteOf(
  { events, term, begin, isPreVote }: Campaign,
  voter: number,
  answer: EventOf<'vote'> | undefined,
): BallotRow['vote'] {
  if (voter === begin.member) return voter;
  const check = answer?.check;
  if (check?.type === 'voteGranted') return begin.member;
  if (check !== undefined) return check.type === 'alreadyVoted' ? check.vote : check.type;
  return isPreVote
    ? undefined
    : roleChanges(events, voter).find(({ after }) => after.term === term && after.vote !== 0)?.after.vote;
}

function startOf(campaign: Campaign, rows: readonly BallotRow[]): ReasonOf<'wonCampaign'>['start'] {
  const { events, begin, failedTerm } = campaign;
  if (rows.length === 1) return 'alone';
  if (begin.kind !== 'timer') return 'transfer';
  const attempts = rows.slice(1).map(({ member }) => ({ member, at: attemptTime(campaign, member) ?? Number.POSITIVE_INFINITY }));
  const [rival] = attempts.sort((a, b) => a.at - b.at);
  if (rival !== undefined && rival.at <= begin.at) {
    const refusals = refusalsOf([...failedTerm, ...events], rival);
    const check = refusals[0]?.check.type;
    const cause = check === 'logBehind' || check === 'leaderAlive' ? check : 'tooFewVotes';
    const voters = refusals.filter((refusal) => refusal.check.type === cause).map(({ member }) => member);
    return { rival: rival.member, isTie: rival.at === begin.at, cause, voters: [...new Set(voters)].sort() };
  }
  if (begin.isForced) return 'forced';
  return failedTerm.length > 0 ? 'retry' : 'first';
}

/** Explains a member's latest change of one kind, and the outcome of its campaign, whatever its role has become since. */
import type { EventOf } from '../../sim/index.ts';
import { candidacyOf, refusalsOf, roleChanges } from './campaignEvents.ts';
import { summarizeCampaign } from './campaignEvidence.ts';
import { faultBehind, repairOf } from './causes.ts';
import { clusterStateAt, isWin, votersOf, type WhyContext } from './clusterState.ts';
import { electionOf } from './election.ts';
import { causeOf, reasonOf } from './eventReasons.ts';
import { datedRow, type EventRow, eventEvidence, rowOf } from './evidence.ts';
import { missingQuorum } from './obstacles.ts';
import type { Reason } from './reasons.ts';
import type { PartialAnswer, RoleChange } from './subject.ts';

const MATCHES: Readonly<Record<RoleChange, (event: EventOf<'role'>) => boolean>> = {
  steppedDown: ({ before, after }) => before.role === 'StateLeader' && after.role !== 'StateLeader',
  follows: ({ before, after }) => after.role === 'StateFollower' && after.lead !== 0 && after.lead !== before.lead,
  campaigns: ({ reason }) => reason === 'timeout' || reason === 'transfer',
};

/** Looks no further back than the member's start. */
function lastChange({ log, time }: WhyContext, member: number, change: RoleChange): EventOf<'role'> | undefined {
  for (let last = log.lastRoleChange(member, time, 'any'); last !== undefined; last = log.lastRoleChange(member, last.at, 'any')) {
    const found = roleChanges([...log.between(last.at, last.at + 1)], member).findLast(MATCHES[change]);
    if (found !== undefined || last.reason === 'boot') return found;
  }
  return undefined;
}

export function explainRoleChange(context: WhyContext, member: number, change: RoleChange): PartialAnswer | undefined {
  const { log } = context;
  const event = lastChange(context, member, change);
  if (event === undefined) return undefined;
  const { term, lead: leader } = event.after;
  const cause = causeOf(log, event);
  const own = reasonOf(log, event);
  const answer = { question: { type: 'roleChange', member, change, leader }, reasons: [own], cause: event.cause } as const;
  if (cause?.kind === 'timer') {
    const heard = cause.timer === 'election' && cause.lead !== 0 && !cause.isForced ? log.get(cause.resetBy) : undefined;
    const outcome: Reason = { type: 'roleChanged', member, term, role: event.after.role, occurredAt: event.at };
    const faults = [faultBehind(context, event), ...(cause.timer === 'checkQuorum' ? quorumFaults(context, cause) : [])];
    const evidence = eventEvidence([{ at: event.at, reason: outcome }, rowOf(log, heard), ...faults]);
    return { ...answer, summary: [reasonOf(log, change === 'campaigns' ? cause : event)], evidence };
  }
  const previous = log.lastRoleChange(member, event.at, 'any');
  const rows = [repairOf(context, [member], previous?.at ?? 0, event.at), rowOf(log, cause)];
  if (change === 'steppedDown' && event.reason === 'higherTerm') {
    const evidence = eventEvidence([faultBehind(context, event), ...rows, rowOf(log, event)]);
    return { ...answer, summary: [{ type: 'principle', name: 'higherTermWins' }], evidence };
  }
  if (change !== 'follows') return answer;
  const summary: Reason[] = [{ type: 'principle', name: 'followsHeartbeat' }];
  return { ...answer, summary, evidence: eventEvidence([rowOf(log, previous), ...rows]) };
}

/** The faults that together made a leader's quorum check fail. */
function quorumFaults(
  { source }: WhyContext,
  check: Extract<EventOf<'timer'>, { timer: 'checkQuorum' }>,
): readonly (EventRow | undefined)[] {
  const cluster = clusterStateAt(source, check.at);
  const state = cluster.members.get(check.member);
  const obstacle = state && missingQuorum(cluster, state, 'MsgHeartbeat');
  return obstacle?.reasons.map(datedRow) ?? [];
}

/** Undefined if the member has not campaigned for that term. */
export function explainCampaign(context: WhyContext, member: number, askedTerm: number | undefined): PartialAnswer | undefined {
  const { source, log, time } = context;
  const term = askedTerm ?? (lastChange(context, member, 'campaigns')?.before.term ?? -1) + 1;
  const events = log.eventsOfTerm(term, time, member);
  const changes = roleChanges(events, member);
  const short = summarizeCampaign(context, events, member, term);
  const question = { type: 'campaign', member, term } as const;
  const win = changes.find((event) => isWin(event, term));
  if (win !== undefined)
    return {
      question: { ...question, outcome: 'won' },
      reasons: [reasonOf(log, win)],
      cause: win.cause,
      election: electionOf(win),
      ...short,
    };

  const begin = changes.findLast((event) => MATCHES.campaigns(event) && event.before.term === term - 1);
  if (begin === undefined) return undefined;
  const [refusal, ...otherRefusals] = refusalsOf(events, begin);
  const cluster = clusterStateAt(source, Math.min(time, begin.at + 1));
  const state = cluster.members.get(member);
  const obstacles = (state && missingQuorum(cluster, state)?.reasons) ?? [];
  const decisive = refusal ?? changes.find(({ at, after }) => at > begin.at && after.role === 'StateFollower') ?? begin;
  const reasons = [...obstacles.map((reason) => ({ ...reason, asOf: cluster.time })), reasonOf(log, decisive)];
  const alsoRefused = refusal && obstacles.length === 0 ? sameRefusals(refusal, otherRefusals) : undefined;
  const answer = { reasons, cause: decisive.cause, summary: alsoRefused && [...reasons, alsoRefused], ...short };
  const candidates = votersOf(begin.config, member).filter((voter) => candidacyOf(events, voter, term));
  if (candidates.length < 2 || !candidates.includes(member) || events.some((event) => isWin(event, term)))
    return { question: { ...question, outcome: 'lost' }, ...answer };
  return { question: { ...question, outcome: 'split' }, ...answer, summary: [{ type: 'votesSplit', candidates }] };
}

/** Undefined unless other voters refused in the same way as the first. */
function sameRefusals(first: EventOf<'vote'>, others: readonly EventOf<'vote'>[]): Reason | undefined {
  const same = others.filter(({ check, isPreVote }) => check.type === first.check.type && isPreVote === first.isPreVote);
  const voters = [...new Set(same.map(({ member }) => member))].filter((voter) => voter !== first.member).sort((a, b) => a - b);
  return voters.length === 0 ? undefined : { type: 'alsoRefused', voters, isIgnored: first.outcome === 'ignored' };
}

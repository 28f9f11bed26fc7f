/** Answers a `WhySubject` from a history's causal event log: the reasons, their rules, and the chain of causes. */
import { unreachable } from '../../base/index.ts';
import { type CausalEvent, type EventLog, type EventOf, eventLogOf } from '../../sim/index.ts';
import { explainCall, explainResponse } from './call.ts';
import { chainFrom, directCause } from './causes.ts';
import { explainAlarm, explainFaults, explainLag, explainQuorum } from './cluster.ts';
import type { WhyContext, WhySource } from './clusterState.ts';
import { electionOf, explainElection, explainNoElection, explainNoLeader, explainRole, explainTerm } from './election.ts';
import { explainEntry } from './entry.ts';
import { causeOf, earlierVote, reasonOf, responseReason } from './eventReasons.ts';
import { type DatedReason, defaultEvidence, defaultSummary, type EventRow, withNetworkEffects } from './evidence.ts';
import { decisionOptionEffects } from './optionEffects.ts';
import { explainCampaign, explainRoleChange } from './roleChanges.ts';
import { citationOf } from './rules.ts';
import type { PartialAnswer, WhyAnswer, WhyQuestion, WhyStatement, WhySubject } from './subject.ts';

/** Allows for a proposal that a deposed leader has forwarded. */
const MAX_STEPS_TO_EXPIRY = 8;

/**
 * Undefined if the subject does not exist before `time`.
 *
 * @param wholeChain follow the causes to their root, which may replay much of the run
 */
export function answerWhy(source: WhySource, time: number, subject: WhySubject, wholeChain: boolean): WhyAnswer | undefined {
  const log = eventLogOf(source.history);
  const context: WhyContext = { source, log, time };
  const finding = find(context, subject);
  if (finding === undefined) return undefined;
  const { question, reasons, cause, election, optionEffects = reasons.flatMap(decisionOptionEffects) } = finding;
  const summary = finding.summary?.length ? finding.summary : defaultSummary(reasons);
  const chain = cause === null ? [] : chainFrom(context, cause, wholeChain);
  // A member applies every committed entry, so that step explains nothing.
  const isDirectCauseListed = cause !== null && log.get(cause)?.kind !== 'apply';
  const causes = chain.map(({ reason }) => reason).filter(({ type }, i) => (i === 0 ? isDirectCauseListed : type === 'action'));
  return {
    question,
    summary: summary.map(statementOf),
    evidence: withNetworkEffects(context, finding.evidence ?? defaultEvidence(finding, causes, summary)),
    statements: reasons.map(statementOf),
    chain,
    election,
    optionEffects,
  };
}

function statementOf({ asOf, ...reason }: DatedReason): WhyStatement {
  return { reason, rule: citationOf(reason), asOf };
}

function find(context: WhyContext, subject: WhySubject): PartialAnswer | undefined {
  const { log } = context;
  switch (subject.type) {
    case 'role':
      return explainRole(context, subject.member);
    case 'roleChange':
      return explainRoleChange(context, subject.member, subject.change);
    case 'campaign':
      return explainCampaign(context, subject.member, subject.term);
    case 'term':
      return explainTerm(context, subject.member);
    case 'election':
      return explainElection(context, subject.term, subject.other);
    case 'noLeader':
      return explainNoLeader(context);
    case 'noElection':
      return explainNoElection(context);
    case 'quorum':
      return explainQuorum(context, subject.member);
    case 'lag':
      return explainLag(context, subject.leader, subject.member);
    case 'alarm':
      return explainAlarm(context, subject.member);
    case 'faults':
      return explainFaults(context);
    case 'entry':
      return explainEntry(context, { term: subject.term, index: subject.index });
    case 'call':
      return explainCall(context, subject.call);
    case 'response':
      return explainResponse(context, log.eventsOfCall(subject.call, context.time));
    case 'event':
      return explainEvent(context, log.get(subject.ref));
    case 'flight':
      return explainFlight(context, subject.flight, subject.sentAt);
    case 'watchEvent':
      return explainWatchEvent(context, subject.call, subject.revision, subject.key);
    case 'lease':
      return explainEvent(context, findExpiry(context, subject.term, subject.index));
    default:
      return unreachable(subject);
  }
}

function explainEvent(context: WhyContext, event: CausalEvent | undefined): PartialAnswer | undefined {
  const { log } = context;
  if (event === undefined) return undefined;
  // The receipt of a vote request is explained by the vote, and a stream message by the response that it delivers.
  const explained = voteOn(log, event) ?? (event.kind === 'delivery' ? causeOf(log, event) : undefined) ?? event;
  const reason = reasonOf(log, explained);
  const questions: Partial<Record<typeof reason.type, WhyQuestion>> = {
    sent: { type: 'sent' },
    lost: { type: 'lost' },
    messageFault: { type: 'messageFault' },
    watchEvent: { type: 'watchEvent' },
    leaseExpired: { type: 'lease' },
  };
  return {
    question:
      explained.kind === 'vote'
        ? { type: 'vote', outcome: explained.outcome, isPreVote: explained.isPreVote }
        : (questions[reason.type] ?? { type: 'event' }),
    reasons: [reason],
    cause: (explained.kind === 'vote' ? earlierVote(log, explained) : undefined) ?? directCause(context, event),
    moreRows: event.kind === 'leaseExpiry' ? expiryRows(event) : [],
    election: event.kind === 'role' && event.reason === 'elected' ? electionOf(event) : undefined,
  };
}

function expiryRows({ member, expiredAt, at }: EventOf<'leaseExpiry'>): EventRow[] {
  return [
    { at: expiredAt, reason: { type: 'ttlRanOut' } },
    { at, reason: { type: 'revokeProposed', leader: member } },
  ];
}

/** The decision on a vote request, if `event` is the receipt of one. */
function voteOn(log: EventLog, event: CausalEvent): CausalEvent | undefined {
  const isVoteRequest = event.kind === 'receive' && ['MsgVote', 'MsgPreVote'].includes(event.message.type);
  return isVoteRequest ? log.effectsOf(event, event.at + 1).find(({ kind }) => kind === 'vote') : undefined;
}

function explainFlight(context: WhyContext, id: number, sentAt: number): PartialAnswer | undefined {
  const { log, time } = context;
  const flight = log.flightOf(id, sentAt);
  if (flight === undefined) return undefined;
  const { loss, message } = flight;
  if (loss !== undefined && loss.at < time) return explainEvent(context, loss);
  // A response to a vote request is explained by the voter's decision.
  const origin = log.get(message.origin);
  const isVoteResponse =
    message.kind === 'message' && !message.isCopy && ['MsgVoteResp', 'MsgPreVoteResp'].includes(message.message.type);
  const sending = explainEvent(context, isVoteResponse && origin !== undefined ? origin : message);
  const fault = flight.faults.findLast(({ at }) => at < time);
  const finding = explainEvent(context, fault);
  return finding === undefined ? sending : { ...finding, reasons: [...finding.reasons, ...(sending?.reasons ?? [])] };
}

function explainWatchEvent(
  { source: { history }, log, time }: WhyContext,
  call: number,
  revision: number,
  key?: string,
): PartialAnswer | undefined {
  const received = history.watchEvents.get(call)?.find(({ event }) => event.kv.modRevision === revision);
  if (received === undefined || received.time >= time) return undefined;
  const sentAt = received.time - history.run.kernel.scenario.clientLatency;
  for (const event of log.between(sentAt, received.time)) {
    if (event.kind !== 'response' || event.call !== call || event.response?.type !== 'watch') continue;
    if (!event.response.events.some(({ kv }) => kv.modRevision === revision)) continue;
    const reason = { ...responseReason(event, causeOf(log, event), revision, key), occurredAt: event.at };
    return { question: { type: 'watchEvent' }, reasons: [reason], cause: event.cause };
  }
  return undefined;
}

/** The expiry that led to an entry. It precedes the leader's append and its proposal. */
function findExpiry({ log, time }: WhyContext, term: number, index: number): CausalEvent | undefined {
  const [append] = log.eventsOfEntry(term, index, time);
  return append && log.chainOf(append, MAX_STEPS_TO_EXPIRY).find(({ kind }) => kind === 'leaseExpiry');
}

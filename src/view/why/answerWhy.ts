/** Answers a `WhySubject` from a history's causal event log: the reasons, their rules, and the chain of causes. */
import { formatHex, type Id64, unreachable } from '../../base/index.ts';
import { type CausalEvent, type EventLog, eventLogOf, type History, type InlineRun } from '../../sim/index.ts';
import { explainCall } from './call.ts';
import type { WhyContext } from './clusterState.ts';
import { electionOf, explainElection, explainRole, explainTerm } from './election.ts';
import { explainEntry } from './entry.ts';
import { causeOf, reasonOf, responseReason } from './eventReasons.ts';
import { ruleOf } from './rules.ts';
import type { Finding, WhyAnswer, WhyQuestion, WhySubject } from './subject.ts';

/**
 * Undefined if the subject does not exist before `time`.
 *
 * @param wholeChain follow the causes to their root, which may replay much of the run
 */
export function answerWhy(history: History, time: number, subject: WhySubject, wholeChain: boolean): WhyAnswer | undefined {
  const log = eventLogOf(history);
  const finding = find({ history, log, time }, subject);
  if (finding === undefined) return undefined;
  const { question, reasons, cause, election } = finding;
  const causes = cause === null ? [] : wholeChain ? log.chainOf(cause) : log.chainOf(cause, 1);
  return {
    question,
    statements: reasons.map(({ asOf, ...reason }) => ({ reason, rule: ruleOf(reason), asOf })),
    chain: causes.map((event) => ({ ref: { id: event.id, at: event.at }, reason: reasonOf(log, event) })),
    hasEarlierCauses: (causes[0]?.cause ?? null) !== null,
    election,
  };
}

function find(context: WhyContext, subject: WhySubject): Finding | undefined {
  const { log } = context;
  switch (subject.type) {
    case 'role':
      return explainRole(context, subject.member);
    case 'term':
      return explainTerm(context, subject.member);
    case 'election':
      return explainElection(context, subject.term, subject.other);
    case 'entry':
      return explainEntry(context, { term: subject.term, index: subject.index });
    case 'call':
      return explainCall(context, subject.call);
    case 'event':
      return explainEvent(log, log.get(subject.ref));
    case 'flight':
      return explainFlight(context, subject.flight, subject.sentAt);
    case 'watchEvent':
      return explainWatchEvent(context, subject.call, subject.revision);
    case 'lease':
      return explainEvent(log, findExpiry(context, subject.id));
    default:
      return unreachable(subject);
  }
}

function explainEvent(log: EventLog, event: CausalEvent | undefined): Finding | undefined {
  if (event === undefined) return undefined;
  // The receipt of a vote request is explained by the vote, and a stream message by the response that it delivers.
  const isVoteRequest = event.kind === 'receive' && ['MsgVote', 'MsgPreVote'].includes(event.message.type);
  const vote = isVoteRequest ? log.effectsOf(event, event.at + 1).find(({ kind }) => kind === 'vote') : undefined;
  const explained = vote ?? (event.kind === 'delivery' ? causeOf(log, event) : undefined) ?? event;
  const reason = reasonOf(log, explained);
  const questions: Partial<Record<typeof reason.type, WhyQuestion>> = {
    sent: { type: 'sent' },
    lost: { type: 'lost' },
    watchEvent: { type: 'watchEvent' },
    leaseExpired: { type: 'lease' },
  };
  return {
    question:
      reason.type === 'vote'
        ? { type: 'vote', outcome: reason.outcome, isPreVote: reason.isPreVote }
        : (questions[reason.type] ?? { type: 'event' }),
    reasons: [reason],
    cause: event.cause,
    election: event.kind === 'role' && event.reason === 'elected' ? electionOf(event) : undefined,
  };
}

function explainFlight({ log, time }: WhyContext, id: number, sentAt: number): Finding | undefined {
  const flight = log.flightOf(id, sentAt);
  if (flight === undefined) return undefined;
  const { message, loss } = flight;
  if (loss !== undefined && loss.at < time) return explainEvent(log, loss);
  // A response to a vote request is explained by the voter's decision.
  const origin = log.get(message.origin);
  const isVoteResponse = message.kind === 'message' && ['MsgVoteResp', 'MsgPreVoteResp'].includes(message.message.type);
  return explainEvent(log, isVoteResponse && origin !== undefined ? origin : message);
}

function explainWatchEvent({ log, time }: WhyContext, call: number, revision: number): Finding | undefined {
  const carries = (event: CausalEvent) =>
    event.kind === 'response' &&
    event.call === call &&
    event.response?.type === 'watch' &&
    event.response.events.some(({ kv }) => kv.modRevision === revision);
  const events = log.eventsOfCall(call, time);
  // Of a long stream, only the first and the latest events are listed.
  const response = events.findLast(carries) ?? firstOf(log.between(events[0]?.at ?? time, time), carries);
  if (response?.kind !== 'response') return undefined;
  return {
    question: { type: 'watchEvent' },
    reasons: [responseReason(response, causeOf(log, response), revision)],
    cause: response.cause,
  };
}

/** The expiry of a lease. The search begins at the last checkpoint in which no member had found it expired. */
function findExpiry({ history, log, time }: WhyContext, id: string): CausalEvent | undefined {
  const isLive = ({ hosts }: InlineRun) => {
    const members = [...hosts.values()].map(({ member }) => member);
    const has = (ids: Iterable<Id64>) => [...ids].some((lease) => formatHex(lease) === id);
    return members.some(({ lessor }) => has(lessor.endsAt.keys())) && !members.some(({ lessor }) => has(lessor.revoking.keys()));
  };
  const from = history.checkpoints.findLast((run) => run.kernel.now < time && isLive(run))?.kernel.now ?? 0;
  return firstOf(log.between(from, time), (event) => event.kind === 'leaseExpiry' && formatHex(event.lease) === id);
}

function firstOf(events: Iterable<CausalEvent>, matches: (event: CausalEvent) => boolean): CausalEvent | undefined {
  for (const event of events) if (matches(event)) return event;
  return undefined;
}

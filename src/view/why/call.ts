/** Explains why a client's request is waiting, or how it ended. */

import { truncate } from '../../base/index.ts';
import { type CausalEvent, callLabel, type EventLog, type EventOf } from '../../sim/index.ts';
import { leaderWithQuorum } from '../facts/leader.ts';
import { delayOf, type RequestDelay } from '../facts/requestStory.ts';
import { isDownloaded } from '../requests/requestReport.ts';
import { compareReport } from '../requests/txnReport.ts';
import { type ClusterState, clusterStateAt, followsRaft, type WhyContext, winOf } from './clusterState.ts';
import { firstCommit, superseded } from './entry.ts';
import { keepsDisks, summarizeCommit, summarizeLoss, summarizeWait } from './entryEvidence.ts';
import { causeOf, reasonOf } from './eventReasons.ts';
import { type DatedReason, defaultSummary, type Evidence, eventEvidence, rowOf, type ShortAnswer } from './evidence.ts';
import { summarizeMissingWrite } from './missingWrite.ts';
import { requestFaults } from './obstacles.ts';
import type { Principle, Reason } from './reasons.ts';
import { oldLeaderFaultOf, setbackOf } from './setback.ts';
import type { PartialAnswer, WhyQuestion } from './subject.ts';
import { entryOf, lostWrite, waitingStatus } from './waitingCall.ts';

type CallQuestion = Extract<WhyQuestion, { type: 'call' }>;

/** The headline says where a request waits, so the answer gives the rule that keeps it there. By reason or by request state. */
const WAIT_PRINCIPLES: Readonly<Record<string, Principle | undefined>> = {
  notResent: 'neverResent',
  noLeader: 'needsLeader',
  readIndex: 'readNeedsMajority',
  reconnecting: 'retriesEndpoints',
  paused: 'pauseLooksSlow',
};

/** A question quotes this many characters of its command. */
const MAX_COMMAND_LENGTH = 24;

/** Undefined if the call has not begun yet. */
export function explainCall(context: WhyContext, call: number): PartialAnswer | undefined {
  const { source, log, time } = context;
  const events = log.eventsOfCall(call, time);
  const [begin] = events;
  if (begin === undefined) return undefined;
  const end = events.find((event) => event.kind === 'end');
  if (end === undefined) {
    const cluster = clusterStateAt(source, time);
    const status = waitingStatus(log, cluster, call, events);
    const question = questionOf(events, status.reasons[0]?.type === 'watching' ? 'open' : 'waiting');
    return { question, ...status, ...summarizeWaiting(context, cluster, events, status.reasons) };
  }
  // The client cancels a watch that its member has refused or ended.
  if (events.some(isWatchRefusal)) return explainResponse(context, events);
  const question = questionOf(events, isDownloaded(events) ? 'ok' : end.outcome.type);
  const decisive = decisiveEvent(log, end);
  const reasons: DatedReason[] = [reasonOf(log, decisive)];
  if (question.state === 'ok') return explainResponse(context, events) ?? { question, reasons, cause: decisive.cause };
  const trigger = decisive.kind === 'response' ? causeOf(log, decisive) : decisive;
  let cause = decisive.cause ?? begin;
  let short: ShortAnswer = {};
  if (trigger?.kind === 'timer') {
    const earlier = events.filter(({ at }) => at < trigger.at);
    const cluster = clusterStateAt(source, trigger.at);
    const status = waitingStatus(log, cluster, call, earlier);
    // That the write is lost remains true, and is said once, as its later fate.
    const past = status.reasons.filter(({ type }) => type !== 'superseded');
    reasons.push(...past.map((reason) => ('occurredAt' in reason ? reason : { ...reason, asOf: trigger.at })));
    cause = status.cause ?? cause;
    // The question already says that the time ran out.
    short = summarizeWaiting({ ...context, time: trigger.at }, cluster, earlier, reasons.slice(1));
  }
  const moreRows = trigger?.kind === 'timer' ? [rowOf(log, begin)] : [];
  return { question, reasons: [...reasons, ...laterFate(context, events, decisive)], cause, moreRows, ...short };
}

function isWatchRefusal(event: CausalEvent): boolean {
  return event.kind === 'response' && event.response?.type === 'watch' && event.response.canceled;
}

function questionOf([begin]: readonly CausalEvent[], state: CallQuestion['state']): CallQuestion {
  const action = begin && 'action' in begin ? begin.action : undefined;
  return { type: 'call', state, command: action?.type === 'call' ? truncate(callLabel(action), MAX_COMMAND_LENGTH) : '' };
}

function summarizeWaiting(
  context: WhyContext,
  cluster: ClusterState,
  events: readonly CausalEvent[],
  reasons: readonly DatedReason[],
): ShortAnswer {
  const { summary, evidence } = summarizeWrite(context, cluster, events);
  if (summary !== undefined) return { summary, evidence };
  const name = reasons.map((reason) => WAIT_PRINCIPLES[reason.type === 'waits' ? reason.state.type : reason.type]).find(Boolean);
  const disk = reasons.find(({ type }) => type === 'slowDisk');
  if (disk !== undefined) return { summary: [disk], evidence };
  if (name === undefined || !followsRaft(context)) return { summary: defaultSummary(reasons), evidence };
  if (name === 'needsLeader' && leaderWithQuorum(cluster.model.frame) !== undefined)
    return { summary: [{ type: 'principle', name: 'needsOwnLeader' }], evidence };
  const obstacle = reasons.find(({ type }) => type === 'noQuorum' || type === 'leaderUnreachable');
  const principle: Reason = { type: 'principle', name };
  return { summary: obstacle ? [obstacle, principle] : [principle], evidence };
}

/** Empty unless the request waits for the commit of its entry. */
function summarizeWrite(context: WhyContext, cluster: ClusterState, events: readonly CausalEvent[]): ShortAnswer {
  const entry = entryOf(events);
  if (entry === undefined) return {};
  const history = context.log.eventsOfEntry(entry.term, entry.index, cluster.time, entry);
  if (firstCommit(history) !== undefined) return {};
  if (!superseded(cluster, entry)?.isFinal) return summarizeWait(cluster, entry, history);
  return { ...summarizeLoss(context, cluster, entry, history), summary: [{ type: 'principle', name: 'neverAnswered' }] };
}

function summarizeSuccess(context: WhyContext, events: readonly CausalEvent[], response: EventOf<'response'>): ShortAnswer {
  const { source, log, time } = context;
  const entry = entryOf(events);
  if (entry !== undefined)
    return summarizeCommit(context, entry, log.eventsOfEntry(entry.term, entry.index, time, entry), response);
  const request = events.findLast((event) => event.kind === 'request');
  const missingWrite = request && summarizeMissingWrite(context, request, response);
  if (missingWrite !== undefined) return missingWrite;
  const steps = events.filter(({ kind }) => ['arrival', 'readIndex', 'readConfirmed'].includes(kind));
  const rows = steps.slice(-3).map((event) => rowOf(log, event));
  const trigger = causeOf(log, response);
  if (followsRaft(context) && steps.some(({ kind }) => kind === 'readConfirmed'))
    return {
      summary: [{ type: 'principle', name: keepsDisks(context) ? 'readsAfterConfirmation' : 'readsOwnLog' }],
      evidence: eventEvidence([...rows, rowOf(log, response)]),
    };
  if (trigger?.kind !== 'arrival' || response.response?.type !== 'range') return { evidence: eventEvidence(rows) };
  const cluster = clusterStateAt(source, response.at);
  const fault = requestFaults(cluster, 'MsgApp', cluster.model.frame.lastLeader, [response.member])?.cause;
  return {
    summary: [{ type: 'localRead', member: response.member, applied: trigger.state.applied }],
    evidence: eventEvidence([rowOf(log, fault ? log.get(fault) : undefined), ...rows, rowOf(log, response)]),
  };
}

/** Undefined unless the call has a response. Its delay, or else a fault that it got past, takes the summary's second sentence. */
export function explainResponse(context: WhyContext, events: readonly CausalEvent[]): PartialAnswer | undefined {
  const event = events.findLast((each) => each.kind === 'response');
  if (event === undefined) return undefined;
  const answer = explainOutcome(context, events, event);
  const [first] = answer.summary ?? answer.reasons;
  if (first === undefined || first.type === 'missingWrite' || event.error !== undefined) return answer;
  const delay = delayOf(context.source.stateAt(event.at + 1).frame, event.call, event.at);
  if (delay !== undefined) {
    const isRead = entryOf(events) === undefined;
    const evidence = delayEvidence(context, events, delay, answer.evidence);
    const oldLeader = delay.election && oldLeaderFaultOf(context, delay.election);
    return { ...answer, summary: [first, { type: 'delay', ...delay, isRead, oldLeader }], evidence };
  }
  const setback = setbackOf(context, events, event);
  return setback ? { ...answer, summary: [first, setback] } : answer;
}

/** The command, its first failure and the election come before the last two events of the usual evidence. */
function delayEvidence(
  context: WhyContext,
  events: readonly CausalEvent[],
  { election }: RequestDelay,
  usual?: Evidence,
): Evidence {
  const failure = events.find(({ kind }) => kind === 'failure');
  const win = election && winOf(context, election.term, election.leader);
  const rows = [events[0], failure, win].map((event) => rowOf(context.log, event));
  return eventEvidence([...rows, ...(usual?.type === 'events' ? usual.rows.slice(-2) : [])]);
}

/** A txn with compares is explained by them. */
function explainOutcome(context: WhyContext, events: readonly CausalEvent[], event: EventOf<'response'>): PartialAnswer {
  const { log } = context;
  const { cause, error } = event;
  const trigger = causeOf(log, event);
  const txn = trigger?.kind === 'apply' && event.response?.type === 'txn' ? trigger.txn : event.txn;
  const reason = reasonOf(log, event);
  if (error !== undefined || isWatchRefusal(event)) return { question: questionOf(events, 'error'), reasons: [reason], cause };
  if (txn === undefined || txn.compares.length === 0) {
    const question = questionOf(events, event.response?.type === 'range' ? 'read' : 'ok');
    return { question, reasons: [reason], cause, ...summarizeSuccess(context, events, event) };
  }
  const failed = txn.compares.find(({ holds }) => !holds);
  const compares = (failed === undefined ? txn.compares : [failed]).map((each) => compareReport(each.compare, each));
  return { question: { type: 'compare', holds: txn.succeeded }, reasons: [{ type: 'compared', compares }, reason], cause };
}

/** The response, failure, deadline or cancellation that ended a call. */
function decisiveEvent(log: EventLog, end: EventOf<'end'>): CausalEvent {
  const cause = causeOf(log, end) ?? end;
  const before = cause.kind === 'failure' || cause.kind === 'delivery' ? causeOf(log, cause) : undefined;
  return before?.kind === 'response' || before?.kind === 'timer' ? before : cause;
}

/** A write that failed at the client may take effect all the same. Raft §8. */
function laterFate({ source, log, time }: WhyContext, events: readonly CausalEvent[], decisive: CausalEvent): Reason[] {
  const entry = entryOf(events);
  if (entry === undefined || causeOf(log, decisive)?.kind === 'apply') return [];
  const commit = firstCommit(log.eventsOfEntry(entry.term, entry.index, time, entry));
  if (commit !== undefined) return [{ type: 'committedAnyway', index: entry.index, at: commit.at }];
  return [lostWrite(clusterStateAt(source, time), entry) ?? { type: 'mayStillCommit' }];
}

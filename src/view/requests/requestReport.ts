/**
 * The historian's report on a client request. It splits the request's time along its critical path: of the work that runs in
 * parallel, it follows the member whose acknowledgement completed the quorum.
 */
import {
  addressOf,
  type CausalEvent,
  type EventLog,
  type EventOf,
  eventLogOf,
  type History,
  type SimTime,
} from '../../sim/index.ts';
import { txnReport } from './txnReport.ts';
import type { RequestReport, TimePart, TimePartKind } from './types.ts';

/** A step of the path, with the event that ended it; undefined if that has not happened. */
type Step = readonly [kind: TimePartKind, from: number, to: number, end: CausalEvent | undefined];

/** Undefined if the call had not been made before `time`. */
export function requestReport(history: History, time: SimTime, call: number): RequestReport | undefined {
  const log = eventLogOf(history);
  const all = log.eventsOfCall(call, time);
  const [start] = all;
  if (start === undefined || !('action' in start) || start.action.type !== 'call') return undefined;
  // A stream is measured until its first message.
  const last = all.findIndex(({ kind }) => kind === 'delivery' || kind === 'end');
  const events = last < 0 ? all : all.slice(0, last + 1);
  const finish = all[last];
  const sent = events.findLastIndex(({ kind }) => kind === 'request');
  const attempt = sent < 0 ? [] : events.slice(sent);
  const response = first(attempt, 'response');
  const received = attempt.find(({ kind }) => kind === 'failure' || kind === 'delivery' || kind === 'end');
  const until = finish?.at ?? Math.max(start.at, time - 1);

  const parts: TimePart[] = [];
  let at = start.at;
  let latest: CausalEvent = start;
  /** Adds the steps up to the first that has not ended, which lasts until `limit`. */
  const walk = (steps: readonly Step[], limit: SimTime) => {
    for (const [kind, from, to, end] of steps) {
      const isComplete = end !== undefined && end.at <= limit;
      if (isComplete) latest = end;
      const duration = Math.max(0, (isComplete ? end.at : limit) - at);
      parts.push({ kind, from, to, duration, isComplete, event: { id: latest.id, at: latest.at } });
      at += duration;
      if (!isComplete) return;
    }
  };
  const request = first(attempt, 'request');
  const append = appendOf(attempt);
  if (request === undefined || request.at > start.at) walk([['retry', 0, 0, request]], until);
  if (request !== undefined) walk(stepsOf(log, attempt, request.member, append), response?.at ?? received?.at ?? until);
  if (response !== undefined)
    walk(
      [['reply', response.member, 0, received?.at === response.arrivesAt ? received : undefined]],
      Math.min(until, response.arrivesAt),
    );
  if (at < until) walk([['retry', 0, 0, undefined]], until);

  const outcome = finish?.kind === 'end' ? finish.outcome : undefined;
  const { request: sentRequest } = start.action;
  // The entry may be applied after its client has given up.
  const applied =
    append && sentRequest.type === 'txn' ? first(log.eventsOfEntry(append.term, append.index, time, append), 'apply') : undefined;
  const txnOutcome = applied === undefined ? response?.txn : applied.error === undefined ? applied.txn : undefined;
  return {
    workloadCall: start.kind === 'timer' ? start.action : undefined,
    begunAt: start.at,
    total: until - start.at,
    state: isDownloaded(events) ? 'ok' : (outcome?.type ?? (finish === undefined ? 'waiting' : 'streaming')),
    error: outcome?.type === 'error' ? outcome.error : undefined,
    endpoints: start.action.endpoints.flatMap((member) =>
      member === 0 ? [] : addressOf(history.run.kernel.scenario, member).clientUrls,
    ),
    attempts: request?.attempt ?? 0,
    parts,
    entry: append && { term: append.term, index: append.index },
    txn: sentRequest.type === 'txn' ? txnReport(sentRequest, txnOutcome) : undefined,
  };
}

function first<Kind extends CausalEvent['kind']>(
  events: readonly CausalEvent[],
  kind: Kind,
  matches: (event: EventOf<Kind>) => boolean = () => true,
): EventOf<Kind> | undefined {
  const isKind = (event: CausalEvent): event is EventOf<Kind> => event.kind === kind;
  return events.filter(isKind).find(matches);
}

/** The leader's append of the attempt's proposal. */
function appendOf(attempt: readonly CausalEvent[]): EventOf<'append'> | undefined {
  const proposal = first(attempt, 'proposal');
  return (
    proposal &&
    first(attempt, 'append', ({ isLeader, requestId }) => isLeader && (requestId ?? proposal.requestId) === proposal.requestId)
  );
}

/** The steps of one attempt, from the client to the member's response. */
function stepsOf(log: EventLog, attempt: readonly CausalEvent[], member: number, append: EventOf<'append'> | undefined): Step[] {
  const arrival = first(attempt, 'arrival');
  const response = first(attempt, 'response');
  const confirmed = first(attempt, 'readConfirmed');
  const proposal = first(attempt, 'proposal');
  const steps: Step[] = [['client', 0, member, arrival]];
  if (arrival === undefined) return steps;
  const isRead = confirmed !== undefined || first(attempt, 'readIndex') !== undefined;
  if (isRead) {
    const cause = confirmed?.cause && log.get(confirmed.cause);
    const isForwarded = cause?.kind === 'receive' && cause.message.type === 'MsgReadIndexResp';
    steps.push(['readIndex', member, isForwarded ? cause.from : member, confirmed]);
  }
  if (proposal === undefined) {
    const isServed = response !== undefined && (response.error === undefined || response.at === arrival.at);
    const kind = isRead ? 'apply' : arrival.state.lead === 0 && !isServed ? 'noLeader' : 'serve';
    return [...steps, [kind, member, member, kind === 'noLeader' ? undefined : response]];
  }
  if (proposal.at > (confirmed ?? arrival).at)
    steps.push([proposal.waitedFor === null ? 'serve' : 'noLeader', member, member, proposal]);
  if (proposal.isDropped) return [...steps, ['serve', member, member, response]];
  const leader = append?.member ?? proposal.lead;
  if (leader !== member || append === undefined) steps.push([leader === member ? 'serve' : 'forward', member, leader, append]);
  return append === undefined ? steps : [...steps, ...replicationSteps(log, attempt, member, append)];
}

/** From the leader's append to the response. */
function replicationSteps(log: EventLog, attempt: readonly CausalEvent[], member: number, append: EventOf<'append'>): Step[] {
  const { term, index, member: leader } = append;
  const covers = (run: { readonly term: number; readonly index: number; readonly last: number }) =>
    run.term === term && run.index <= index && index <= run.last;
  const commits = (event: EventOf<'commit'>) => event.previous < index && index <= event.index;
  const commit = first(attempt, 'commit', commits);
  const cause = commit?.member === leader && commit.cause !== null ? log.get(commit.cause) : undefined;
  const follower = cause?.kind === 'receive' ? cause.from : 0;
  const replicated = first(attempt, 'append', (event) => event.member === follower && covers(event));
  const synced = first(attempt, 'fsync', (event) => event.member === follower && event.entries.some(covers));
  const steps: Step[] =
    replicated !== undefined && synced !== undefined
      ? [
          ['replicate', leader, follower, replicated],
          ['fsync', follower, follower, synced],
          ['acknowledge', follower, leader, commit],
        ]
      : [[cause?.kind === 'fsync' ? 'fsync' : 'quorum', leader, leader, commit]];
  if (commit !== undefined && commit.member !== member)
    steps.push(['commit', commit.member, member, first(attempt, 'commit', (event) => event.member === member && commits(event))]);
  const apply = first(attempt, 'apply', (event) => event.member === member && event.index === index);
  const response = first(attempt, 'response');
  steps.push(['apply', member, member, apply]);
  // A physical compaction, or a write that raises an alarm, is answered later.
  return apply === undefined || apply.at === response?.at ? steps : [...steps, ['serve', member, member, response]];
}

/** A call has succeeded if a snapshot has arrived in full, although its stream then ends as if canceled. */
export function isDownloaded(events: readonly CausalEvent[]): boolean {
  return events.some(
    (event) => event.kind === 'delivery' && event.response.type === 'snapshot' && event.response.remainingBytes === 0,
  );
}

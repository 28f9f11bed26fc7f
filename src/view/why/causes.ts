/**
 * Follows causes for explanations. It departs from the event log in two places, so as to arrive at the user's action: a timeout
 * continues with the fault that kept the messages away, and an adopted term with how its sender came to have it.
 */
import { actionRef, type CausalEvent, type EventLog, type EventOf, type EventRef, isFault } from '../../sim/index.ts';
import { describeFault, isHarmful } from '../fold/faults/table.ts';
import type { ElectionTimer } from './campaignEvents.ts';
import { clusterStateAt, type WhyContext } from './clusterState.ts';
import { reasonOf } from './eventReasons.ts';
import { datedRow, type EventRow, rowOf } from './evidence.ts';
import { missingQuorum, requestFaults, unreachableLeader } from './obstacles.ts';
import type { WhyStep } from './subject.ts';

/** Each step may replay a part of the run, so an answer that does not list them all looks only this far for an action. */
const MAX_STEPS_TO_ACTION = 60;

/** Finding a timer's fault replays a part of the run, and its result never changes. By event id. */
const faultsByLog = new WeakMap<EventLog, Map<EventRef['id'], EventRef | undefined>>();

export function directCause(context: WhyContext, event: CausalEvent): EventRef | null {
  if (event.kind !== 'timer') return event.cause;
  const faults = faultsByLog.get(context.log) ?? new Map<EventRef['id'], EventRef | undefined>();
  faultsByLog.set(context.log, faults);
  if (!faults.has(event.id)) faults.set(event.id, faultCausing(context, event));
  return faults.get(event.id) ?? event.cause ?? previousTimeout(context.log, event) ?? null;
}

/** The event `first`, its cause, and so on towards a root. */
function* causesFrom(context: WhyContext, first: EventRef): Generator<CausalEvent> {
  const { log } = context;
  let effect: CausalEvent | undefined;
  for (let event = log.get(first); event !== undefined;) {
    yield event;
    const cause: EventRef | null = (effect && sourceOfTerm(log, event, effect)) ?? directCause(context, event);
    effect = event;
    event = cause === null ? undefined : log.get(cause);
  }
}

/** If the receiver adopted the message's term: the event in which its sender entered that term. */
function sourceOfTerm(log: EventLog, sent: CausalEvent, receipt: CausalEvent): CausalEvent | undefined {
  if (sent.kind !== 'message' || receipt.kind !== 'receive') return undefined;
  const { term } = sent.message;
  const isAdopted = [...log.between(receipt.at, receipt.at + 1)].some(
    (event) => event.kind === 'role' && event.reason === 'higherTerm' && event.member === receipt.to && event.after.term === term,
  );
  const entered = isAdopted ? log.lastRoleChange(sent.from, sent.at + 1, 'term') : undefined;
  return entered?.after.term === term ? entered : undefined;
}

/** Latest first: all causes with repeated timeouts folded, or else the direct cause and the action at the root, if there is one. */
export function chainFrom(context: WhyContext, first: EventRef, isWhole: boolean): readonly WhyStep[] {
  const events: CausalEvent[] = [];
  for (const event of causesFrom(context, first)) if (events.push(event) === MAX_STEPS_TO_ACTION && !isWhole) break;
  if (isWhole) return foldTimeouts(context.log, events);
  const ends = events.filter((event, i) => i === 0 || event.kind === 'action');
  return ends.map((event) => stepOf(context.log, event));
}

/** The fault at the root of an event's causes. */
export function faultBehind(context: WhyContext, event: EventRef): EventRow | undefined {
  const reason = chainFrom(context, event, false).at(-1)?.reason;
  return reason?.type === 'action' && reason.action.is !== 'call' ? datedRow(reason) : undefined;
}

/** The latest action in [from, to] that started, resumed or reconnected one of these members. */
export function repairOf({ source, log }: WhyContext, members: readonly number[], from: number, to: number): EventRow | undefined {
  const entry = source.history.run.kernel.journal.findLast(({ at, action }) => {
    if (at < from || at > to || !isFault(action) || isHarmful(action)) return false;
    const named = 'links' in action ? action.links.flat() : describeFault(action).members;
    return named.some((member) => members.includes(member));
  });
  return entry && rowOf(log, log.get(actionRef(entry)));
}

function stepOf(log: EventLog, event: CausalEvent): WhyStep {
  return { ref: { id: event.id, at: event.at }, reason: reasonOf(log, event) };
}

function isTimeout(event: CausalEvent | undefined): event is ElectionTimer {
  return event?.kind === 'timer' && event.timer === 'election' && !event.isForced;
}

/** The member's own timeout that last restarted this timer. The event log gives such a timer no cause. */
function previousTimeout(log: EventLog, event: CausalEvent): ElectionTimer | undefined {
  const previous = isTimeout(event) && event.cause === null ? log.get(event.resetBy) : undefined;
  return isTimeout(previous) ? previous : undefined;
}

/** One step for a member's timeouts in a row, back to the chain's next event of another kind. */
function foldTimeouts(log: EventLog, events: readonly CausalEvent[]): WhyStep[] {
  return events.flatMap((event, i) => {
    if (!isTimeout(event)) return stepOf(log, event);
    if (isTimeout(events[i - 1])) return [];
    const since = events.find((each, at) => at > i && !isTimeout(each))?.at ?? 0;
    let first = event;
    let count = 1;
    for (let timer = previousTimeout(log, event); timer !== undefined && timer.at > since; timer = previousTimeout(log, timer)) {
      first = timer;
      count = count + 1;
    }
    if (count === 1) return stepOf(log, event);
    const facts = { member: event.member, count, until: event.at, term: first.term, lastTerm: event.term };
    return { ref: { id: first.id, at: first.at }, reason: { type: 'repeatedTimeouts', ...facts } };
  });
}

/** The fault that began the silence after which an election timer expired or a quorum check failed. */
function faultCausing({ source }: WhyContext, event: EventOf<'timer'>): EventRef | undefined {
  if (!isTimeout(event) && !(event.timer === 'checkQuorum' && !event.hasQuorum)) return undefined;
  const cluster = clusterStateAt(source, event.at);
  const state = cluster.members.get(event.member);
  if (state === undefined) return undefined;
  const hasLeader = event.timer === 'election' && event.lead !== 0;
  const obstacle = hasLeader
    ? (unreachableLeader(cluster, event.member, event.lead) ?? requestFaults(cluster, 'MsgHeartbeat', event.lead, [event.member]))
    : missingQuorum(cluster, state, event.timer === 'checkQuorum' ? 'MsgHeartbeat' : undefined);
  const fault = obstacle?.cause;
  const silentFrom = hasLeader ? event.leaderHeardAt : event.at - (event.timer === 'checkQuorum' ? event.interval : event.timeout);
  // A later fault came too late to have stopped the next heartbeat.
  return fault && fault.at <= silentFrom + 2 * state.tick ? fault : undefined;
}

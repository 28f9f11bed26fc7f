/**
 * Assigns the events of a run to the steps of Next step and Previous step. A step's time depends only on earlier events, so
 * stepping at live never has to simulate past it, and both directions agree on it.
 */
import {
  type CausalEvent,
  type EventKind,
  type EventLog,
  type EventOf,
  MILLISECOND,
  SECOND,
  type SimTime,
} from '../../sim/index.ts';
import type { MessageOutcome } from '../frame/messageOutcome.ts';
import type { Decision } from '../rules/decision.ts';
import { decisionOf } from '../rules/decisionOf.ts';
import { ruleUseIn } from '../rules/uses.ts';
import { createIgnoredReceiptReader } from './ignoredReceipts.ts';
import type { StepDecision } from './step.ts';
import { notableUse, routineUse } from './stepUse.ts';

/** An event that a step shows, with the decision made at it. */
export interface StepItem {
  readonly event: CausalEvent;
  readonly decision: StepDecision | undefined;
  /** The event is shown only because it sends or receives the heartbeats of an idle cluster. */
  readonly isIdle: boolean;
  /** The event is the receipt of a delayed or repeated message that changed nothing. */
  readonly ignored?: MessageOutcome;
}

/** Copies of a broadcast that arrive further apart than this are separate steps. No step is later after its events. */
export const MAX_SPREAD = 100 * MILLISECOND;
/** How long the effects of a receipt, such as an fsync or a response, stay in step with those of the other copies. */
const MAX_EFFECT_DELAY = 200 * MILLISECOND;
/** Heartbeats are a step only if nothing else has happened for this long. */
const QUIET_TIME = 50 * MILLISECOND;
/** Older heartbeats say nothing about the next ones. */
const MAX_HEARTBEAT_AGE = 300 * MILLISECOND;
/** It covers every chain of the durations above, so that a step does not depend on where the scan begins. */
const LOOKBACK = SECOND;
/** etcd's documentation expects an fsync to take less. */
const SLOW_FSYNC = 10 * MILLISECOND;

/** The user's actions, and the starts and stops of processes. */
const INTERVENTIONS: readonly EventKind[] = ['action', 'boot', 'stop'];

/**
 * The items of the steps from `from` on, in the order of the steps' times, from the events before `to`. A step at or after `to` is
 * incomplete.
 */
export function stepContents(log: EventLog, from: SimTime, to: SimTime): Map<SimTime, StepItem[]> {
  const steps = new Map<SimTime, StepItem[]>();
  const delayOf = createDelays(log);
  const itemOf = createItemReader(log);
  for (const event of log.between(Math.max(0, from - LOOKBACK), to)) {
    const at = event.at + delayOf(event);
    const item = itemOf(event);
    if (item !== undefined && at >= from) steps.set(at, [...(steps.get(at) ?? []), item]);
  }
  return new Map([...steps].sort(([a], [b]) => a - b));
}

/** Returns a function to call with each event in order: the item that a step has for it, if any. */
function createItemReader(log: EventLog): (event: CausalEvent) => StepItem | undefined {
  const isIdleHeartbeat = createHeartbeatFilter(log);
  const isFirstIgnored = createIgnoredRequestFilter();
  const isUnusualFsync = createFsyncFilter();
  const isRepeatedSend = createResendFilter();
  const ignoredReceiptOf = createIgnoredReceiptReader(log);
  let lastActivity = Number.NEGATIVE_INFINITY;
  return (event) => {
    const decision = event.kind === 'boot' ? undefined : decisionOf(event, log);
    const main = decision && notableUse(decision);
    const notable = isRepeatedSend(decision) && main?.rule === 'replicate' ? undefined : main;
    const isActivity = notable !== undefined || INTERVENTIONS.includes(event.kind) || reachesClient(log, event);
    if (isActivity) lastActivity = event.at;
    // Each filter must see every event.
    const isNews = [isActivity, isFirstIgnored(event, decision), isUnusualFsync(event)].includes(true);
    const isHeartbeat = isIdleHeartbeat(event, event.at - lastActivity >= QUIET_TIME);
    const ignored = ignoredReceiptOf(event);
    if (ignored !== undefined && notable === undefined) return { event, decision: undefined, isIdle: false, ignored };
    if (!isHeartbeat && !isNews) return undefined;
    if (isActivity && notable === undefined) return { event, decision: undefined, isIdle: false };
    const use = notable ?? (decision && routineUse(decision));
    const from = event.kind === 'receive' ? event.from : 0;
    return decision && use && { event, decision: { ...decision, use, from }, isIdle: !isNews };
  };
}

/**
 * Returns a function to call with each decision in order: whether a leader sends only entries that it has just sent. It does that
 * when a heartbeat's response crosses an AppendEntries.
 */
function createResendFilter(): (decision: Decision | undefined) => boolean {
  const sentAt = new Map<string, SimTime>();
  return (decision) => {
    const sent = decision && ruleUseIn(decision, 'replicate')?.sent;
    if (decision === undefined || sent === undefined) return false;
    const keys = sent.map(({ to, entries }) => `${decision.member} ${to} ${entries.first} ${entries.last}`);
    const isRepeated = keys.every((key) => decision.at - (sentAt.get(key) ?? Number.NEGATIVE_INFINITY) < QUIET_TIME);
    for (const key of keys) sentAt.set(key, decision.at);
    return isRepeated;
  };
}

/** A response and its arrival are one step, at the arrival. An attempt that no member has answered is none. */
function reachesClient(log: EventLog, { kind, cause }: CausalEvent): boolean {
  return kind === 'end' || kind === 'delivery' || (kind === 'failure' && cause !== null && log.get(cause)?.kind === 'response');
}

/** Returns a function to call with each event in order: whether it ends an fsync that was slow, or during which the user acted. */
function createFsyncFilter(): (event: CausalEvent) => boolean {
  let lastIntervention = Number.NEGATIVE_INFINITY;
  return (event) => {
    if (INTERVENTIONS.includes(event.kind)) lastIntervention = event.at;
    return event.kind === 'fsync' && (event.at - event.startedAt > SLOW_FSYNC || lastIntervention > event.startedAt);
  };
}

/**
 * Returns a function to call with each event in order: how much later its step is. A receipt waits for the last copy of its
 * broadcast, and its effects by the same time, so that the members' equal decisions fall into one step.
 */
function createDelays(log: EventLog): (event: CausalEvent) => SimTime {
  const delayed = new Map<string, { readonly receivedAt: SimTime; readonly delay: SimTime }>();
  const sentAt = new Map<SimTime, EventOf<'message'>[]>();

  function lastArrival({ at, from, message, arrivesAt }: EventOf<'message'>): SimTime {
    const sent = sentAt.get(at) ?? [...log.between(at, at + 1)].filter((event) => event.kind === 'message');
    sentAt.set(at, sent);
    const copies = sent.filter((other) => other.from === from && other.message.type === message.type);
    let groupEnd = 0;
    let last = arrivesAt;
    for (const arrival of copies.map((copy) => copy.arrivesAt).sort((a, b) => a - b)) {
      if (arrival >= groupEnd && arrival > arrivesAt) break;
      // A group ends before the response to its first copy can be back.
      if (arrival >= groupEnd) groupEnd = arrival + Math.min(arrival - at, MAX_SPREAD);
      last = arrival;
    }
    return last;
  }

  return (event) => {
    const { id, at, cause, kind } = event;
    if (cause === null || kind === 'timer' || kind === 'request') return 0;
    const message = kind === 'receive' ? log.get(cause) : undefined;
    const origin =
      message?.kind === 'message'
        ? { receivedAt: at, delay: Math.min(lastArrival(message) - at, MAX_SPREAD) }
        : delayed.get(cause.id);
    if (origin === undefined || origin.delay <= 0 || at - origin.receivedAt > MAX_EFFECT_DELAY) return 0;
    delayed.set(id, origin);
    return origin.delay;
  };
}

/**
 * Returns a function to call with each event in order: whether a member ignores an old leader's request, for the first time in that
 * second or after a gap. That departs from Figure 2 and can last forever, so steps neither hide it nor stop at every heartbeat.
 */
function createIgnoredRequestFilter(): (event: CausalEvent, decision: Decision | undefined) => boolean {
  let lastAt = Number.NEGATIVE_INFINITY;
  return ({ at }, decision) => {
    if (!decision?.uses.some((use) => use.rule === 'appendTerm' && !use.isAnswered)) return false;
    const isFirst = Math.floor(at / SECOND) > Math.floor(lastAt / SECOND) || at - lastAt > MAX_HEARTBEAT_AGE;
    lastAt = at;
    return isFirst;
  };
}

interface HeartbeatRound {
  readonly at: SimTime;
  readonly isStep: boolean;
  readonly responders: Set<number>;
}

/**
 * Returns a function to call with each event in order: whether it sends or receives the heartbeats of an idle cluster. There the
 * next decision may be minutes away. A leader that is partitioned or lacks a majority is not idle, and steps go on to what follows
 * from that.
 */
function createHeartbeatFilter(log: EventLog): (event: CausalEvent, isQuiet: boolean) => boolean {
  const rounds = new Map<number, HeartbeatRound>();
  return (event, isQuiet) => {
    if (event.kind === 'receive') {
      if (event.message.type === 'MsgHeartbeatResp') rounds.get(event.to)?.responders.add(event.from);
      const round = event.message.type === 'MsgHeartbeat' ? rounds.get(event.from) : undefined;
      return round?.isStep === true && round.at === event.cause?.at && event.at - round.at <= MAX_HEARTBEAT_AGE;
    }
    if (event.kind !== 'timer' || event.timer !== 'heartbeat') return false;
    const { at, member } = event;
    const followers = log.localStepsOf(event)[0]?.recipients.length ?? 0;
    const previous = rounds.get(member);
    const hasMajority = previous === undefined || at - previous.at > MAX_HEARTBEAT_AGE || 2 * previous.responders.size >= followers;
    const isCut = (other: CausalEvent) => other.kind === 'loss' && other.from === member && other.reason === 'cut';
    const isStep = isQuiet && followers > 0 && hasMajority && ![...log.between(at, at + 1)].some(isCut);
    rounds.set(member, { at, isStep, responders: new Set() });
    return isStep;
  };
}

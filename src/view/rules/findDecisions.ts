/** Finds decisions in a run's event log: of a step, for a selected event or message, and by rule. */
import {
  type ActivityKind,
  type CausalEvent,
  type EventLog,
  type EventOf,
  type EventRef,
  SECOND,
  type SimTime,
} from '../../sim/index.ts';
import type { Decision } from './decision.ts';
import { decisionOf, lastOfEachRule } from './decisionOf.ts';
import { decidingRules, IMPORTANCE, importanceOf } from './importance.ts';
import type { AnyRule } from './ruleTable.ts';

/** A step can be minutes long. Only its end is searched. */
const MAX_LOOKBACK: SimTime = SECOND;

/**
 * One decision for each member that has decided in a step and has not stopped since, the most instructive first. In the past a step
 * stops at its instant, and at the end of the run 1 µs after it.
 *
 * @param previousStop the instant of the step before; routine decisions between the two stops are left out
 */
export function decisionsOfStep(log: EventLog, previousStop: SimTime, playhead: SimTime): Decision[] {
  const from = Math.max(0, playhead - MAX_LOOKBACK, Math.min(previousStop + 1, playhead - 1));
  const byMember = new Map<number, Decision[]>();
  for (const event of log.between(from, playhead + 1)) {
    if (event.kind === 'stop') byMember.delete(event.member);
    const decision = decisionOf(event, log);
    if (decision === undefined || (decision.at < playhead - 1 && importanceOf(decision) <= IMPORTANCE.routine)) continue;
    byMember.set(decision.member, [...(byMember.get(decision.member) ?? []), decision]);
  }
  const atStop = (decision: Decision) => Number(decision.at >= playhead - 1);
  // An fsync at the stop gives way to what the member has decided since the previous one.
  const isCurrent = (decision: Decision) => (decidingRules(decision).join() === 'persist' ? 0 : atStop(decision));
  const instructive = (decision: Decision) => Number(importanceOf(decision) >= IMPORTANCE.rejection);
  const byImportance = (a: Decision, b: Decision) => importanceOf(b) - importanceOf(a) || b.at - a.at;
  return [...byMember.values()]
    .flatMap((own) => {
      const [main] = own.toSorted((a, b) => isCurrent(b) - isCurrent(a) || byImportance(a, b));
      return main === undefined ? [] : withContext(log, main);
    })
    .sort((a, b) => instructive(b) - instructive(a) || (instructive(a) ? 0 : atStop(b) - atStop(a)) || byImportance(a, b));
}

/**
 * A script's step does not stop where a follower accepts entries, but at the fsync after it, so an fsync is preceded by the checks
 * of the request whose result it has made durable.
 */
function withContext(log: EventLog, main: Decision): Decision {
  return withApplies(log, { ...main, uses: [...persistedUses(log, main), ...main.uses] });
}

/** Adds the member's applies in the same instant. */
export function withApplies(log: EventLog, decision: Decision): Decision {
  const { member, at, ref, uses } = decision;
  const applies = [...log.between(at, at + 1)].filter(
    (event) => event.kind === 'apply' && event.member === member && event.id !== ref.id,
  );
  return { ...decision, uses: lastOfEachRule([...uses, ...applies.flatMap((event) => decisionOf(event, log)?.uses ?? [])]) };
}

function persistedUses(log: EventLog, { ref, uses }: Decision): Decision['uses'] {
  const cause = uses.length === 1 && uses[0]?.rule === 'persist' ? log.get(ref)?.cause : null;
  const earlier = (cause && decisionBehind(log, log.get(cause))?.uses) || [];
  return earlier.some(({ rule }) => rule === 'voteTerm' || rule === 'appendTerm' || rule === 'snapshotTerm') ? earlier : [];
}

/** The decision that was made at an event, or that the event is an effect of. A message counts as in {@link decisionOfFlight}. */
export function decisionOfEvent(log: EventLog, ref: EventRef, time: SimTime): Decision | undefined {
  const event = log.get(ref);
  if (event?.kind === 'message') return decisionOfFlight(log, event.flight, event.at, time);
  if (event?.kind === 'loss' || event?.kind === 'messageFault') return decisionOfFlight(log, event.flight, event.sent.at, time);
  return decisionBehind(log, event);
}

/** The receiver's decision if it has handled the message before `time`; otherwise the decision that sent it. */
export function decisionOfFlight(log: EventLog, flight: number, sentAt: SimTime, time: SimTime): Decision | undefined {
  const { message, receive, loss } = log.flightOf(flight, sentAt) ?? {};
  if (message?.kind !== 'message' || message.at !== sentAt) return undefined;
  const hasArrived = receive !== undefined && receive.at < time;
  const received = hasArrived ? decisionOf(receive, log) : undefined;
  if (received !== undefined) return received;
  const isLost = loss !== undefined && loss.at < time;
  return sendingDecision(log, message, !hasArrived && !isLost);
}

export function sendingDecision(log: EventLog, message: EventOf<'message'>, isInFlight: boolean): Decision | undefined {
  const sender = decisionBehind(log, log.get(message.origin));
  return sender && { ...sender, sent: { rule: sendingRule(message), isInFlight } };
}

const SENDING_RULES: Readonly<Partial<Record<EventOf<'message'>['message']['type'], AnyRule>>> = {
  MsgApp: 'replicate',
  MsgHeartbeat: 'heartbeat',
  MsgPreVote: 'preVote',
  MsgVote: 'startElection',
  MsgSnap: 'snapshotSend',
  MsgTimeoutNow: 'transfer',
};

/** An append without entries announces a commit or probes, and the decision's main rule says which. */
function sendingRule({ message: { type, entries } }: EventOf<'message'>): AnyRule | undefined {
  return type === 'MsgApp' && entries.length === 0 ? undefined : SENDING_RULES[type];
}

/** Follows the causes within one instant. */
function decisionBehind(log: EventLog, event: CausalEvent | undefined): Decision | undefined {
  if (event === undefined) return undefined;
  const { cause, at } = event;
  return decisionOf(event, log) ?? (cause?.at === at ? decisionBehind(log, log.get(cause)) : undefined);
}

/** The activity without which a rule cannot decide. The others need `replication`. */
const ACTIVITIES: readonly (readonly [ActivityKind, readonly AnyRule[]])[] = [
  ['any', ['heartbeat', 'separateHeartbeats']],
  ['checkQuorum', ['checkQuorum']],
  ['truncation', ['appendConflict']],
  ['snapshot', ['snapshotSend', 'snapshotRetain', 'snapshotReplace', 'wholeSnapshot']],
  ['election', ['voteTerm', 'voteOnce', 'voteUpToDate', 'appendTerm', 'snapshotTerm', 'higherTerm', 'followerTimeout']],
  ['election', ['startElection', 'winElection', 'leaderFound', 'candidateTimeout']],
  ['election', ['persistedCommit', 'ignoredOldVote', 'leaderKnown', 'preVote', 'noOp', 'campaignLost']],
];

/** The nearest decision by a rule, other than the one at the playhead. A check that merely passed does not count. */
export function findUse(log: EventLog, rule: AnyRule, playhead: SimTime, direction: 'next' | 'previous'): Decision | undefined {
  const activity = ACTIVITIES.find(([, rules]) => rules.includes(rule))?.[0] ?? 'replication';
  const matches = (event: CausalEvent) =>
    decisionOf(event, log)?.uses.some((use) => use.rule === rule && use.outcome === 'decided') === true;
  const event =
    direction === 'next'
      ? log.find(activity, playhead + 1, 'forward', matches)
      : log.find(activity, playhead - 1, 'backward', matches);
  return event && decisionOf(event, log);
}

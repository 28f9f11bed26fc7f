/** Finds decisions in a run's event log: at an instant, for a selected event or message, and by rule. */
import type { Activity, CausalEvent, EventLog, EventRef, SimTime } from '../../sim/index.ts';
import type { Decision } from './decision.ts';
import { decisionOf, lastOfEachRule } from './decisionOf.ts';
import type { DepartureId, RuleId } from './ruleTable.ts';

type Id = RuleId | DepartureId;

/** Of several decisions in one instant, one that has only these is not what a step has stopped for. */
const ROUTINE: readonly Id[] = ['heartbeat', 'separateHeartbeats', 'checkQuorum', 'staleMessage', 'readIndex', 'persist'];

/** The decision that a step shows. In the past a step stops at its instant, and at the end of the run 1 µs after it. */
export function decisionAt(log: EventLog, playhead: SimTime): Decision | undefined {
  return decisionIn(log, playhead) ?? decisionIn(log, playhead - 1);
}

/**
 * The main decision of an instant, followed by the member's applies in that instant. A step does not stop where a follower accepts
 * entries, but at the fsync after it, so an fsync is preceded by the checks of the request whose result it has made durable.
 */
function decisionIn(log: EventLog, at: SimTime): Decision | undefined {
  const decisions = [...log.between(at, at + 1)].flatMap((event) => decisionOf(event, log) ?? []);
  const isNotable = ({ uses }: Decision) => uses.some(({ rule, outcome }) => outcome === 'decided' && !ROUTINE.includes(rule));
  const main = decisions.find(isNotable) ?? decisions[0];
  if (main === undefined) return undefined;
  const applies = decisions.filter((other) => other !== main && other.member === main.member && other.uses[0]?.rule === 'apply');
  return { ...main, uses: lastOfEachRule([...persistedUses(log, main), ...[main, ...applies].flatMap(({ uses }) => uses)]) };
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
  const { message, receive } = log.flightOf(flight, sentAt) ?? {};
  if (message?.kind !== 'message' || message.at !== sentAt) return undefined;
  const received = receive !== undefined && receive.at < time ? decisionOf(receive, log) : undefined;
  return received ?? decisionBehind(log, log.get(message.origin));
}

/** Follows the causes within one instant. */
function decisionBehind(log: EventLog, event: CausalEvent | undefined): Decision | undefined {
  if (event === undefined) return undefined;
  const { cause, at } = event;
  return decisionOf(event, log) ?? (cause?.at === at ? decisionBehind(log, log.get(cause)) : undefined);
}

/** The activity without which a rule cannot decide. The others need `replication`. */
const ACTIVITIES: readonly (readonly [Activity, readonly Id[]])[] = [
  ['any', ['heartbeat', 'separateHeartbeats']],
  ['checkQuorum', ['checkQuorum']],
  ['truncation', ['appendConflict']],
  ['snapshot', ['snapshotSend', 'snapshotRetain', 'snapshotReplace', 'wholeSnapshot']],
  ['election', ['voteTerm', 'voteOnce', 'voteUpToDate', 'appendTerm', 'snapshotTerm', 'higherTerm', 'followerTimeout']],
  ['election', ['startElection', 'winElection', 'leaderFound', 'candidateTimeout']],
  ['election', ['persistedCommit', 'ignoredOldVote', 'leaderKnown', 'preVote', 'noOp', 'campaignLost']],
];

/** The nearest decision by a rule, other than the one at the playhead. A check that merely passed does not count. */
export function findUse(log: EventLog, rule: Id, playhead: SimTime, direction: 'next' | 'previous'): Decision | undefined {
  const activity = ACTIVITIES.find(([, rules]) => rules.includes(rule))?.[0] ?? 'replication';
  const matches = (event: CausalEvent) =>
    decisionOf(event, log)?.uses.some((use) => use.rule === rule && use.outcome === 'decided') === true;
  const event =
    direction === 'next'
      ? log.find(activity, playhead + 1, 'forward', matches)
      : log.find(activity, playhead - 1, 'backward', matches);
  return event && decisionOf(event, log);
}

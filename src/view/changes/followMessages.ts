/**
 * Follows each message that the user has dropped, delayed or repeated, and lists its outcome. The messages of one gesture are
 * listed together when the last has its outcome. A fault that stays in effect is listed at most once after each action.
 */
import { type Action, linkIndex, type MessageFaultEffect, MessageFaultRow, ROW_KIND, type Row } from '../../sim/index.ts';
import { flightOf } from '../fold/flights.ts';
import type { FollowedMessage } from '../fold/followedMessages.ts';
import type { Fold, FoldContext } from '../fold/state.ts';
import type { MessageFate, MessageOutcome } from '../frame/messageOutcome.ts';
import { arrivalOutcomeOf } from './arrivalOutcome.ts';
import type { Instant } from './instant.ts';
import { lossOutcomeOf } from './lossOutcome.ts';
import { mergeOutcomes, outcomeOf } from './mergeOutcomes.ts';

const MAX_FOLLOWED = 512;
const MAX_SAMPLES = 8;
/** A lost message is followed for this many election timeouts, which is longer than any campaign. */
const MAX_WAIT = 3;

const FAULTS: Readonly<Partial<Record<MessageFaultEffect, MessageFate['fault']>>> = {
  dropped: 'lost',
  lostAtRandom: 'lost',
  released: 'late',
  delayed: 'late',
  reordered: 'late',
  duplicated: 'repeated',
};
const RULES: readonly Action['type'][] = ['drop', 'loss', 'duplicate', 'reorder'];

/** Call after a row is folded. */
export function followMessages(fold: Fold, row: Row, context: FoldContext): void {
  const state = fold.changeState;
  if (state.followed.length === 0 && row.kind !== ROW_KIND.messageFault) return;
  if (row.kind === ROW_KIND.send) state.followed = withNext(state.followed, row);
  if (row.kind === ROW_KIND.lost) state.followed = state.followed.flatMap((each) => afterLoss(fold, each, row));
  if (row.kind === ROW_KIND.messageFault && MessageFaultRow.effect(row) !== 'absent') {
    const others = state.followed.filter(({ flight }) => flight.id !== row.ref).map((each) => withoutNext(each, row));
    const added = others.length < MAX_FOLLOWED ? beginFollowing(fold, row, context) : undefined;
    if (state.followed.length === 0 && added === undefined) return;
    state.followed = added === undefined ? others : [...others, added];
  }
  state.instant = row.time;
}

function beginFollowing(fold: Fold, row: Row, { actions, unsafe }: FoldContext): FollowedMessage | undefined {
  const flight = fold.flights.get(row.ref);
  const fault = FAULTS[MessageFaultRow.effect(row)];
  const action = actions.get(MessageFaultRow.order(row));
  // A switch changes what a member does with a message.
  if (flight === undefined || fault === undefined || action === undefined || unsafe.length > 0) return undefined;
  const isRule = RULES.includes(action.type);
  const group = isRule ? `${MessageFaultRow.order(row)}` : `${action.type} ${'message' in action ? action.message : ''}`;
  const message = { flight, fault, since: row.time, group, isRule };
  return !isRule || takeSample(fold, message) ? message : undefined;
}

/** Heartbeats are sampled only until the fault is first listed, so that its next row is about what the user does next. */
function takeSample({ changeState: state }: Fold, { flight, group }: FollowedMessage): boolean {
  const { wasListed = false, ...sample } = state.samples[group] ?? { action: 0, count: 0 };
  if (wasListed && flight.kind.startsWith('heartbeat')) return false;
  const action = latestActionOf(state.list);
  const count = sample.action === action ? sample.count : 0;
  if (count >= MAX_SAMPLES) return false;
  state.samples = { ...state.samples, [group]: { action, count: count + 1, wasListed } };
  return true;
}

function latestActionOf(list: Fold['changeState']['list']): number {
  return list.findLast(({ type }) => type === 'action')?.id ?? 0;
}

function withNext(followed: readonly FollowedMessage[], send: Row): readonly FollowedMessage[] {
  const { id, kind, from, to, index, arrivesAt, lostAt } = flightOf(send);
  const isReplaced = ({ fault, flight, next }: FollowedMessage) =>
    fault === 'lost' &&
    !next &&
    flight.kind === kind &&
    flight.from === from &&
    flight.to === to &&
    (kind !== 'ack' || index >= flight.index);
  return lostAt === undefined ? followed.map((each) => (isReplaced(each) ? { ...each, next: { id, arrivesAt } } : each)) : followed;
}

function withoutNext(message: FollowedMessage, { ref }: Row): FollowedMessage {
  return message.next?.id === ref ? { ...message, next: undefined } : message;
}

/** A message that is lost on a cut link gets no outcome, because the cut is listed. */
function afterLoss({ cut, members }: Fold, message: FollowedMessage, row: Row): FollowedMessage | [] {
  if (message.flight.id !== row.ref) return withoutNext(message, row);
  if (cut[linkIndex(row.a, row.b)]) return [];
  return { ...message, expected: members[row.b - 1]?.health === 'up' ? 'restarted' : 'down' };
}

/** Returns the outcomes of the groups that are complete after this instant. */
export function messageOutcomes(instant: Instant): readonly MessageOutcome[] {
  const state = instant.fold.changeState;
  if (state.followed.length === 0) return [];
  const followed = state.followed.flatMap((each) => {
    if (each.settled !== undefined) return each;
    return each.fault === 'lost' ? followLoss(instant, each) : followArrival(instant, each, each.fault);
  });
  const groups = [...new Set(followed.map(({ group }) => group))].map((name) => followed.filter(({ group }) => group === name));
  const complete = groups.filter((group) => (group[0]?.isRule ? group.some(isSettled) : group.every(isSettled)));
  state.followed = groups.filter((group) => !complete.includes(group)).flat();
  for (const [first] of complete) {
    const sample = { action: latestActionOf(state.list), count: MAX_SAMPLES, wasListed: true };
    if (first?.isRule) state.samples = { ...state.samples, [first.group]: sample };
  }
  return complete.flatMap((group) => mergeOutcomes(group.flatMap(({ settled }) => settled ?? [])) ?? []);
}

function isSettled({ settled }: FollowedMessage): boolean {
  return settled !== undefined;
}

function askAgainAt({ fold: { changeState: state } }: Instant, time: number): void {
  state.deadline = Math.min(state.deadline, time);
}

/** The receiver's state is read in the instant before the arrival. A paused receiver reads the message later, and gets no row. */
function followArrival(instant: Instant, message: FollowedMessage, fault: 'late' | 'repeated'): FollowedMessage | [] {
  const { fold, context, time } = instant;
  const { flight, isRule } = message;
  const receiver = fold.members[flight.to - 1];
  if (receiver === undefined) return [];
  if (time < flight.arrivesAt) {
    const isLastInstant = time === flight.arrivesAt - 1;
    askAgainAt(instant, isLastInstant ? flight.arrivesAt : flight.arrivesAt - 1);
    return isLastInstant ? { ...message, expected: arrivalOutcomeOf(flight, receiver, context.timing, fold.calls) } : message;
  }
  const isRequest = flight.kind === 'vote' || flight.kind === 'preVote';
  const refusal = fold.members[flight.from - 1]?.refusals.find(({ voter, at }) => isRequest && voter === flight.to && at === time);
  const outcome = refusal === undefined || refusal.type === 'laterTerm' ? message.expected : refusal.type;
  if (outcome === undefined || fold.faults.paused.includes(flight.to) || (isRule && outcome === 'handled')) return [];
  const settled = outcomeOf({ fault, outcome }, flight, { flight: flight.id, settledAt: time }, receiver.term);
  return { ...message, settled: { ...settled, isRule } };
}

function followLoss(instant: Instant, message: FollowedMessage): FollowedMessage | [] {
  const { fold, context, time } = instant;
  const { since: lostAt, next, isRule } = message;
  const isJustLost = time === lostAt;
  // Later rows of the instant add the commit index to a message.
  const flight = (isJustLost && fold.flights.get(message.flight.id)) || message.flight;
  const sender = fold.members[flight.from - 1];
  const receiver = fold.members[flight.to - 1];
  const givesUpAt = lostAt + MAX_WAIT * context.timing.electionTimeout;
  if (sender === undefined || receiver === undefined || time >= givesUpAt) return [];
  const hasNextArrived = next !== undefined && next.arrivesAt <= time;
  if (hasNextArrived && fold.faults.paused.includes(flight.to)) return [];
  const outcome = lossOutcomeOf({ flight, sender, receiver, lostAt, isJustLost, hasNextArrived });
  if (outcome === 'untold') return [];
  if (outcome === 'open') {
    askAgainAt(instant, next === undefined || hasNextArrived ? givesUpAt : next.arrivesAt);
    return { ...message, flight };
  }
  const settledMessage = { flight: flight.id, settledAt: time, next: outcome === 'next' ? next?.id : undefined };
  return { ...message, settled: { ...outcomeOf({ fault: 'lost', outcome }, flight, settledMessage, receiver.term), isRule } };
}

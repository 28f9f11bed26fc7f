/** Folds the messages in flight between members, from their send row until they arrive or fade out. */
import { isLossEffect, MESSAGE_CODE, MessageFaultRow, type Row, rulesAfterDropNext, SendRow } from '../../sim/index.ts';
import { progressOf } from '../frame/flightProgress.ts';
import type { Flight, FlightKind } from '../frame/frame.ts';
import { loseForwarded } from './callPhases.ts';
import { withContents } from './flightContents.ts';
import type { Fold, FoldContext } from './state.ts';

/** How long a lost message may stay visible, virtual µs. */
const LOSS_FADE_TIME = 150_000;

export function foldSend(fold: Fold, row: Row): void {
  const flight = withContents(fold, flightOf(row));
  const from = fold.members[row.a - 1];
  if (flight.kind === 'forward' && from !== undefined) {
    from.lastForwarded = { id: flight.id, to: flight.to, sentAt: flight.sentAt, arrivesAt: flight.arrivesAt };
    from.version++;
  }
  if (flight.lostAt === undefined) fold.flights.set(flight.id, flight);
  else loseFlight(fold, flight);
  if (!isPlainHeartbeat(flight)) fold.revision++;
}

/** A candidate keeps its lost requests and votes, because nothing sends them again in that campaign. */
export function loseFlight(fold: Fold, flight: Flight): void {
  const { id, kind, from, to, term, sentAt } = flight;
  fold.flights.set(id, flight);
  const isGrant = kind === 'voteGranted' || kind === 'preVoteGranted';
  const candidate = fold.members[(isGrant ? to : from) - 1];
  if (candidate === undefined || !(isGrant || kind === 'vote' || kind === 'preVote')) return;
  const lost = { id, sentAt, term, voter: isGrant ? from : to, isGrant, isPreVote: kind.startsWith('preVote') };
  candidate.lostVotes = [...(candidate.lostVotes ?? []), lost];
  candidate.version++;
}

/** Where a held message waits, as a fraction of its link: short of the middle, so that the two directions are apart. */
export const HOLD_POINT = 0.35;

export function foldMessageFault(fold: Fold, row: Row, { actions }: FoldContext): void {
  const { time, a, b, ref } = row;
  const fault = MessageFaultRow.effect(row);
  const action = actions.get(MessageFaultRow.order(row));
  if (action?.type === 'dropNext')
    fold.faults = { ...fold.faults, rules: rulesAfterDropNext(fold.faults.rules, action.message, a, b) };
  if (isLossEffect(fault)) loseForwarded(fold, ref);
  const flight = fold.flights.get(ref);
  if (flight === undefined || fault === 'absent') return;
  const start = progressOf(flight, time);
  if (isLossEffect(fault)) loseFlight(fold, { ...flight, fault, lostAt: flight.lostAt ?? time });
  else if (fault === 'held') {
    const end = Math.max(start, HOLD_POINT);
    const course = { since: time, start, until: time + (end - start) * (flight.arrivesAt - flight.sentAt), end };
    fold.flights.set(ref, { ...flight, fault, course, arrivesAt: Number.POSITIVE_INFINITY });
  } else {
    const arrivesAt = MessageFaultRow.arrivesAt(row);
    const course = { since: time, start, until: arrivesAt, end: 1 };
    fold.flights.set(ref, { ...flight, fault, course, arrivesAt });
  }
}

/** The message of a send or copy row. Later rows about it are not reflected. */
export function flightOf(row: Row): Flight {
  const travel = SendRow.latency(row);
  const code = SendRow.code(row);
  return {
    id: row.ref,
    kind: flightKindOf(code),
    from: row.a,
    to: row.b,
    term: row.term,
    index: row.index,
    count: SendRow.entryCount(row),
    sentAt: row.time,
    arrivesAt: row.time + travel,
    lostAt: SendRow.isLost(row) ? row.time + Math.floor(travel / 2) : undefined, // halfway, where the cut is drawn
    carriesRead: code === MESSAGE_CODE.heartbeatRead || code === MESSAGE_CODE.heartbeatAckRead,
  };
}

/** @param code one of `MESSAGE_CODE` */
export function flightKindOf(code: number): FlightKind {
  return KINDS[code] ?? 'other';
}

/** Removes the messages that are no longer visible at `time`, and records the responses that reached a leader. */
export function settleFlights(fold: Fold, time: number): void {
  for (const flight of fold.flights.values()) {
    if (flight.lostAt !== undefined ? time < flight.lostAt + LOSS_FADE_TIME : time < flight.arrivesAt) continue;
    fold.flights.delete(flight.id);
    if (!isPlainHeartbeat(flight)) fold.revision++;
    if (flight.lostAt === undefined && RESPONSE_KINDS.has(flight.kind)) recordHeard(fold, flight);
  }
}

function recordHeard(fold: Fold, flight: Flight): void {
  const leader = fold.members[flight.to - 1];
  if (leader === undefined || leader.role !== 'leader' || flight.arrivesAt < leader.changedAt) return;
  if (leader.heardAt[flight.from - 1] === flight.arrivesAt) return;
  leader.heardAt[flight.from - 1] = flight.arrivesAt;
  leader.version++;
}

/** Plain heartbeats are not part of the discrete state, so they do not increment `Fold.revision`. */
export function isPlainHeartbeat({ kind, carriesRead, fault }: Flight): boolean {
  return (kind === 'heartbeat' || kind === 'heartbeatAck') && !carriesRead && fault === undefined;
}

const RESPONSE_KINDS: ReadonlySet<FlightKind> = new Set(['heartbeatAck', 'ack', 'reject']);

const KINDS: readonly FlightKind[] = (() => {
  const kinds: FlightKind[] = new Array<FlightKind>(Object.keys(MESSAGE_CODE).length).fill('other');
  for (const [name, code] of Object.entries(MESSAGE_CODE)) {
    // All other codes are named like their kind.
    kinds[code] = name === 'heartbeatRead' ? 'heartbeat' : name === 'heartbeatAckRead' ? 'heartbeatAck' : (name as FlightKind);
  }
  return kinds;
})();

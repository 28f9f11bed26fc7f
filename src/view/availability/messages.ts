/** Questions about messages: whether one of a type gets from one member to another in time. */

import { hasLink, type LinkMessageType, MAX_MEMBERS, type MessageRule, RAFT_MESSAGE_TYPES } from '../../sim/index.ts';
import { linkKey } from '../fold/faults/conditions.ts';
import { hasPassed, memoize } from '../frame/discreteState.ts';
import type { Flight, FlightKind, MemberFrame } from '../frame/frame.ts';
import { maxHarmlessDelay } from '../frame/timing.ts';
import { canRun, horizonOf } from './members.ts';
import type { Answer, Model } from './model.ts';

export type RaftRequest = 'MsgApp' | 'MsgHeartbeat' | 'MsgPreVote' | 'MsgVote' | 'MsgReadIndex';

/** In election timeouts. The rest of the horizon is left for the election. */
const MAX_BACKLOG_WITHOUT_LEADER = 3;

/** 'yes' if all are, 'no' if one is. */
export function allOf(...answers: readonly Answer[]): Answer {
  if (answers.includes('no')) return 'no';
  return answers.includes('uncertain') ? 'uncertain' : 'yes';
}

/** Whether a message that `from` sends from now on is handled by `to` in time. */
export function delivers(model: Model, type: LinkMessageType, from: MemberFrame, to: MemberFrame): Answer {
  const [only, other] = linkAnswers(model, from.ordinal, to.ordinal);
  const link = only !== undefined && other === undefined && type !== 'peer' ? only : carries(model, type, from.ordinal, to.ordinal);
  return allOf(canRun(model, from), canRun(model, to), link);
}

/** Whether a request gets there, and its response back. */
export function exchanges(model: Model, request: RaftRequest, from: MemberFrame, to: MemberFrame): Answer {
  return allOf(delivers(model, request, from, to), delivers(model, `${request}Resp`, to, from));
}

/** Whether the link carries messages of this type in time, whatever the state of its ends. */
export function carries(model: Model, type: LinkMessageType, from: number, to: number): Answer {
  if (from === to) return 'yes';
  if (model.cuts.has(linkKey([from, to])) || blockingRule(model, type, from, to) !== undefined) return 'no';
  const { environment, flights, members, timing } = model.frame;
  const latency = latencyOf(model, from, to);
  if (latency - environment.jitter > horizonOf(model)) return 'no';
  let delay = latency + environment.jitter;
  for (const rule of model.rules) {
    if (!hasLink(rule.links, from, to)) continue;
    if (rule.type === 'loss' || (rule.type === 'dropNext' && rule.message === type)) return 'uncertain';
    if (rule.type === 'reorder') delay += rule.delay;
  }
  const limit = maxHarmlessDelay(model);
  // A link keeps its order, so a message that was sent while it was slow delays the later ones. An election can wait for that.
  const hasLeader = members.some(({ role, health }) => role === 'leader' && health === 'up');
  const maxBacklog = hasLeader ? limit : MAX_BACKLOG_WITHOUT_LEADER * timing.electionTimeout;
  const isBacklogged = flights.some(
    (flight) =>
      flight.from === from &&
      flight.to === to &&
      !hasPassed(model.frame, flight.arrivesAt - maxBacklog) &&
      Number.isFinite(flight.arrivesAt),
  );
  return delay > limit || isBacklogged ? 'uncertain' : 'yes';
}

/** One way and without jitter, µs. */
export function latencyOf({ latencies, frame: { environment } }: Model, from: number, to: number): number {
  const key = linkKey([from, to]);
  return from === to ? 0 : (latencies.get(key) ?? environment.uneven[key] ?? environment.latency);
}

/** Whether the link may carry any message. */
export function isOpen(model: Model, from: number, to: number): boolean {
  return linkAnswers(model, from, to).some((answer) => answer !== 'no');
}

/** 'yes' if the link carries every type in time in both directions, 'no' if it carries none in either. */
export function connects(model: Model, a: number, b: number): Answer {
  const forward = linkAnswers(model, a, b);
  const backward = linkAnswers(model, b, a);
  return forward.length === 1 && backward.length === 1 && forward[0] === backward[0] ? allOf(...forward) : 'uncertain';
}

/** Keyed by `Conditions.cuts`, which models share as long as their links are the same. */
const answersByLinks = memoize((_cuts: Model['cuts']): (readonly Answer[])[] => []);

/** The distinct answers of `carries` over all types. */
function linkAnswers(model: Model, from: number, to: number): readonly Answer[] {
  const known = answersByLinks(model.cuts);
  const types = model.rules.length === 0 ? (['MsgApp'] as const) : RAFT_MESSAGE_TYPES;
  const index = from * (MAX_MEMBERS + 1) + to;
  known[index] ??= [...new Set(types.map((type) => carries(model, type, from, to)))];
  return known[index];
}

/** The rule that lets no message of this type through. */
function blockingRule({ rules }: Model, type: LinkMessageType, from: number, to: number): MessageRule | undefined {
  const blocks = (rule: MessageRule) =>
    rule.type === 'loss' ? rule.percent === 100 : (rule.type === 'drop' || rule.type === 'hold') && rule.message === type;
  return rules.find((rule) => blocks(rule) && hasLink(rule.links, from, to));
}

/** Whether such a message is on its way, and is neither lost nor held. */
export function isInFlight(
  { frame }: Model,
  kind: FlightKind,
  from: MemberFrame,
  to: MemberFrame,
  matches: (flight: Flight) => boolean = () => true,
): boolean {
  const isArriving = (flight: Flight) => flight.lostAt === undefined && Number.isFinite(flight.arrivesAt) && matches(flight);
  return frame.flights.some(
    (flight) => flight.kind === kind && flight.from === from.ordinal && flight.to === to.ordinal && isArriving(flight),
  );
}

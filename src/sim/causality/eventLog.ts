/** Implements the queries of the causal event log on traced windows. */
import { hasLink } from '../run/messageFaults.ts';
import { SECOND, type SimTime } from '../run/scenario.ts';
import { ACTIVITY_FILTERS } from './activity.ts';
import { eventsOfCall } from './callEvents.ts';
import { eventsOfEntry } from './entryEvents.ts';
import type { EventLog } from './eventLogInterface.ts';
import type { EventRef } from './eventRef.ts';
import type { CausalEvent } from './events.ts';
import { flightOf } from './flights.ts';
import { memberRaftStateOf } from './raftState.ts';
import type { RunBetweenAdvances } from './recording.ts';
import { eventsOfTerm, lastRoleChange } from './termEvents.ts';
import {
  createWindows,
  type ReplaySource,
  resolvePlaceholders,
  searchUnit,
  stateBefore,
  type Window,
  windowAt,
  windowsBetween,
  windowsWhere,
} from './windows.ts';

/** How far ahead effects are sought, in units of `searchUnit`. It covers an election timeout. */
const LOOKAHEAD = 2.5;
const MAX_CHAIN = 1_000;

/** @param windowLength affects only the cost of queries */
export function createEventLog<Run extends RunBetweenAdvances>(
  source: ReplaySource<Run>,
  windowLength: SimTime = SECOND,
): EventLog {
  const windows = createWindows(source, windowLength);

  function get(ref: EventRef): CausalEvent | undefined {
    const window = windowAt(windows, ref.at);
    const event = window && (window.recording.byId.get(ref.id) ?? enclosingEvent(window, ref));
    return window && event && resolvePlaceholders(windows, window, event);
  }

  function* between(from: SimTime, to: SimTime): Generator<CausalEvent> {
    for (const window of windowsBetween(windows, from, to)) {
      for (const event of window.events) if (event.at >= from && event.at < to) yield resolvePlaceholders(windows, window, event);
    }
  }

  return {
    get,
    between,
    find(activity, time, direction, matches) {
      const [from, to] = direction === 'forward' ? [time, Number.POSITIVE_INFINITY] : [0, time];
      const isWanted = (event: CausalEvent) => event.at >= from && event.at < to && matches(event);
      for (const window of windowsWhere(windows, from, to, ACTIVITY_FILTERS[activity], direction)) {
        const event = direction === 'forward' ? window.events.find(isWanted) : window.events.findLast(isWanted);
        if (event !== undefined) return resolvePlaceholders(windows, window, event);
      }
      return undefined;
    },
    localStepsOf: ({ id, at }) => windowAt(windows, at)?.recording.localSteps.get(id) ?? [],
    chainOf(ref, limit = MAX_CHAIN) {
      const chain: CausalEvent[] = [];
      for (let next: EventRef | null = ref; next !== null && chain.length < limit;) {
        const event = get(next);
        if (event !== undefined) chain.push(event);
        next = event?.cause ?? null;
      }
      return chain;
    },
    effectsOf(ref, until = ref.at + LOOKAHEAD * searchUnit(windows)) {
      const id = get(ref)?.id;
      const effects: CausalEvent[] = [];
      if (id !== undefined) for (const event of between(ref.at, until)) if (event.cause?.id === id) effects.push(event);
      return effects;
    },
    flightOf: (flight, sentAt) => flightOf(windows, flight, sentAt),
    eventsOfCall: (call, until = Number.POSITIVE_INFINITY) => eventsOfCall(windows, call, until),
    eventsOfEntry: (term, index, until = Number.POSITIVE_INFINITY, known = undefined) =>
      eventsOfEntry(windows, { term, index }, until, known),
    lastRoleChange: (member, time, field) => lastRoleChange(windows, member, time, field),
    eventsOfTerm: (term, until = Number.POSITIVE_INFINITY, member = undefined) => eventsOfTerm(windows, term, until, member),
    stateAt(member, time) {
      const { hosts, kernel } = stateBefore(windows, time);
      const host = hosts.get(member);
      return host && memberRaftStateOf(host, kernel.members[member - 1]?.isPaused ?? false);
    },
  };
}

/** For the reference of a row that is no event of its own, the event that it is part of. */
function enclosingEvent({ events }: Window, { id, at }: EventRef): CausalEvent | undefined {
  const [, kind, ordinal, detail] =
    /^(cut|heal|progress|tally|apply|append|truncate|fsync|commit|snapshot|compact|config):n(\d+):\d+(?::(\d+))?$/.exec(id) ?? [];
  if (kind === undefined) return undefined;
  const member = Number(ordinal);
  const peer = Number(detail);
  const instant = events.filter((event) => event.at === at);
  if (kind === 'cut' || kind === 'heal') {
    return instant.find(
      (event) => event.kind === 'action' && event.action.type === kind && hasLink(event.action.links, member, peer),
    );
  }
  const own = instant.filter((event) =>
    event.kind === 'receive' || event.kind === 'peerReceive' ? event.to === member : 'member' in event && event.member === member,
  );
  const isAboutPeer = kind === 'progress' || kind === 'tally';
  return own.find((event) => (isAboutPeer ? event.kind === 'receive' && event.from === peer : event.kind === kind)) ?? own[0];
}

/** The historian's queries of the causal event log (`sim/causality`). */
import { type CausalEvent, type EventLog, type EventRef, eventLogOf, type History, type SimTime } from '../../sim/index.ts';

/** The part of `QueryContext` that the log needs. */
export interface LogContext {
  readonly history: History;
  whenBackfilled(): Promise<void>;
}

/** Limit on the events in a response. */
const MAX_EVENTS = 5_000;

/** The run's event log. A cause may lie anywhere in the past, so it waits for the whole history. */
export async function loadEventLog({ history, whenBackfilled }: LogContext): Promise<EventLog> {
  await whenBackfilled();
  return eventLogOf(history);
}

/** Queries that take a reference or a message id ignore the time, and cover the whole run. The others end at it. */
export const EVENT_QUERIES = {
  event: async (context: LogContext, _time: SimTime, ref: EventRef) => (await loadEventLog(context)).get(ref),
  eventChain: async (context: LogContext, _time: SimTime, ref: EventRef) => (await loadEventLog(context)).chainOf(ref),
  eventEffects: async (context: LogContext, _time: SimTime, ref: EventRef) => (await loadEventLog(context)).effectsOf(ref),
  flight: async (context: LogContext, _time: SimTime, flight: number, sentAt?: SimTime) =>
    (await loadEventLog(context)).flightOf(flight, sentAt),
  /** The first events from `from` on. */
  async eventsSince(context: LogContext, time: SimTime, from: SimTime): Promise<CausalEvent[]> {
    const events: CausalEvent[] = [];
    for (const event of (await loadEventLog(context)).between(from, time)) if (events.push(event) === MAX_EVENTS) break;
    return events;
  },
  callEvents: async (context: LogContext, time: SimTime, call: number) => (await loadEventLog(context)).eventsOfCall(call, time),
  entryEvents: async (context: LogContext, time: SimTime, term: number, index: number) =>
    (await loadEventLog(context)).eventsOfEntry(term, index, time),
  raftState: async (context: LogContext, time: SimTime, member: number) => (await loadEventLog(context)).stateAt(member, time),
};

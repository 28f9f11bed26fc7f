/** The history queries for a watch's events and for the queues of locks and elections. */
import { formatHex, keyText, utf8Decode, ZERO_ID } from '../../base/index.ts';
import { type History, lockQueuesAt, type SimTime, watchEventsAt } from '../../sim/index.ts';
import type { PastLock, PastWatchEvents } from '../../view/index.ts';

const MAX_EVENTS = 100;
const MAX_LOCKS = 20;
const MAX_CONTENDERS = 20;
const MAX_VALUE_LENGTH = 100;

/** The latest events that each of these watches has received. */
export function watchEventsOf(history: History, time: SimTime, calls: readonly number[]): readonly PastWatchEvents[] {
  return calls.map((call) => {
    const { events, count } = watchEventsAt(history, call, time, MAX_EVENTS);
    const listed = events.map(({ time, event: { type, kv } }) => ({
      type,
      key: keyText(kv.key),
      value: utf8Decode(kv.value.slice(0, MAX_VALUE_LENGTH)),
      revision: kv.modRevision,
      time,
    }));
    return { call, count, events: listed };
  });
}

/** The locks and elections in a member's store. A lock's contenders put empty values, and an election's their proposals. */
export function locksOf(history: History, time: SimTime, member: number): readonly PastLock[] {
  return lockQueuesAt(history, member, time)
    .slice(0, MAX_LOCKS)
    .map(({ name, contenders }) => ({
      name: keyText(name),
      kind: contenders.some(({ kv, client }) => client > 0 && kv.value !== '') ? 'election' : 'lock',
      count: contenders.length,
      contenders: contenders.slice(0, MAX_CONTENDERS).map(({ kv, client }) => ({
        key: keyText(kv.key),
        value: utf8Decode(kv.value.slice(0, MAX_VALUE_LENGTH)),
        createRevision: kv.createRevision,
        lease: kv.lease === ZERO_ID ? '' : formatHex(kv.lease),
        client,
      })),
    }));
}

/** Finds the events of a client's call, including the messages and the entry that serve it. */

import type { Message } from '../../engine/raft/index.ts';
import type { JournalEntry } from '../run/action.ts';
import { SECOND, type SimTime } from '../run/scenario.ts';
import { isWorkloadCall, workloadCallStart } from '../run/workload.ts';
import type { LogPosition } from './checks.ts';
import { entryMatcher } from './entryEvents.ts';
import { callRef } from './eventRef.ts';
import type { CausalEvent } from './events.ts';
import type { RunBetweenAdvances, SpanFilter } from './recording.ts';
import { resolvePlaceholders, type Window, type Windows, windowAt, windowsWhere } from './windows.ts';

/** Of a long call, only this much of the time in which it was active is searched at its start and at its end. */
const UNARY_HEAD = 12 * SECOND;
const STREAM_HEAD = 2 * SECOND;
const TAIL = 2 * SECOND;

export function eventsOfCall(windows: Windows, call: number, until: SimTime): CausalEvent[] {
  const begin = beginOfCall(windows, call);
  if (begin?.action.type !== 'call') return [];
  const { client, request } = begin.action;
  const openIn = ({ kernel }: RunBetweenAdvances) => kernel.clients.get(client)?.client.calls.get(call);
  const isActive: SpanFilter = (before, after) => {
    if (before.kernel.now <= begin.at) return true;
    const earlier = openIn(before);
    const later = openIn(after);
    if (earlier === undefined) return false;
    return (
      !earlier.isSettled || !later?.isSettled || earlier.attempt !== later.attempt || earlier.nextRevision !== later.nextRevision
    );
  };
  const matches = callMatcher(windows, call);
  const events: CausalEvent[] = [];
  /** Returns whether the call has ended. */
  const collect = (window: Window) => {
    for (const event of window.events) {
      if (event.at < begin.at || event.at >= until || !matches(window, event)) continue;
      events.push(resolvePlaceholders(windows, window, event));
      if (event.kind === 'end') return true;
    }
    return false;
  };
  let remaining = request.type === 'watch' ? STREAM_HEAD : UNARY_HEAD;
  for (const window of windowsWhere(windows, begin.at, until, isActive)) {
    if (collect(window)) break;
    remaining -= windows.length;
    if (remaining > 0) continue;
    const tail: Window[] = [];
    for (const tailWindow of windowsWhere(windows, window.end, until, isActive, 'backward'))
      if (tail.unshift(tailWindow) * windows.length >= TAIL) break;
    tail.some(collect);
    break;
  }
  return events;
}

/** The call's journal entry, or what stands for it if the call is the workload's. */
function beginOfCall(windows: Windows, call: number): Pick<JournalEntry, 'at' | 'action'> | undefined {
  if (!isWorkloadCall(call))
    return windows.source.run.kernel.journal.find((entry) => entry?.action.type === 'call' && entry.action.call === call);
  const at = workloadCallStart(call);
  const event = windowAt(windows, at)?.recording.byId.get(callRef('workload', call, at).id);
  return event !== undefined && 'action' in event ? event : undefined;
}

/** The messages that belong to a call if one of its events produced them. */
function isFollowed({ type, context }: Message): boolean {
  if (type === 'MsgHeartbeat' || type === 'MsgHeartbeatResp') return Boolean(context);
  return ['MsgProp', 'MsgAppResp', 'MsgReadIndex', 'MsgReadIndexResp', 'MsgTransferLeader', 'MsgTimeoutNow'].includes(type);
}

/** Returns a predicate for a call's events. It must be given all events in order. */
function callMatcher(windows: Windows, call: number): (window: Window, event: CausalEvent) => boolean {
  const ids = new Set<string>();
  const flights = new Set<number>();
  /** The proposals and the receipts of MsgProp, which cause a leader's append. */
  const proposals = new Set<string>();
  const entries: (LogPosition & { readonly matches: (event: CausalEvent) => boolean })[] = [];
  const carriesEntry = ({ type, index, entries: carried }: Message) =>
    type === 'MsgApp' && entries.some((entry) => carried[entry.index - index - 1]?.term === entry.term);
  const matches = (window: Window, event: CausalEvent): boolean => {
    if ('call' in event) return event.call === call;
    if ('calls' in event) return event.calls.includes(call);
    switch (event.kind) {
      case 'action':
        return 'call' in event.action && event.action.call === call;
      case 'message':
      case 'peerMessage': {
        const mayFollow = event.kind === 'peerMessage' || isFollowed(event.message);
        const isOwn = mayFollow ? ids.has(resolvePlaceholders(windows, window, event).origin.id) : carriesEntry(event.message);
        if (isOwn) flights.add(event.flight);
        return isOwn;
      }
      case 'receive':
      case 'peerReceive':
      case 'messageFault':
      case 'loss':
        return flights.has(event.flight);
      default:
        if (event.kind === 'append' && event.isLeader && proposals.has(event.cause?.id ?? ''))
          entries.push({ term: event.term, index: event.index, matches: entryMatcher(event) });
        return entries.filter((entry) => entry.matches(event)).length > 0;
    }
  };
  return (window, event) => {
    if (!matches(window, event)) return false;
    ids.add(event.id);
    if (event.kind === 'proposal' || (event.kind === 'receive' && event.message.type === 'MsgProp')) proposals.add(event.id);
    return true;
  };
}

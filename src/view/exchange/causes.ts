/**
 * Finds the event that led to another one, from the rules of Raft: a reply answers a request, a commit follows an acknowledgement,
 * and so on. The historian knows the exact causes, but needs a replay, for which a paint cannot wait.
 */
import type { FlightKind } from '../frame/frame.ts';
import { type MessageEvent, PAUSE, type SequenceEvent } from '../sequence/events.ts';
import { sequenceEventAt } from '../sequence/readEvents.ts';
import { FATE, type SequenceIndex } from '../sequence/sequenceIndex.ts';

/** A search looks at this many earlier events, which are several seconds of an idle cluster. */
const MAX_LOOKBACK = 600;
const MAX_CHAIN_LENGTH = 24;

type Test = (earlier: SequenceEvent) => boolean;

/** Searches the past of one event on its lane. Each function returns the latest match. */
interface Past {
  arrival(test: Test): SequenceEvent | undefined;
  /** An arrival that the member has handled without a pause. */
  recentArrival(test: Test): SequenceEvent | undefined;
  /** @param within µs before the event */
  mark(within: number, test: Test): SequenceEvent | undefined;
}

function pastOf(index: SequenceIndex, { id, at }: SequenceEvent): Past {
  const { from, to, end, fate } = index.columns;
  const lane = from[id];
  const firstId = Math.max(0, id - MAX_LOOKBACK);

  function latest(since: number, isOnLane: (other: number) => boolean, test: Test): SequenceEvent | undefined {
    let found: SequenceEvent | undefined;
    let earliest = since;
    for (let other = id - 1; other >= firstId; other--) {
      const time = end[other] ?? 0;
      if (time < earliest || time > at || !isOnLane(other)) continue;
      const event = sequenceEventAt(index, other);
      if (!test(event)) continue;
      found = event;
      earliest = time + 1;
    }
    return found;
  }

  const isArrival = (other: number) => to[other] === lane && fate[other] === FATE.delivered;
  return {
    arrival: (test) => latest(0, isArrival, test),
    recentArrival: (test) => latest(at - PAUSE, isArrival, test),
    mark: (within, test) => latest(at - within, (other) => from[other] === lane && to[other] === 0, test),
  };
}

function messageOf(kinds: readonly FlightKind[], test: (message: MessageEvent) => boolean = () => true): Test {
  return (event) => event.type === 'message' && kinds.includes(event.message) && test(event);
}

/** A client's request, or a message that passes one on. */
function requestOr(kind: FlightKind): Test {
  return (event) => event.type === 'request' || messageOf([kind])(event);
}

/** Undefined if a timer or a user caused the event. A cause always has a lower id. */
export function causeOf(index: SequenceIndex, event: SequenceEvent): SequenceEvent | undefined {
  const past = pastOf(index, event);
  switch (event.type) {
    case 'message':
      return causeOfMessage(past, event);
    case 'response':
      return causeOfResponse(past, event, index.recording.environment.diskSync);
    case 'role':
      return causeOfRole(past, event);
    case 'append':
      return (
        past.mark(0, (each) => each.type === 'role' && each.role === 'leader') ??
        past.arrival(
          messageOf(['append'], ({ term, index: last, count }) => term >= event.term && covers(last, count, event.index)),
        ) ??
        past.recentArrival(requestOr('forward'))
      );
    case 'commit':
      return past.arrival(
        messageOf(
          ['ack', 'append', 'commit', 'heartbeat', 'snapshot'],
          (each) => each.message !== 'ack' || each.index >= event.index,
        ),
      );
    case 'truncate':
      return past.arrival(messageOf(['append']));
    case 'snapshot':
      return past.arrival(messageOf(['snapshot']));
    default:
      return undefined;
  }
}

function covers(last: number, count: number, index: number): boolean {
  return last - count < index && index <= last;
}

function causeOfMessage(past: Past, event: MessageEvent): SequenceEvent | undefined {
  const replyTo = (kinds: readonly FlightKind[], index?: number) =>
    past.arrival(messageOf(kinds, (each) => each.from === event.to && (index === undefined || each.index === index)));
  switch (event.message) {
    case 'forward':
    case 'readIndex':
      return past.arrival(requestOr(event.message));
    case 'append':
    case 'commit':
    case 'snapshot':
      return past.mark(0, ({ type }) => type === event.message) ?? replyTo(['heartbeatAck', 'reject', 'ack']);
    case 'ack':
      // etcd answers a leader of an earlier term with an acknowledgement of index 0.
      if (event.index === 0) return replyTo(['heartbeat', 'append', 'commit']);
      return replyTo(['append', 'snapshot'], event.index) ?? replyTo(['commit']);
    case 'reject':
      return replyTo(['append', 'commit']);
    case 'heartbeat':
      return event.carriesRead ? past.recentArrival(requestOr('readIndex')) : undefined;
    case 'heartbeatAck':
      return replyTo(['heartbeat']);
    case 'readIndexAnswer':
      return past.recentArrival(isReadConfirmation) ?? replyTo(['readIndex']);
    case 'preVote':
      return past.mark(0, ({ type }) => type === 'role');
    case 'vote':
      return past.mark(Number.POSITIVE_INFINITY, (each) => each.type === 'role' && each.role === 'candidate');
    case 'preVoteGranted':
    case 'preVoteRefused':
      return replyTo(['preVote']);
    case 'voteGranted':
    case 'voteRefused':
      return replyTo(['vote']);
    case 'timeoutNow':
    case 'other':
      return past.recentArrival(requestOr('other'));
  }
}

const isReadConfirmation = messageOf(['heartbeatAck'], ({ carriesRead }) => carriesRead);

/** @param syncTime a member may wait this long between a commit and its apply */
function causeOfResponse(
  past: Past,
  { call, at }: Extract<SequenceEvent, { readonly type: 'response' }>,
  syncTime: number,
): SequenceEvent | undefined {
  const isOwnRequest: Test = (each) => each.type === 'request' && each.call === call;
  const isAwaited: Test = (each) => isOwnRequest(each) || isReadConfirmation(each) || messageOf(['readIndexAnswer', 'other'])(each);
  return (
    past.recentArrival((each) => isAwaited(each) && 'arrivesAt' in each && each.arrivesAt === at) ??
    past.mark(syncTime, ({ type }) => type === 'commit') ??
    past.arrival(isOwnRequest)
  );
}

function causeOfRole(past: Past, event: Extract<SequenceEvent, { readonly type: 'role' }>): SequenceEvent | undefined {
  const { role, term, leader, previous, at } = event;
  if (previous === undefined || role === 'preCandidate') return undefined;
  if (role === 'leader') return past.arrival(messageOf(['voteGranted'], (each) => each.term === term));
  if (role === 'candidate')
    return (
      past.arrival(messageOf(['timeoutNow'], (each) => each.term === previous.term)) ??
      past.arrival(messageOf(['preVoteGranted'], (each) => each.term === term))
    );
  return past.arrival((each) => {
    if (each.type !== 'message' || each.term !== term) return false;
    return leader === 0 ? term > previous.term || each.arrivesAt === at : each.from === leader;
  });
}

/** The event and its causes, latest first. */
export function chainOf(index: SequenceIndex, event: SequenceEvent): SequenceEvent[] {
  const chain = [event];
  for (let cause = causeOf(index, event); cause !== undefined && chain.length < MAX_CHAIN_LENGTH; cause = causeOf(index, cause))
    chain.push(cause);
  return chain;
}

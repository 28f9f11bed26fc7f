/** Reduces a message and its fate to what the inspector shows at a given time. Later events are not revealed. */

import type { MemberId, MessageType } from '../../engine/raft/index.ts';
import type { EventLog, EventOf, MessageTransit, SimTime } from '../../sim/index.ts';
import { type Handling, handlingOf } from './handling.ts';
import { isTermNotice, type MessageField, messageFields, unusedFields } from './messageFields.ts';

/** Enough to name a message and to select it. */
export interface MessageName {
  readonly flight: number;
  readonly sentAt: SimTime;
  readonly from: number;
  readonly to: number;
  /** A Raft message's type, or that of a peer call outside Raft. */
  readonly type: MessageType | EventOf<'peerMessage'>['message']['type'];
  /** Of a response that accepts or rejects; otherwise undefined. */
  readonly isRejection: boolean | undefined;
}

type MessageFate =
  | { readonly type: 'unsent' }
  /** It may also have arrived at a paused member, which has not read it. */
  | { readonly type: 'inFlight'; readonly arrivesAt: SimTime }
  | { readonly type: 'held' }
  | { readonly type: 'lost' }
  | {
      readonly type: 'received';
      readonly at: SimTime;
      /** Undefined for a peer call. */
      readonly handling: Handling | undefined;
      /** Includes those that are sent after the given time: they were decided on arrival, and only wait for an fsync. */
      readonly replies: readonly MessageName[];
      /** Replies that Raft has produced, but that the run has not sent so far. */
      readonly unsentReplies: number;
    };

export interface MessageDetails extends MessageName {
  readonly fields: readonly MessageField[];
  readonly unusedFields: readonly string[];
  readonly fate: MessageFate;
  /** When it was sent; if it was held, when it was released. */
  readonly departedAt: SimTime;
  /** The same broadcast's messages to other members. */
  readonly otherCopies: readonly MessageName[];
}

/** The message as it is known just before `time`. */
export function messageDetails(
  flight: MessageTransit,
  time: SimTime,
  ordinalOf: (id: MemberId) => number,
  log: EventLog,
): MessageDetails {
  const sent = flight.message;
  const fields = sent.kind === 'message' ? messageFields(sent.message, ordinalOf) : [];
  return {
    ...nameOf(sent),
    departedAt: flight.faults.findLast(({ effect, at }) => effect === 'released' && at < time)?.at ?? sent.at,
    otherCopies: otherCopiesOf(nameOf(sent), log),
    fields,
    unusedFields: sent.kind === 'message' ? unusedFields(fields) : [],
    fate: fateOf(flight, time),
  };
}

const BROADCASTS: readonly MessageName['type'][] = ['MsgApp', 'MsgHeartbeat', 'MsgPreVote', 'MsgVote'];

function otherCopiesOf({ sentAt, from, to, type }: MessageName, log: EventLog): readonly MessageName[] {
  if (!BROADCASTS.includes(type)) return [];
  const sent = [...log.between(sentAt, sentAt + 1)].flatMap((event) => (event.kind === 'message' ? nameOf(event) : []));
  return sent.filter((other) => other.from === from && other.type === type && other.to !== to);
}

function fateOf({ message, receive, loss, faults, replies }: MessageTransit, time: SimTime): MessageFate {
  if (time <= message.at) return { type: 'unsent' };
  if (loss !== undefined && loss.at < time) return { type: 'lost' };
  if (receive === undefined || time <= receive.at) {
    const { arrivesAt } = faults.findLast(({ at }) => at < time) ?? message;
    return arrivesAt === undefined ? { type: 'held' } : { type: 'inFlight', arrivesAt };
  }
  const isRaft = receive.kind === 'receive';
  return {
    type: 'received',
    at: receive.at,
    handling: isRaft ? handlingOf(receive) : undefined,
    replies: replies.map(nameOf),
    unsentReplies: isRaft ? Math.max(0, receive.replies.length - replies.length) : 0,
  };
}

function nameOf({ flight, at, from, to, message }: MessageTransit['message']): MessageName {
  const isVerdict = 'reject' in message && /^Msg(App|Vote|PreVote)Resp$/.test(message.type) && !isTermNotice(message);
  const isRejection = isVerdict ? message.reject : undefined;
  return { flight, sentAt: at, from, to, type: message.type, isRejection };
}

/**
 * Event ids. An id is built from the fields of the event's trace row, so it does not depend on where a replay began, and the main
 * thread can name an event without asking the historian. A second event with the same fields in one instant gets the suffix `~2`.
 */
import { LinkRow, MessageFaultRow, RoleRow, TallyRow } from '../run/rowFields.ts';
import type { SimTime } from '../run/scenario.ts';
import { isLossEffect, ROW_KIND, type Row } from '../run/trace.ts';

/** Identifies an event. Every event is also a reference to itself. */
export interface EventRef {
  readonly id: string;
  readonly at: SimTime;
}

export const START_REF: EventRef = { id: 'start', at: 0 };

/** The user's action with this position in the journal. */
export function actionRef({ order, at }: { readonly order: number; readonly at: SimTime }): EventRef {
  return { id: `action:${order}`, at };
}

/** @param flight the message id: `ref` of its send row */
export function messageRef(flight: number, sentAt: SimTime): EventRef {
  return { id: `message:${flight}`, at: sentAt };
}

/** @param at when the receiver handled the message; later than its arrival if the receiver was paused */
export function receiveRef(flight: number, at: SimTime): EventRef {
  return { id: `receive:${flight}`, at };
}

export function lossRef(flight: number, at: SimTime): EventRef {
  return { id: `loss:${flight}`, at };
}

export function messageFaultRef(effect: string, flight: number, at: SimTime): EventRef {
  return { id: `${effect}:${flight}`, at };
}

/**
 * An event at a member.
 * @param detail tells apart events of one kind in one instant: an index, a peer or a call
 */
export function memberRef(kind: string, member: number, at: SimTime, detail?: number | string): EventRef {
  return { id: detail === undefined ? `${kind}:n${member}:${at}` : `${kind}:n${member}:${at}:${detail}`, at };
}

/** An event of a call at its client. */
export function callRef(kind: string, call: number, at: SimTime): EventRef {
  return { id: `${kind}:call${call}:${at}`, at };
}

/**
 * The event that a row reports; undefined for timer rows and repeated rows. A row that is no event of its own (link, progress,
 * tally, the log read back at boot) names the event that it is part of: `EventLog.get` returns that event, whose id differs.
 */
export function eventRefOfRow(row: Row): EventRef | undefined {
  const { time, a, b, index, ref } = row;
  switch (row.kind) {
    case ROW_KIND.action:
      return actionRef({ order: ref, at: time });
    case ROW_KIND.link:
      return memberRef(LinkRow.isCut(row) ? 'cut' : 'heal', a, time, b);
    case ROW_KIND.boot:
      return memberRef('boot', a, time);
    case ROW_KIND.stop:
      return memberRef('stop', a, time);
    case ROW_KIND.role:
      return RoleRow.isRepeated(row) ? undefined : memberRef('role', a, time, `${row.term}.${RoleRow.code(row)}`);
    case ROW_KIND.append:
      return memberRef('append', a, time, index);
    case ROW_KIND.truncate:
      return memberRef('truncate', a, time, index);
    case ROW_KIND.durable:
      return memberRef('fsync', a, time);
    case ROW_KIND.commit:
      return memberRef('commit', a, time, index);
    case ROW_KIND.apply:
      return memberRef('apply', a, time, index);
    case ROW_KIND.progress:
      return memberRef('progress', a, time, b);
    case ROW_KIND.tally:
      return TallyRow.isRepeated(row) ? undefined : memberRef('tally', a, time, b);
    case ROW_KIND.snapshot:
      return memberRef('snapshot', a, time, index);
    case ROW_KIND.compact:
      return memberRef('compact', a, time, index);
    case ROW_KIND.config:
      return memberRef('config', a, time, index);
    case ROW_KIND.refusal:
      return memberRef('vote', a, time, b);
    case ROW_KIND.send:
    case ROW_KIND.copy:
      return messageRef(ref, time);
    case ROW_KIND.lost:
      return lossRef(ref, time);
    case ROW_KIND.messageFault:
      return messageFaultEventRef(row);
    case ROW_KIND.call:
      return memberRef('request', b, time, ref);
    case ROW_KIND.answer:
      return memberRef('response', b, time, ref);
    case ROW_KIND.drop:
      return memberRef('requestLoss', b, time, ref);
    case ROW_KIND.receive:
      return callRef('delivery', ref, time);
    case ROW_KIND.end:
      return callRef('end', ref, time);
    default:
      return undefined;
  }
}

function messageFaultEventRef(row: Row): EventRef {
  const { time, ref } = row;
  const effect = MessageFaultRow.effect(row);
  if (effect === 'absent') return actionRef({ order: MessageFaultRow.order(row), at: time });
  if (effect === 'duplicated') return messageRef(ref, time);
  return isLossEffect(effect) ? lossRef(ref, time) : messageFaultRef(effect, ref, time);
}

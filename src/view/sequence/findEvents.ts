/** Finds the events of a message, a call or a log entry. */
import { AppendRow, type EventRef, eventRefOfRow, ROW_KIND } from '../../sim/index.ts';
import { recordedRow } from '../fold/rowStore.ts';
import type { LanePoint } from './causalCone.ts';
import type { SequenceEvent } from './events.ts';
import { firstIdAfter, firstIdFrom, sequenceEventAt } from './readEvents.ts';
import { idOfFlight, kindIndexOf, type SequenceIndex } from './sequenceIndex.ts';

/** The first event of an instant that matches. */
export function findEventAt(
  index: SequenceIndex,
  time: number,
  matches: (event: SequenceEvent) => boolean,
): SequenceEvent | undefined {
  const end = firstIdAfter(index, time);
  for (let id = firstIdFrom(index, time); id < end; id++) {
    const event = sequenceEventAt(index, id);
    if (matches(event)) return event;
  }
  return undefined;
}

/** The latest request of a call. */
export function findRequest(index: SequenceIndex, call: number): SequenceEvent | undefined {
  const id = index.requestOfCall.get(call);
  return id === undefined ? undefined : sequenceEventAt(index, id);
}

/** The first append of an entry, which is its leader's. */
export function findAppend(index: SequenceIndex, term: number, entry: number): SequenceEvent | undefined {
  const id = kindIndexOf(index, 'log').ids.find((candidate) => {
    const row = recordedRow(index.recording, index.columns.position[candidate] ?? 0);
    return row.kind === ROW_KIND.append && row.term === term && row.index <= entry && entry < row.index + AppendRow.count(row);
  });
  return id === undefined ? undefined : sequenceEventAt(index, id);
}

/**
 * The event that a causal event is drawn as. A message's arrival or loss is part of its arrow, and a call's action is its request.
 */
export function findEventOfRef(index: SequenceIndex, ref: EventRef): SequenceEvent | undefined {
  const action = index.recording.actions.get(Number(/^action:(\d+)$/.exec(ref.id)?.[1]));
  if (action?.type === 'call') return findRequest(index, action.call);
  const flight = /^(?:receive|loss):(\d+)$/.exec(ref.id)?.[1];
  if (flight === undefined) return findEventAt(index, ref.at, ({ row }) => eventRefOfRow(row)?.id === ref.id);
  return findMessage(index, Number(flight));
}

/** @param flight `Flight.id` */
export function findMessage(index: SequenceIndex, flight: number): SequenceEvent | undefined {
  const [id] = [...index.members.keys()].flatMap((sender) => idOfFlight(index, sender, flight) ?? []);
  return id === undefined ? undefined : sequenceEventAt(index, id);
}

/** Where a causal event that is not drawn, such as a timer, happened. Undefined if it is on no lane. */
export function pointOfRef(index: SequenceIndex, { id, at }: EventRef): LanePoint | undefined {
  const member = /^\w+:n(\d+):/.exec(id)?.[1];
  if (member !== undefined) return { lane: Number(member), at };
  const request = index.requestOfCall.get(Number(/^\w+:call(\d+):/.exec(id)?.[1]));
  return request === undefined ? undefined : { lane: index.columns.from[request] ?? 0, at };
}

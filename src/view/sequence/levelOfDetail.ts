/** Selects what to draw of a time range, at a cost that depends on the available pixels and not on the number of events. */
import { firstWhere } from '../../base/index.ts';
import type { Lane, SequenceEvent, SequenceFilter, SequenceKind, TimeRange } from './events.ts';
import { firstIdAfter, firstIdFrom, sequenceEventAt, shownKinds } from './readEvents.ts';
import { kindIndexOf, type SequenceIndex } from './sequenceIndex.ts';

export interface Detail {
  /** The events that overlap the range, in time order. */
  readonly events: readonly SequenceEvent[];
  /** The shown kinds that have too many events to be listed. */
  readonly folded: readonly SequenceKind[];
}

/** Lists at most `budget` events. The most numerous kinds are folded first. */
export function detailOf(index: SequenceIndex, range: TimeRange, filter: SequenceFilter, budget: number): Detail {
  const firstId = firstIdFrom(index, range.from);
  const endId = firstIdAfter(index, range.to);
  const kinds = shownKinds(filter).map((kind) => {
    const { ids, latestEnd } = kindIndexOf(index, kind);
    const first = positionOfId(ids, firstId);
    const end = positionOfId(ids, endId);
    const firstInFlight = firstWhere(first, (i) => (latestEnd[i] ?? 0) >= range.from);
    const inFlight = ids.slice(firstInFlight, first).filter((id) => (index.columns.end[id] ?? 0) >= range.from);
    return { kind, count: inFlight.length + end - first, list: () => [...inFlight, ...ids.slice(first, end)] };
  });
  const listed: number[] = [];
  const folded: SequenceKind[] = [];
  for (const { kind, count, list } of kinds.sort((a, b) => a.count - b.count)) {
    if (listed.length + count <= budget) listed.push(...list());
    else folded.push(kind);
  }
  return { events: listed.sort((a, b) => a - b).map((id) => sequenceEventAt(index, id)), folded };
}

/**
 * Divides the range into equal slots, and finds one event in each that begins on one of the lanes.
 *
 * @returns an id for each slot; -1 = it has no event
 */
export function sampleEvents(
  index: SequenceIndex,
  range: TimeRange,
  slots: number,
  select: { readonly kinds: readonly SequenceKind[]; readonly lanes: readonly Lane[]; readonly isLost: boolean },
): Int32Array {
  const { at } = index.columns;
  const samples = new Int32Array(slots).fill(-1);
  const slotTime = (range.to - range.from) / slots;
  for (const kind of select.kinds) {
    const { byLane, lostByLane } = kindIndexOf(index, kind);
    for (const lane of select.lanes) {
      const ids = (select.isLost ? lostByLane : byLane).get(lane) ?? [];
      for (let slot = samples.indexOf(-1); slot >= 0; slot = samples.indexOf(-1, slot + 1)) {
        const from = range.from + slot * slotTime;
        const id = ids[firstWhere(ids.length, (i) => (at[ids[i] ?? 0] ?? 0) >= from)];
        if (id === undefined) break;
        slot = Math.max(slot, Math.floor(((at[id] ?? 0) - range.from) / slotTime));
        if (slot < slots && samples[slot] === -1) samples[slot] = id;
      }
    }
  }
  return samples;
}

/** The ordinals of the clients that have sent a request, ascending. */
export function sequenceClients(index: SequenceIndex): number[] {
  const lanes = [...kindIndexOf(index, 'client').byLane.keys()];
  return lanes.flatMap((lane) => (lane < 0 ? -lane : [])).sort((a, b) => a - b);
}

/** The position in a sorted list of its first id that is at least `id`. */
export function positionOfId(ids: readonly number[], id: number): number {
  return firstWhere(ids.length, (i) => (ids[i] ?? 0) >= id);
}

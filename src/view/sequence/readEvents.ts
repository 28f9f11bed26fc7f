/** Reads events from the index: by id, by time range and filter, and the neighbours of an event. */
import { assert, firstWhere } from '../../base/index.ts';
import {
  AnswerRow,
  AppendRow,
  ApplyRow,
  CallRow,
  callLabel,
  EndRow,
  isFault,
  isLossEffect,
  isWorkloadCall,
  messageFaultEffect,
  OUTCOME_CODE,
  RefusalRow,
  ROW_KIND,
  RoleRow,
  type Row,
  StopRow,
  workloadCallText,
} from '../../sim/index.ts';
import { describeFault, isHarmful } from '../fold/faults/table.ts';
import { flightOf } from '../fold/flights.ts';
import { ROLES, refusalOf } from '../fold/members.ts';
import { recordedRow } from '../fold/rowStore.ts';
import {
  type FaultBand,
  type Loss,
  type RoleAndTerm,
  SEQUENCE_KINDS,
  type SequenceEvent,
  type SequenceEventBody,
  type SequenceFilter,
  type SequenceKind,
  type TimeRange,
} from './events.ts';
import { FATE, kindIndexOf, type SequenceIndex } from './sequenceIndex.ts';

export function shownKinds({ hidden }: SequenceFilter): SequenceKind[] {
  return SEQUENCE_KINDS.filter((kind) => !hidden.includes(kind));
}

/** The id of the first event at or after `time`; `index.count` if there is none. */
export function firstIdFrom({ count, columns }: SequenceIndex, time: number): number {
  return firstWhere(count, (id) => (columns.at[id] ?? 0) >= time);
}

/** The id of the first event after `time`; `index.count` if there is none. */
export function firstIdAfter({ count, columns }: SequenceIndex, time: number): number {
  return firstWhere(count, (id) => (columns.at[id] ?? 0) > time);
}

/** The ids of the events that begin in the range, ascending. A long list can be paged with `sequenceEventAt`. */
export function sequenceIds(
  index: SequenceIndex,
  range: TimeRange,
  filter: SequenceFilter,
  limit = Number.POSITIVE_INFINITY,
): number[] {
  const isShown = SEQUENCE_KINDS.map((kind) => !filter.hidden.includes(kind));
  const end = firstIdAfter(index, range.to);
  const ids: number[] = [];
  for (let id = firstIdFrom(index, range.from); id < end && ids.length < limit; id++) {
    if (isShown[index.columns.kind[id] ?? 0]) ids.push(id);
  }
  return ids;
}

/** The nearest shown event after (1) or before (-1) an id. */
export function adjacentSequenceId(
  index: SequenceIndex,
  id: number,
  direction: 1 | -1,
  filter: SequenceFilter,
): number | undefined {
  const nearest = shownKinds(filter).flatMap((kind) => {
    const { ids } = kindIndexOf(index, kind);
    const next = firstWhere(ids.length, (i) => (ids[i] ?? 0) >= (direction === 1 ? id + 1 : id));
    return ids[direction === 1 ? next : next - 1] ?? [];
  });
  return nearest.length === 0 ? undefined : direction === 1 ? Math.min(...nearest) : Math.max(...nearest);
}

/** The faults that were active at some time in the range. */
export function faultBandsIn(index: SequenceIndex, range: TimeRange): FaultBand[] {
  return index.faults.bands.filter(({ from, to }) => from <= range.to && to >= range.from);
}

/**
 * @param id 0 … `index.count` - 1
 * @param until a later loss is left out, virtual µs
 */
export function sequenceEventAt(index: SequenceIndex, id: number, until = Number.POSITIVE_INFINITY): SequenceEvent {
  const row = rowOf(index, id);
  const kind = SEQUENCE_KINDS[index.columns.kind[id] ?? 0] ?? 'peer';
  const event = Object.assign(bodyOf(index, id, row), { id, at: row.time, kind, row });
  return 'loss' in event && (event.loss?.at ?? 0) > until ? { ...event, loss: undefined } : event;
}

function rowOf({ recording, columns }: SequenceIndex, id: number): Row {
  return recordedRow(recording, columns.position[id] ?? 0);
}

function bodyOf(index: SequenceIndex, id: number, row: Row): SequenceEventBody {
  const { a, b, ref } = row;
  switch (row.kind) {
    case ROW_KIND.send:
    case ROW_KIND.copy: {
      const { kind, from, to, term, count, carriesRead, arrivesAt } = flightOf(row);
      // A search for causes builds hundreds of these, and an object that was copied with a spread is slow to extend.
      const sent: Extract<SequenceEventBody, { readonly type: 'message' }> = {
        type: 'message',
        message: kind,
        flight: ref,
        from,
        to,
        term,
        index: row.index,
        count,
        carriesRead,
        loss: lossOf(index, id),
        arrivesAt,
      };
      const code = index.columns.effect[id] ?? 0;
      const effect = code === 0 ? undefined : messageFaultEffect(code);
      if (effect === undefined || effect === 'absent' || isLossEffect(effect)) return sent;
      return { ...sent, effect, arrivesAt: Math.max(arrivesAt, index.columns.end[id] ?? 0) };
    }
    case ROW_KIND.call:
      return {
        type: 'request',
        client: a,
        member: b,
        call: ref,
        text: textOf(index, ref),
        arrivesAt: CallRow.arrivesAt(row),
        loss: lossOf(index, id),
      };
    case ROW_KIND.answer: {
      const arrivesAt = AnswerRow.arrivesAt(row);
      const outcome = AnswerRow.outcome(row);
      return { type: 'response', client: a, member: b, call: ref, text: textOf(index, ref), arrivesAt, outcome };
    }
    case ROW_KIND.end:
      return {
        type: 'abort',
        client: a,
        call: ref,
        text: textOf(index, ref),
        outcome: EndRow.outcomeCode(row) === OUTCOME_CODE.timeout ? 'timeout' : 'canceled',
      };
    case ROW_KIND.role: {
      const previous = index.previousRole.get(id);
      return {
        type: 'role',
        member: a,
        ...roleOf(row),
        previous: previous === undefined ? undefined : roleOf(rowOf(index, previous)),
      };
    }
    case ROW_KIND.refusal: {
      const refusal = refusalOf(row);
      assert(refusal !== undefined, 'a refusal row has a known reason', { code: RefusalRow.code(row) });
      return { type: 'refusal', member: a, candidate: b, refusal };
    }
    case ROW_KIND.action: {
      const fault = index.recording.actions.get(ref);
      assert(fault !== undefined && isFault(fault), 'only the action rows of faults are indexed', { order: ref });
      const description = describeFault(fault);
      if (index.ineffective.has(ref))
        return { type: 'fault', fault, description: { ...description, variant: 'absent' }, isHarmful: false };
      return { type: 'fault', fault, description, isHarmful: isHarmful(fault) };
    }
    case ROW_KIND.boot:
      return { type: 'boot', member: a };
    case ROW_KIND.stop:
      return { type: 'stop', member: a, reason: StopRow.reason(row) };
    case ROW_KIND.append:
      return { type: 'append', member: a, term: row.term, index: row.index, count: AppendRow.count(row) };
    case ROW_KIND.apply:
      return { type: 'apply', member: a, index: row.index, revision: ApplyRow.revision(row) };
    case ROW_KIND.truncate:
      return { type: 'truncate', member: a, index: row.index };
    case ROW_KIND.durable:
      return { type: 'fsync', member: a, index: row.index };
    case ROW_KIND.commit:
      return { type: 'commit', member: a, index: row.index };
    default:
      return { type: row.kind === ROW_KIND.snapshot ? 'snapshot' : 'compact', member: a, index: row.index };
  }
}

function roleOf(row: Row): RoleAndTerm {
  return { role: ROLES[RoleRow.code(row)] ?? 'follower', term: row.term, vote: RoleRow.vote(row), leader: RoleRow.leader(row) };
}

const FATES = Object.keys(FATE) as (keyof typeof FATE)[]; // by their codes, which count from 0

function lossOf({ columns }: SequenceIndex, id: number): Loss | undefined {
  const cause = FATES[columns.fate[id] ?? 0] ?? 'delivered';
  return cause === 'delivered' ? undefined : { at: columns.end[id] ?? 0, cause };
}

function textOf({ recording, orderOfCall, requestOfCall, columns }: SequenceIndex, call: number): string {
  const request = isWorkloadCall(call) ? columns.position[requestOfCall.get(call) ?? -1] : undefined;
  if (request !== undefined) return workloadCallText(call, recordedRow(recording, request).index);
  const action = recording.actions.get(orderOfCall.get(call) ?? -1);
  return action?.type === 'call' ? callLabel(action) : '';
}

/**
 * Indexes a recording's rows as sequence events, incrementally and only when asked. The index is a set of columns by event id, with
 * sorted id lists by kind and lane, so that any range is found by binary search. `readEvents.ts` makes records from it.
 */

import {
  AnswerRow,
  AppendRow,
  CallRow,
  DropRow,
  EndRow,
  isFault,
  isLossEffect,
  LinkRow,
  MESSAGE_FAULT_CODE,
  MessageFaultRow,
  makeRow,
  OUTCOME_CODE,
  ROW_KIND,
  RoleRow,
  type Row,
  type RowBatch,
  rowAt,
  SendRow,
  SnapshotRow,
  StopRow,
} from '../../sim/index.ts';
import { batchAt } from '../fold/rowStore.ts';
import type { Recording } from '../fold/traceRecording.ts';
import { type Lane, SEQUENCE_KINDS, type SequenceKind } from './events.ts';
import { addBoot, addFault, type FaultBands } from './faultBands.ts';
import { kindCode, messageKindCode } from './kindCodes.ts';
import { addSubject, createSubjects, type Subjects } from './subjects.ts';

export const FATE = { delivered: 0, cut: 1, stopped: 2, dropped: 3, lostAtRandom: 4, overflowed: 5 } as const;

/** The events of one kind. */
export interface KindIndex {
  readonly ids: number[];
  /** The latest `end` among `ids[0..i]`. It is sorted, so the messages still in flight at a time can be found. */
  readonly latestEnd: number[];
  /** The ids by the lane on which the event begins. */
  readonly byLane: Map<Lane, number[]>;
  /** The ids of the lost messages, by the sender's lane, ascending. */
  readonly lostByLane: Map<Lane, number[]>;
}

interface MemberState {
  bootAt: number;
  durable: number;
  /** The id of its process's latest role event; -1 = none. */
  role: number;
  /** The ids of its messages. Flight ids are consecutive, and end at `lastFlight`. */
  readonly sent: number[];
  lastFlight: number;
}

/** By event id. The arrays are replaced when they grow. */
interface Columns {
  readonly position: Int32Array;
  readonly at: Float64Array;
  /** When a message arrives or is lost; `at` for other events. */
  readonly end: Float64Array;
  /** An index into `SEQUENCE_KINDS`. */
  readonly kind: Uint8Array;
  readonly from: Int16Array;
  /** The receiver's lane; 0 for other events than messages. */
  readonly to: Int16Array;
  readonly fate: Uint8Array;
  /** The `MESSAGE_FAULT_CODE` that last changed a message's arrival; 0 = none. */
  readonly effect: Uint8Array;
}

export interface SequenceIndex {
  readonly recording: Recording;
  /** `recording.first` when indexing began. */
  readonly first: number;
  /** The next row to index. */
  position: number;
  count: number;
  columns: Columns;
  /** In the order of `SEQUENCE_KINDS`. */
  readonly kinds: readonly KindIndex[];
  readonly faults: FaultBands;
  readonly subjects: Subjects;
  /** For each role event, the id of the same process's previous one. */
  readonly previousRole: Map<number, number>;
  /** The id of each call's latest request, and the journal order of its action. */
  readonly requestOfCall: Map<number, number>;
  readonly orderOfCall: Map<number, number>;
  /** These calls download a snapshot, and no client has canceled them. Their streams end as if canceled when they are complete. */
  readonly downloads: Set<number>;
  readonly members: Map<number, MemberState>;
  /** The journal orders of the actions whose message was not in flight. */
  readonly ineffective: Set<number>;
  /** The first event whose `end` has changed since `latestEnd` was computed; Infinity = none. */
  retimedFrom: number;
  /** The latest link row that cut a link. The rows of the messages lost on it follow immediately. */
  lastCut: { readonly from: number; readonly to: number; readonly time: number } | undefined;
}

const indexes = new WeakMap<Recording, SequenceIndex>();

/** The index of a recording, brought up to date. A backfill of earlier rows replaces it with a new one. */
export function sequenceOf(recording: Recording): SequenceIndex {
  let index = indexes.get(recording);
  if (index?.first !== recording.first) {
    index = createIndex(recording);
    indexes.set(recording, index);
  }
  reserve(index, recording.count - index.position);
  while (index.position < recording.count) addBatch(index, batchAt(recording, index.position));
  updateLatestEnds(index);
  return index;
}

export function kindIndexOf(index: SequenceIndex, kind: SequenceKind): KindIndex {
  return index.kinds[SEQUENCE_KINDS.indexOf(kind)] as KindIndex; // there is one for each kind
}

function createIndex(recording: Recording): SequenceIndex {
  const orderOfCall = new Map<number, number>();
  // A recording that starts at a checkpoint has no action rows for the calls that were open then.
  if (recording.first > 0) {
    for (const [order, action] of recording.actions) if (action.type === 'call') orderOfCall.set(action.call, order);
  }
  return {
    recording,
    first: recording.first,
    position: recording.first,
    count: 0,
    columns: createColumns(recording.count - recording.first),
    kinds: SEQUENCE_KINDS.map(() => ({ ids: [], latestEnd: [], byLane: new Map(), lostByLane: new Map() })),
    faults: { bands: [], active: new Map(), startedAt: new Map() },
    subjects: createSubjects(),
    previousRole: new Map(),
    requestOfCall: new Map(),
    orderOfCall,
    downloads: new Set(),
    members: new Map(),
    ineffective: new Set(),
    retimedFrom: Number.POSITIVE_INFINITY,
    lastCut: undefined,
  };
}

function createColumns(size: number): Columns {
  return {
    position: new Int32Array(size),
    at: new Float64Array(size),
    end: new Float64Array(size),
    kind: new Uint8Array(size),
    from: new Int16Array(size),
    to: new Int16Array(size),
    fate: new Uint8Array(size),
    effect: new Uint8Array(size),
  };
}

function reserve(index: SequenceIndex, added: number): void {
  const old = index.columns;
  if (index.count + added <= old.at.length) return;
  index.columns = createColumns(Math.ceil(1.5 * (index.count + added)));
  for (const name of ['position', 'at', 'end', 'kind', 'from', 'to', 'fate', 'effect'] as const) index.columns[name].set(old[name]);
}

/**
 * Within an instant, the trace has a member's messages first and its role last, which reads as an acknowledgement before its fsync
 * and an append before the election. The events are in causal order instead: actions and roles (0), the log (1), messages (2).
 */
function phaseOf(rows: RowBatch, i: number): number {
  switch (rows.kind[i]) {
    case ROW_KIND.action:
    case ROW_KIND.boot:
    case ROW_KIND.role:
      return 0;
    case ROW_KIND.stop:
      return StopRow.reason(rowAt(rows, i)) === 'crash' ? 0 : 2; // a crash precedes a restart; a removal follows its apply
    case ROW_KIND.send:
    case ROW_KIND.copy:
    case ROW_KIND.messageFault:
    case ROW_KIND.answer:
    case ROW_KIND.link:
    case ROW_KIND.lost:
      return 2;
    default:
      return 1;
  }
}

function addBatch(index: SequenceIndex, { rows, start }: ReturnType<typeof batchAt>): void {
  for (let first = index.position - start, end = first; first < rows.count; first = end) {
    let phases = 0;
    for (; end < rows.count && rows.time[end] === rows.time[first]; end++) phases |= 1 << phaseOf(rows, end);
    for (let phase = 0; phases >> phase !== 0; phase++) {
      if ((phases & (1 << phase)) === 0) continue;
      for (let i = first; i < end; i++) if (phaseOf(rows, i) === phase) addRow(index, rowAt(rows, i, currentRow), start + i);
    }
  }
  index.position = start + rows.count;
}

function addRow(index: SequenceIndex, row: Row, position: number): void {
  if (row.kind === ROW_KIND.timer || row.kind === ROW_KIND.progress) return;
  const id = index.count;
  index.position = position;
  (INDEXERS[row.kind] ?? addMark)(index, row);
  if (index.count > id) addSubject(index, row, id);
}

/** Overwritten for each row, because an object for each of several hundred thousand rows would delay opening. */
const currentRow = makeRow(0, 0, {});

type RowIndexer = (index: SequenceIndex, row: Row) => void;

/** A row of any other kind is about one member, and `addMark` indexes it. */
const INDEXERS: Readonly<Partial<Record<number, RowIndexer>>> = {
  [ROW_KIND.send]: addMessage,
  [ROW_KIND.copy]: addMessage,
  [ROW_KIND.messageFault]: addMessageFault,
  [ROW_KIND.action]: addAction,
  [ROW_KIND.lost](index, { time, a, b, ref }) {
    const { lastCut } = index;
    const isCut = lastCut?.time === time && lastCut.from === a && lastCut.to === b;
    markLost(index, idOfFlight(index, a, ref), time, isCut ? FATE.cut : FATE.stopped);
  },
  [ROW_KIND.link](index, row) {
    if (LinkRow.isCut(row)) index.lastCut = { from: row.a, to: row.b, time: row.time };
  },
  [ROW_KIND.call](index, row) {
    index.requestOfCall.set(row.ref, addEvent(index, kindCode('client'), row.time, -row.a, row.b, CallRow.arrivesAt(row)));
  },
  [ROW_KIND.answer]: (index, row) => addEvent(index, kindCode('client'), row.time, row.b, -row.a, AnswerRow.arrivesAt(row)),
  [ROW_KIND.drop](index, row) {
    if (DropRow.isRequest(row)) markLost(index, index.requestOfCall.get(row.ref), row.time, FATE.stopped);
  },
  [ROW_KIND.end](index, row) {
    const code = EndRow.outcomeCode(row);
    const isAborted = code === OUTCOME_CODE.timeout || (code === OUTCOME_CODE.canceled && !index.downloads.has(row.ref));
    if (isAborted) addEvent(index, kindCode('client'), row.time, -row.a, 0, row.time);
  },
};

function addMessage(index: SequenceIndex, row: Row): void {
  const { time, a, b, ref } = row;
  const id = addEvent(index, messageKindCode(SendRow.code(row)), time, a, b, time + SendRow.latency(row));
  const sender = memberOf(index, a);
  sender.sent.push(id);
  sender.lastFlight = ref;
  if (SendRow.isLost(row)) markLost(index, id, time + Math.floor(SendRow.latency(row) / 2), FATE.cut);
}

function addMessageFault(index: SequenceIndex, row: Row): void {
  const effect = MessageFaultRow.effect(row);
  const id = idOfFlight(index, row.a, row.ref);
  if (effect === 'absent') index.ineffective.add(MessageFaultRow.order(row));
  else if (isLossEffect(effect)) markLost(index, id, row.time, FATE[effect]);
  else if (id !== undefined) {
    index.columns.effect[id] = MESSAGE_FAULT_CODE[effect];
    setEnd(index, id, effect === 'held' ? Number.POSITIVE_INFINITY : MessageFaultRow.arrivesAt(row));
  }
}

function addAction(index: SequenceIndex, { time, ref }: Row): void {
  const action = index.recording.actions.get(ref);
  if (action?.type === 'call') index.orderOfCall.set(action.call, ref);
  if (action?.type === 'call' && action.request.type === 'snapshot') index.downloads.add(action.call);
  if (action?.type === 'cancel') index.downloads.delete(action.call);
  if (action === undefined || !isFault(action)) return;
  const id = addEvent(index, kindCode('fault'), time, 'member' in action ? action.member : 0, 0, time);
  addFault(index.faults, action, id, time);
}

function addMark(index: SequenceIndex, row: Row): void {
  if (row.kind === ROW_KIND.boot) addBoot(index.faults, row.a, row.time);
  const kind = markKindOf(index, row);
  if (kind !== undefined) addEvent(index, kindCode(kind), row.time, row.a, 0, row.time);
}

/** The kind of a row about one member; undefined if it is no event, such as the log being read back at boot. */
function markKindOf(index: SequenceIndex, row: Row): SequenceKind | undefined {
  const { time, index: logIndex } = row;
  const member = memberOf(index, row.a);
  switch (row.kind) {
    case ROW_KIND.boot:
      member.bootAt = time;
      member.durable = 0;
      member.role = -1;
      return 'role';
    case ROW_KIND.stop:
      return 'role';
    case ROW_KIND.role:
      if (RoleRow.isRepeated(row)) return undefined;
      if (member.role >= 0) index.previousRole.set(index.count, member.role);
      member.role = index.count;
      return 'role';
    case ROW_KIND.refusal:
      return 'election';
    case ROW_KIND.append:
      return AppendRow.isFromDisk(row) ? undefined : 'log';
    case ROW_KIND.truncate:
      member.durable = Math.min(member.durable, logIndex - 1);
      return 'log';
    case ROW_KIND.durable: {
      const isSynced = logIndex > member.durable && time !== member.bootAt;
      member.durable = logIndex;
      return isSynced ? 'fsync' : undefined;
    }
    case ROW_KIND.commit:
      return 'commit';
    case ROW_KIND.apply:
      return 'apply';
    case ROW_KIND.snapshot:
      return SnapshotRow.isFromLeader(row) ? 'snapshot' : undefined;
    case ROW_KIND.compact:
      return 'snapshot';
    default:
      return undefined;
  }
}

function memberOf({ members }: SequenceIndex, ordinal: number): MemberState {
  let member = members.get(ordinal);
  if (member === undefined) {
    member = { bootAt: -1, durable: 0, role: -1, sent: [], lastFlight: 0 };
    members.set(ordinal, member);
  }
  return member;
}

function addEvent(index: SequenceIndex, kind: number, at: number, from: Lane, to: Lane, end: number): number {
  const { columns } = index;
  const id = index.count++;
  columns.position[id] = index.position;
  columns.at[id] = at;
  columns.end[id] = end;
  columns.kind[id] = kind;
  columns.from[id] = from;
  columns.to[id] = to;
  const { ids, latestEnd, byLane } = index.kinds[kind] as KindIndex; // there is one for each kind
  latestEnd.push(ids.length === 0 ? end : Math.max(end, latestEnd[ids.length - 1] ?? 0));
  ids.push(id);
  listOf(byLane, from).push(id);
  return id;
}

/** @param id undefined if the message was sent before the recording's first row */
function markLost(index: SequenceIndex, id: number | undefined, time: number, fate: number): void {
  if (id === undefined) return;
  const { columns, kinds } = index;
  // A message that is lost when it is sent gets its reason from the next row.
  const isKnown = columns.fate[id] !== FATE.delivered;
  columns.fate[id] = fate;
  if (isKnown) return;
  if (columns.effect[id] === 0) columns.end[id] = Math.min(time, columns.end[id] ?? 0);
  else setEnd(index, id, time);
  const { lostByLane } = kinds[columns.kind[id] ?? 0] as KindIndex; // there is one for each kind
  const lost = listOf(lostByLane, columns.from[id] ?? 0);
  let slot = lost.length;
  while (slot > 0 && (lost[slot - 1] ?? 0) > id) slot--;
  lost.splice(slot, 0, id);
}

export function idOfFlight(index: SequenceIndex, sender: number, flight: number): number | undefined {
  const { sent, lastFlight } = memberOf(index, sender);
  return sent[sent.length - 1 - (lastFlight - flight)];
}

function setEnd(index: SequenceIndex, id: number, end: number): void {
  index.columns.end[id] = end;
  index.retimedFrom = Math.min(index.retimedFrom, id);
}

function updateLatestEnds(index: SequenceIndex): void {
  for (const { ids, latestEnd } of index.kinds) {
    for (let i = ids.findLastIndex((id) => id < index.retimedFrom) + 1; i < ids.length; i++)
      latestEnd[i] = Math.max(latestEnd[i - 1] ?? 0, index.columns.end[ids[i] ?? 0] ?? 0);
  }
  index.retimedFrom = Number.POSITIVE_INFINITY;
}

function listOf(lists: Map<Lane, number[]>, lane: Lane): number[] {
  let list = lists.get(lane);
  if (list === undefined) {
    list = [];
    lists.set(lane, list);
  }
  return list;
}

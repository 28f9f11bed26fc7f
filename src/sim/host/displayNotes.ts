/**
 * Builds notes: display data that travels next to the numeric trace rows. They summarize log entries, key changes, store alarms
 * and the status of a member.
 */
import { deepEqual, formatHex, keyText, utf8Decode, ZERO_ID } from '../../base/index.ts';
import type { KeyValue } from '../../engine/kv/index.ts';
import { decodeConfChange, type Entry, type Raft, raftEntryAt, raftLastIndex } from '../../engine/raft/index.ts';
import { decodeClusterCommand, decodeCommand, decodeRequestId, putHeadroom } from '../../engine/server/index.ts';
import type { SimTime } from '../run/scenario.ts';
import type { ChangeNote, EntryNote, Host, StatusNote, StoreNote } from './state.ts';

export function noteEntries(raft: Raft, from: number, to: number, notes: EntryNote[]): void {
  for (let index = from; index <= to; index++) {
    const entry = raftEntryAt(raft, index);
    if (entry !== undefined && entry.term === raft.term) notes.push(logNoteOf(entry));
  }
}

/** Values in change notes are truncated to this length, which is more than the stage shows. */
export const MAX_NOTED_VALUE_SIZE = 128;

export function noteChanges(
  { config }: Host,
  time: SimTime,
  index: number,
  changes: readonly KeyValue[],
  notes: ChangeNote[],
): void {
  for (const { key, version, value, lease } of changes) {
    const text = version === 0 ? undefined : utf8Decode(value.slice(0, MAX_NOTED_VALUE_SIZE));
    notes.push({
      index,
      key: keyText(key),
      bytes: key,
      version,
      value: text,
      ...(lease !== ZERO_ID && { lease: formatHex(lease) }),
      applied: { member: config.ordinal, time },
    });
  }
}

/**
 * Adds a note if the member's alarm or store size has changed. It measures only during an alarm, because that scans the whole
 * store.
 */
export function noteStore({ config, member, emitted }: Host, time: SimTime, notes: StoreNote[]): void {
  if (member.alarms.length === 0 && emitted.store === undefined) return;
  const alarm = (['corrupt', 'nospace'] as const).find((type) => member.alarms.some((raised) => raised.alarm === type));
  const { file } = member.disk;
  if (alarm === emitted.store?.alarm && (alarm === undefined || file === emitted.file)) return;
  const store = { alarm, ...putHeadroom(member) };
  emitted.file = file;
  if (deepEqual(store, emitted.store)) return;
  emitted.store = alarm === undefined ? undefined : store;
  notes.push({ time, member: config.ordinal, ...store });
}

/** Adds a note if the member's status has changed. `target` is the ordinal of Raft's `leadTransferee`. */
export function noteStatus({ config, member, emitted }: Host, time: SimTime, target: number, notes: StatusNote[]): void {
  const requestId = member.changes.publication?.requestId;
  let publication: StatusNote['publication'];
  if (requestId !== undefined)
    publication = member.writes.waitingProposals.some((each) => each.requestId === requestId) ? 'waiting' : 'proposed';
  const transferee = member.raft.leadTransferee === ZERO_ID ? undefined : target;
  const isRemoved = member.changes.stopAt !== undefined;
  const last = emitted.status;
  if (last?.isRemoved === isRemoved && last.publication === publication && last.transferee === transferee) return;
  emitted.status = { time, member: config.ordinal, publication, transferee, isRemoved };
  notes.push(emitted.status);
}

/** The entries after index `after` that a member has written at boot. */
export function bootstrapEntries(raft: Raft, after: number): Entry[] {
  const entries: Entry[] = [];
  for (let index = after + 1; index <= raftLastIndex(raft); index++) {
    const entry = raftEntryAt(raft, index);
    if (entry !== undefined) entries.push(entry);
  }
  return entries;
}

/** Adds an alarm's action, so that the log can tell a query from a raised alarm. Exported traces use `noteOf`, and lack it. */
function logNoteOf(entry: Entry): EntryNote {
  const note = noteOf(entry);
  if (note.kind !== 'other' || note.key !== 'alarm') return note;
  const { request } = decodeCommand(entry.data ?? '');
  return request.type === 'alarm' ? { ...note, value: String(request.action) } : note;
}

export function noteOf(entry: Entry): EntryNote {
  const { term, index } = entry;
  if (entry.type !== 'EntryNormal') return noteOfChange(entry);
  if (entry.data === undefined || entry.data === '') return { term, index, kind: 'noop', key: '', value: '', requestId: '' };
  const own = decodeClusterCommand(entry.data);
  if (own !== undefined) {
    const value = own.type === 'clusterVersion' ? own.version : own.name;
    return { term, index, kind: 'other', key: own.type, value, requestId: own.requestId };
  }
  const { requestId, request } = decodeCommand(entry.data);
  switch (request.type) {
    case 'put':
      return { term, index, kind: 'put', key: keyText(request.key), value: utf8Decode(request.value), requestId };
    case 'deleteRange':
      return { term, index, kind: 'delete', key: keyText(request.key), value: utf8Decode(request.rangeEnd), requestId };
    case 'txn':
      return { term, index, kind: 'txn', key: '', value: '', requestId };
    case 'leaseGrant':
    case 'leaseRevoke':
      return { term, index, kind: 'lease', key: formatHex(request.id), value: request.type, requestId };
    case 'leaseCheckpoint':
      return { term, index, kind: 'lease', key: formatHex(request.checkpoints[0]?.id ?? ZERO_ID), value: request.type, requestId };
    case 'compaction':
      return { term, index, kind: 'compact', key: String(request.revision), value: '', requestId };
    default:
      return { term, index, kind: 'other', key: request.type, value: '', requestId };
  }
}

/** The `requestId` of an entry's note, without decoding its key and value as text. */
export function requestIdOf(entry: Entry): string {
  const { type, data } = entry;
  if (type !== 'EntryNormal' || !data) return noteOf(entry).requestId;
  return decodeRequestId(data) ?? '';
}

/** Summarizes a configuration change as its type and the member's id in hex. */
function noteOfChange(entry: Entry): EntryNote {
  const { term, index } = entry;
  const change = decodeConfChange(entry);
  if (change.version !== 1) return { term, index, kind: 'conf', key: '', value: '', requestId: '' };
  return { term, index, kind: 'conf', key: change.type, value: formatHex(change.nodeId), requestId: change.id ?? '' };
}

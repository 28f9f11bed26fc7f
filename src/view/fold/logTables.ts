/**
 * Builds the lookup tables for the contents of the log. Members share one set for as long as they apply the same changes. A forced
 * new cluster begins another, and so does a member whose store departs from its tables, which takes a wipe or an unsafe switch.
 */

import { deepEqual } from '../../base/index.ts';
import { ApplyRow, BootRow, type ChangeNote, type EntryRecord, ROW_KIND, RoleRow, type Row, SnapshotRow } from '../../sim/index.ts';
import { addEntryTexts, entryText } from '../frame/entryTexts.ts';
import type { Histories, LogTables, TextVersion } from '../frame/logTypes.ts';
import { CLUSTER, tablesAt } from '../frame/tablesAt.ts';

export function createHistories(): Histories {
  return {
    texts: [[{ since: 0, texts: new Map() }]],
    roots: [createLogTables()],
    switches: [],
    mayDiverge: false,
    leader: 0,
    generations: [],
    leaders: [],
    snapshots: [],
    ownNotes: new Map(),
  };
}

function createLogTables(): LogTables {
  return { revisions: new Map(), revisionAt: new Map(), changes: new Map(), changesAt: new Map(), appliedIndex: 0, forks: [] };
}

/** The kinds of the rows that `addToTables` reads. */
export const TABLE_ROW_KINDS: readonly number[] = (['boot', 'wipe', 'role', 'snapshot', 'apply'] as const).map(
  (kind) => ROW_KIND[kind],
);

/** Whether the members' stores can differ from this row on. With unsafe switches, the first note with `applied` says so. */
export function allowsDivergence(row: Row): boolean {
  return row.kind === ROW_KIND.wipe || BootRow.isForced(row);
}

/** Adds notes and rows. A note is released no later than its row. */
export function addToTables(
  all: Histories,
  entries: readonly EntryRecord[],
  changes: readonly ChangeNote[],
  rows: readonly Row[],
): void {
  const forcedBoots = rows.filter(BootRow.isForced);
  for (let generation = 0; generation < all.texts.length; generation++) {
    const versions = all.texts[generation] ?? [];
    for (const entry of entries) if ((entry.generation ?? 0) === generation) addText(versions, entry);
    const next = forcedBoots.find((row) => BootRow.generation(row) === generation + 1);
    if (next === undefined) continue;
    const hasOwnKeys = changes.some((change) => change.isRestored && change.generation === generation + 1);
    const kept = hasOwnKeys ? [] : [...(all.texts[next.term]?.at(-1)?.texts ?? [])].filter(([, { index }]) => index <= next.index);
    all.texts[generation + 1] = [{ since: 0, texts: new Map(kept) }];
  }
  for (const change of changes) addNote(all, change);
  for (const row of rows) {
    all.mayDiverge ||= allowsDivergence(row);
    if (row.kind === ROW_KIND.apply) addApply(all, row);
    else if (row.kind === ROW_KIND.boot) addBoot(all, row, changes);
    else if (row.kind === ROW_KIND.wipe) all.snapshots[row.a] = undefined;
    else if (row.kind === ROW_KIND.role) addRole(all, row);
    else if (row.kind === ROW_KIND.snapshot && SnapshotRow.isFromLeader(row)) noteSnapshot(all, row.a, row);
  }
}

/**
 * A quorum that has forgotten a term may use it again. Earlier frames, and the members that have the earlier entries, keep their
 * texts.
 */
function addText(versions: TextVersion[], entry: EntryRecord): void {
  const { term, index, time } = entry;
  const latest = versions.at(-1)?.texts ?? new Map();
  const known = time === undefined ? undefined : entryText(latest, term, index);
  if (time !== undefined && known !== undefined && !deepEqual({ ...known, time }, entry))
    versions.push({ since: time, texts: new Map([...latest].filter(([, text]) => text.term < term || text.index < index)) });
  for (const { texts } of versions) if (time === undefined || !entryText(texts, term, index)) addEntryTexts(texts, [entry]);
}

function addNote(all: Histories, change: ChangeNote): void {
  if (change.applied === undefined) {
    if (!change.isRestored) addChange(all.roots[0], change);
    return;
  }
  all.mayDiverge = true;
  const key = noteKey(change.applied.member, change.applied.time, change.index);
  // Two boots in one instant report everything twice.
  if (!all.ownNotes.get(key)?.some((other) => isSameChange(other, change))) append(all.ownNotes, key, change);
}

function noteKey(member: number, time: number, index: number): string {
  return `${member}/${time}/${index}`;
}

function addBoot(all: Histories, row: Row, changes: readonly ChangeNote[]): void {
  const generation = BootRow.generation(row);
  if (all.leader === row.a) all.leader = 0;
  if (BootRow.isForced(row)) {
    // A restored snapshot that is not the scenario's comes with its own keys, and shares nothing with the earlier log.
    const restored = changes.filter((change) => change.isRestored && change.generation === generation);
    const own = (all.generations[row.a] ?? 0) === row.term ? tablesAt(all, row.a, row.time) : undefined;
    const root = prefixOf(own ?? all.roots[row.term] ?? all.roots[0], restored.length > 0 ? 0 : row.index);
    for (const change of restored) addChange(root, change);
    all.roots[generation] = root;
    all.leader = 0;
    switchTo(all, CLUSTER, root, row.time);
  }
  if (generation !== (all.generations[row.a] ?? 0)) switchTo(all, row.a, all.roots[generation] ?? all.roots[0], row.time);
  all.generations[row.a] = generation;
}

function addRole(all: Histories, row: Row): void {
  all.leaders[row.a] = RoleRow.leader(row);
  // A snapshot from a new leader has its row before the row that names that leader.
  const snapshot = all.snapshots[row.a];
  if (snapshot?.time === row.time) noteSnapshot(all, row.a, snapshot);
  if (!RoleRow.isLeader(row) || (all.generations[row.a] ?? 0) < all.roots.length - 1) return;
  all.leader = row.a;
  switchTo(all, CLUSTER, tablesAt(all, row.a, row.time), row.time);
}

function noteSnapshot(all: Histories, member: number, { time, index }: Pick<Row, 'time' | 'index'>): void {
  all.snapshots[member] = { time, index, tables: tablesAt(all, all.leaders[member] || CLUSTER, time) };
}

function addApply(all: Histories, row: Row): void {
  const { a: member, time } = row;
  const snapshot = all.snapshots[member];
  let tables = snapshot !== undefined && row.index >= snapshot.index ? snapshot.tables : tablesAt(all, member, time);
  if (tables === snapshot?.tables) all.snapshots[member] = undefined;
  const first = row.index - ApplyRow.writes(row) + 1;
  const firstRevision = ApplyRow.revision(row) - ApplyRow.writes(row) + 1;
  const skipped = tables.revisions.get(firstRevision) ?? first;
  if (all.mayDiverge && skipped < first) tables = forkAt(tables, skipped, []);
  for (let index = first; index <= row.index; index++) {
    const key = noteKey(member, time, index);
    const own = all.mayDiverge ? all.ownNotes.get(key) : undefined;
    if (own !== undefined) {
      all.ownNotes.delete(key);
      if (index <= tables.appliedIndex && !hasChanges(tables, index, own)) tables = forkAt(tables, index, own);
      if (!tables.changesAt.has(index)) for (const change of own) addChange(tables, change);
    }
    addRevision(tables, firstRevision + index - first, index);
  }
  tables.appliedIndex = Math.max(tables.appliedIndex, row.index);
  switchTo(all, member, tables, time);
  if (member === all.leader) switchTo(all, CLUSTER, tables, time);
}

/** The tables that equal `tables` before `index`, and have `changes` there. */
function forkAt(tables: LogTables, index: number, changes: readonly ChangeNote[]): LogTables {
  const known = tables.forks.find((fork) => fork.index === index && hasChanges(fork.tables, index, changes));
  if (known !== undefined) return known.tables;
  const fork = { ...prefixOf(tables, index - 1), appliedIndex: index };
  tables.forks.push({ index, tables: fork });
  return fork;
}

function hasChanges({ changesAt }: LogTables, index: number, changes: readonly ChangeNote[]): boolean {
  const known = changesAt.get(index) ?? [];
  return known.length === changes.length && changes.every((change) => known.some((other) => isSameChange(other, change)));
}

function isSameChange(one: ChangeNote, other: ChangeNote): boolean {
  return one.bytes === other.bytes && one.value === other.value && one.version === other.version && one.lease === other.lease;
}

function switchTo(all: Histories, member: number, tables: LogTables, time: number): void {
  if (tablesAt(all, member, time) !== tables) all.switches.push({ member, time, tables });
}

export function addRevision({ revisions, revisionAt }: LogTables, revision: number, index: number): void {
  revisions.set(revision, index);
  revisionAt.set(index, revision);
}

function addChange({ changes, changesAt }: LogTables, change: ChangeNote): void {
  append(changes, change.key, change);
  append(changesAt, change.index, change);
}

export function append<Key, Item>(lists: Map<Key, Item[]>, key: Key, item: Item): void {
  const list = lists.get(key);
  if (list === undefined) lists.set(key, [item]);
  else list.push(item);
}

/** A copy with only the entries up to `last`. */
function prefixOf({ revisions, changesAt }: LogTables, last: number): LogTables {
  const tables = createLogTables();
  for (const [revision, index] of revisions) if (index <= last) addRevision(tables, revision, index);
  for (const [index, changes] of changesAt) if (index <= last) for (const change of changes) addChange(tables, change);
  return tables;
}

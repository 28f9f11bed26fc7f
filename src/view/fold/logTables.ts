/**
 * The lookup tables for the contents of the log. There is one set per generation (`KernelMember.generation`), because a forced new
 * cluster uses terms, indexes and revisions again for other entries.
 */

import { ApplyRow, BootRow, type ChangeNote, type EntryRecord, ROW_KIND, type Row } from '../../sim/index.ts';
import { addEntryTexts } from '../frame/entryTexts.ts';
import type { Generations, LogTables } from '../frame/logTypes.ts';

export function createLogTables(): LogTables {
  return { texts: new Map(), revisions: new Map(), revisionAt: new Map(), changes: new Map(), changesAt: new Map() };
}

export function tablesOf(all: Generations, generation: number): LogTables {
  return all.later[generation - 1] ?? all;
}

/** Adds notes and rows. Of the rows, only those of forced boots and applies are read. */
export function addToTables(
  all: Generations,
  entries: readonly EntryRecord[],
  changes: readonly ChangeNote[],
  rows: readonly Row[],
): void {
  for (const change of changes) if (change.applied) append(all.ownChanges, `${change.applied.member}/${change.key}`, change);
  const forcedBoots = rows.filter(BootRow.isForced);
  for (let generation = 0; generation <= all.later.length; generation++) {
    const tables = tablesOf(all, generation);
    const isOwn = (note: EntryRecord | ChangeNote) => (note.generation ?? 0) === generation;
    addEntryTexts(tables.texts, entries.filter(isOwn));
    for (const change of changes) if (isOwn(change) && !change.applied) addChange(tables, change);
    for (const row of rows) {
      if (row.kind === ROW_KIND.apply && ApplyRow.generation(row) === generation)
        for (let offset = 0; offset < ApplyRow.writes(row); offset++)
          addRevision(tables, ApplyRow.revision(row) - offset, row.index - offset);
    }
    const next = forcedBoots.find((row) => BootRow.generation(row) === generation + 1);
    if (next === undefined) continue;
    // A restored snapshot that is not the scenario's comes with its own keys, and shares nothing with the earlier log.
    const hasOwnKeys = changes.some((change) => change.isRestored && change.generation === generation + 1);
    all.later[generation] = hasOwnKeys ? createLogTables() : prefixOf(tablesOf(all, next.term), next.index);
  }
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
function prefixOf({ texts, revisions, changesAt }: LogTables, last: number): LogTables {
  const tables = createLogTables();
  for (const [key, text] of texts) if (text.index <= last) tables.texts.set(key, text);
  for (const [revision, index] of revisions) if (index <= last) addRevision(tables, revision, index);
  for (const [index, changes] of changesAt) if (index <= last) for (const change of changes) addChange(tables, change);
  return tables;
}

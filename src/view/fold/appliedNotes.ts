/**
 * Looks up what an apply row did to keys and alarms. The page and the historian fill it from the same notes, and adding a note
 * again changes nothing, so their folds agree.
 */
import { ApplyRow, type ChangeNote, type Row, type StoreNote } from '../../sim/index.ts';
import { append } from './logTables.ts';

export interface AppliedNotes {
  /** The map's key is the entry's index. Once the members' stores can differ, the key is `member/time/index`. */
  readonly changes: Map<number | string, readonly ChangeNote[]>;
  /** The map's key is `member/time`. */
  readonly stores: Map<string, StoreNote>;
}

export function createAppliedNotes(): AppliedNotes {
  return { changes: new Map(), stores: new Map() };
}

export function addAppliedNotes(notes: AppliedNotes, changes: readonly ChangeNote[], stores: readonly StoreNote[]): void {
  const groups = new Map<number | string, ChangeNote[]>();
  for (const change of changes) {
    const { applied, index, isRestored } = change;
    if (!isRestored) append(groups, applied ? `${applied.member}/${applied.time}/${index}` : index, change);
  }
  for (const [key, group] of groups) notes.changes.set(key, group);
  for (const store of stores) notes.stores.set(`${store.member}/${store.time}`, store);
}

/** Returns the keys that the entry at `index` changed. `row` is the trace row that applied the entry. */
export function keysChangedAt({ changes }: AppliedNotes, row: Row, index: number): readonly ChangeNote[] {
  if (index <= row.index - ApplyRow.writes(row)) return [];
  return changes.get(`${row.a}/${row.time}/${index}`) ?? changes.get(index) ?? [];
}

export function storeNoteAt({ stores }: AppliedNotes, row: Row): StoreNote | undefined {
  return stores.get(`${row.a}/${row.time}`);
}

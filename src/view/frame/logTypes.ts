/** The decoded contents of the log, and their lookup tables. */
import type { ChangeNote } from '../../sim/index.ts';

export type EntryKind = 'noop' | 'put' | 'delete' | 'txn' | 'lease' | 'conf' | 'compact' | 'other';

/** An entry's content, decoded for display. It is determined by (term, index). */
export interface EntryText {
  readonly term: number;
  readonly index: number;
  readonly kind: EntryKind;
  readonly key: string;
  readonly value: string;
  /** Call that caused it; 0 = none. */
  readonly call: number;
  /** See `EntryRecord`. */
  readonly leader?: number;
  readonly generation?: number;
}

/** Committed entries that wipes have lost: no member had them any more, or a leader was elected without them. */
export interface LostEntries {
  readonly from: number;
  /** Inclusive. */
  readonly to: number;
  readonly since: number;
  /** Ordinals of the wiped members whose logs reached `from`. */
  readonly wiped: readonly number[];
}

export interface LogTables {
  readonly texts: Map<string, EntryText>;
  /** Index of the entry that created each revision of the store; the same on every member. */
  readonly revisions: Map<number, number>;
  /** The inverse of `revisions`: the revision that the entry at an index created. */
  readonly revisionAt: Map<number, number>;
  /** The changes of each key, by ascending index. */
  readonly changes: Map<string, ChangeNote[]>;
  /** The same changes by the index of their entry. */
  readonly changesAt: Map<number, ChangeNote[]>;
}

/** The tables of generation 0, and those of the later ones. */
export interface Generations extends LogTables {
  readonly later: LogTables[];
  /** See `Frame.ownChanges`. */
  readonly ownChanges: Map<string, ChangeNote[]>;
}

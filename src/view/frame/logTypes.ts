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
export interface CommittedLoss {
  readonly from: number;
  /** Inclusive. */
  readonly to: number;
  readonly since: number;
  /** Ordinals of the wiped members whose logs reached `from`. */
  readonly wiped: readonly number[];
}

/** What one sequence of applied entries has done to the store. */
export interface LogTables {
  /** Index of the entry that created each revision of the store. */
  readonly revisions: Map<number, number>;
  /** The inverse of `revisions`: the revision that the entry at an index created. */
  readonly revisionAt: Map<number, number>;
  /** The changes of each key, by ascending index. */
  readonly changes: Map<string, ChangeNote[]>;
  /** The same changes by the index of their entry. */
  readonly changesAt: Map<number, ChangeNote[]>;
  /** The tables are complete up to this index. */
  appliedIndex: number;
  /** The tables that differ from these from an index on. */
  readonly forks: { readonly index: number; readonly tables: LogTables }[];
}

export interface TextVersion {
  readonly since: number;
  readonly texts: Map<string, EntryText>;
}

/** All lookup tables of a run. Read them with `tablesAt.ts`. */
export interface Histories {
  /** By generation (`KernelMember.generation`): the entries' texts, in a further version whenever a term is used again. */
  readonly texts: TextVersion[][];
  /** By generation: the tables with which it began. */
  readonly roots: [LogTables, ...LogTables[]];
  /** When each member has changed to other tables, in time order. */
  readonly switches: { readonly member: number; readonly time: number; readonly tables: LogTables }[];
  /** The rest is the state after the newest row. */
  mayDiverge: boolean;
  /** The latest leader; 0 once it has restarted. */
  leader: number;
  /** By ordinal: its generation, the leader that it follows, and a snapshot that it has received but not applied. */
  readonly generations: number[];
  readonly leaders: number[];
  readonly snapshots: ({ readonly time: number; readonly index: number; readonly tables: LogTables } | undefined)[];
  /** The members' own notes, until their rows arrive. */
  readonly ownNotes: Map<string, ChangeNote[]>;
}

/** A state that correct Raft rules out, but that a run with unsafe switches has reached. Members are identified by name. */
export type SafetyBreach =
  | { readonly type: 'sameTerm'; readonly leaders: readonly string[]; readonly term: number }
  /** These leaders cannot reach each other, but each of them reaches a quorum. */
  | { readonly type: 'twoQuorums'; readonly leaders: readonly string[] }
  /** The latest leader lacks the entry that was committed at `index`, or a member has committed another one there. */
  | { readonly type: 'lacks' | 'diverges'; readonly member: string; readonly index: number; readonly term: number };

/** The start of the cluster that has replaced the original one. */
export interface NewCluster {
  /** The first replacement of the cluster is generation 1. */
  readonly generation: number;
  /** The ordinal of the new cluster's first member. */
  readonly member: number;
  /** The index of the last entry that the new cluster kept, or 0 if it was bootstrapped after all members were wiped. */
  readonly index: number;
  /** The number of committed entries that the new cluster lacks. */
  readonly lost: number;
}

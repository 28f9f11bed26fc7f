/** The facts that a violation cites, and the record of a new baseline. Plain data without text, which the page and the CLI word. */
import type { EventRef } from '../causality/eventRef.ts';
import type { EntryNote } from '../host/index.ts';
import type { SimTime } from '../run/scenario.ts';
import type { ClientFact } from './clients/findings.ts';

/** A log entry. Its kind is 'other' and its key '' if only the index and the term are known, as for the end of a snapshot. */
export type EntrySummary = Pick<EntryNote, 'index' | 'term' | 'kind' | 'key' | 'value'>;

/** A member's store after it has applied an index. */
export interface StoreSummary {
  readonly revision: number;
  /** The first few changes that this entry made; `value` is undefined for a deletion. */
  readonly changes: readonly { readonly key: string; readonly value: string | undefined }[];
  /** Only present if they are what differs. */
  readonly compactRevision?: number;
  readonly leaseCount?: number;
}

/** Who observed a fact, and when. */
export interface FactOrigin {
  readonly time: SimTime;
  /** Ordinal; 0 = none. */
  readonly member: number;
  /** Ordinal; 0 = none. */
  readonly client: number;
  /** The event that the inspector opens. */
  readonly event: EventRef;
}

export type RaftFact =
  /** The member became leader. */
  | { readonly type: 'elected'; readonly term: number }
  | { readonly type: 'voted'; readonly term: number; readonly candidate: number }
  /** It has this entry in its log. `previous` is given if the logs differ in the entry before it. */
  | { readonly type: 'logged'; readonly entry: EntrySummary; readonly previous: EntrySummary | undefined }
  /** It removed its entries from `index` on. */
  | { readonly type: 'truncated'; readonly index: number }
  | { readonly type: 'committed'; readonly entry: EntrySummary }
  /** Its commit index was `index`. */
  | { readonly type: 'commitIndex'; readonly index: number }
  | { readonly type: 'applied'; readonly entry: EntrySummary }
  /** It is leader of `term`, and has `found` or nothing at `index`. */
  | { readonly type: 'leaderLacks'; readonly term: number; readonly index: number; readonly found: EntrySummary | undefined }
  /** Of `voters` voters, only `holders` had the entry at `index` on disk. */
  | { readonly type: 'copies'; readonly index: number; readonly holders: readonly number[]; readonly voters: number }
  /** It reported its log as durable up to `index`. */
  | { readonly type: 'synced'; readonly index: number }
  /** It restarted without the entry that it had at `index`. */
  | { readonly type: 'restartedWithout'; readonly index: number }
  /** The client was told that its write, which is this entry, has succeeded. */
  | { readonly type: 'acknowledged'; readonly call: number; readonly entry: EntrySummary }
  /** Its store after applying `index`. */
  | { readonly type: 'store'; readonly index: number; readonly store: StoreSummary };

export type Fact = FactOrigin & (RaftFact | ClientFact);

export type FactOf<Type extends Fact['type']> = Extract<Fact, { readonly type: Type }>;

export type AcknowledgedWrite = FactOf<'acknowledged'>;

/** An operator's action or a fault that breaks an assumption of Raft or etcd, so that the damage it causes is no violation. */
export interface Excuse {
  readonly cause: Baseline['cause'] | 'clock';
  /** The member that was wiped or forced, or whose clock ran fast; 0 for a restore. */
  readonly member: number;
}

/** The committed entries that a cluster no longer has. */
export interface LostEntries {
  readonly fromIndex: number;
  readonly entryCount: number;
  /** The acknowledged writes among the latest `RETAINED_ENTRIES` of them, and the first few of those. */
  readonly writeCount: number;
  readonly writes: readonly AcknowledgedWrite[];
}

/**
 * A moment from which the invariants are checked anew, because an operator has discarded data. A wipe has one when it happens, and
 * another if a leader later commits over entries that were lost with it.
 */
export interface Baseline {
  readonly cause: 'wipe' | 'forceNewCluster' | 'restore';
  readonly time: SimTime;
  /** The member that was wiped or forced; 0 for a restore. */
  readonly member: number;
  readonly event: EventRef;
  /**
   * Undefined if nothing committed was lost, and for a run that starts restored, which does not know what came after its snapshot.
   */
  readonly loss: LostEntries | undefined;
  /** For a restore: the revision at which the store starts. */
  readonly revision?: number;
}

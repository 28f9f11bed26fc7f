/**
 * The checkers' model of the cluster, built from trace rows: each member's log and role, and what was committed and applied first.
 */
import { type Chunks, chunkDrop, createChunks } from '../../base/index.ts';
import type { KeyValue } from '../../engine/kv/index.ts';
import type { Entry } from '../../engine/raft/index.ts';
import { type EventRef, eventRefOfRow, START_REF } from '../causality/eventRef.ts';
import { noteOf } from '../host/index.ts';
import type { EntryRecord } from '../kernel/index.ts';
import { MAX_MEMBERS, type SimTime } from '../run/scenario.ts';
import { makeRow, ROW_KIND, type Row } from '../run/trace.ts';
import { type AppliedContents, type Contents, createContents } from './contents.ts';
import type { AcknowledgedWrite, Baseline, EntrySummary, Excuse, Fact, FactOrigin, RaftFact } from './facts.ts';
import type { Findings } from './findings.ts';

/** Committed entries that each list of the model retains at least. Older ones are no longer compared. */
export const RETAINED_ENTRIES = 4_096;

/** An entry in a member's log. */
export interface LogSlot {
  readonly term: number;
  /** Undefined for the last entry of a snapshot. */
  readonly content: Entry | undefined;
  /** The append or snapshot row that put it there. */
  readonly row: Row;
}

export interface CommittedEntry {
  readonly slot: LogSlot;
  /** The term in which it was first known to be committed. */
  readonly inTerm: number;
  readonly row: Row;
}

export interface FirstApplication {
  readonly slot: LogSlot | undefined;
  readonly row: Row;
  readonly revision: number;
  readonly changes: readonly KeyValue[] | undefined;
  readonly totals: AppliedContents['totals'];
}

/** A member's applied configuration: bit n - 1 stands for member n, and `unplaced` counts the voters without a slot. */
export interface VoterSets {
  readonly voters: number;
  readonly unplaced: number;
  readonly outgoing: number;
  readonly unplacedOutgoing: number;
}

export interface MemberModel {
  readonly ordinal: number;
  /** As in its boot row. */
  generation: number;
  config: VoterSets;
  /** The previous configuration and the time of the change. A commit at that instant may rely on either. */
  configBefore: VoterSets;
  configAt: SimTime;
  /** By index. Entries before its start are committed. While the member is down, it has only the entries known to be on disk. */
  log: Chunks<LogSlot>;
  /** Its last `durable` row, and the last index on disk, which a truncation lowers too. */
  syncRow: Row;
  durable: number;
  /** The row that gave it its commit index, and that index. */
  commitRow: Row;
  commit: number;
  applied: number;
  /** Its next apply row may skip entries, because it has booted or received a snapshot. */
  maySkip: boolean;
  /** The highest term that it has been in. */
  highestTerm: number;
  term: number;
  /** The row of its election, while it is leader. */
  elected: Row | undefined;
  /** Its first vote in each term. */
  readonly votes: Map<number, { readonly candidate: number; readonly row: Row }>;
  /** While it is down: the log that it had reported as durable. */
  syncedLog: Chunks<LogSlot>;
  /** Its log when it last stopped, which includes every entry that it may have acknowledged. */
  stoppedLog: Chunks<LogSlot>;
  /** While it reads its disk: its boot row, and the log that it must find. */
  booting: { readonly row: Row; readonly expected: Chunks<LogSlot>; readonly syncRow: Row } | undefined;
  /** A truncation while leader. It is no violation if the member steps down in the same instant. */
  pendingTruncation: Row | undefined;
  isWiped: boolean;
  /** It was removed from the cluster, so a process that joins in its place is a new member. */
  isRemoved: boolean;
  /** The wipe that has left it with another history than the cluster's. */
  divergence: Excuse | undefined;
}

/** The state that a wipe has erased, and its consequences. See `wipes.ts`. */
export interface Wipe {
  readonly excuse: Excuse;
  /**
   * The member's erased state: its highest term, the candidate that it voted for in it (0 = none), its log and its commit index.
   */
  readonly term: number;
  readonly vote: number;
  readonly log: Chunks<LogSlot>;
  readonly commit: number;
  /** The forgotten terms in which it has since supported a leader or candidate that it should have rejected. */
  readonly reusedTerms: Set<number>;
  /** The first index that a leader may overwrite because of it; Infinity while it has had no effect. */
  fromIndex: number;
}

export interface ClusterModel {
  readonly findings: Findings;
  readonly contents: Contents;
  readonly members: readonly MemberModel[];
  /** The row of each term's first election. */
  readonly leaders: Map<number, Row>;
  /** By index: the entry that was committed first, and the one that was applied first. */
  committed: Chunks<CommittedEntry>;
  applied: Chunks<FirstApplication>;
  /** By call: the entries that leaders have appended for it. */
  readonly proposals: Map<number, EntryRecord[]>;
  /** By call: writes that were acknowledged before any leader had appended them. */
  readonly earlyAcknowledgements: Map<number, FactOrigin>;
  /** By index. */
  readonly acknowledged: Map<number, AcknowledgedWrite>;
  baselines: readonly Baseline[];
  /** A forced new cluster voids Raft's guarantees for what came before it, so only the members of the latest one are checked. */
  generation: number;
  /** The first index that is new in this generation. */
  generationStart: number;
  /** The cause of this generation; undefined for the first. */
  origin: Excuse | undefined;
  /** A wiped member has bootstrapped another cluster with the same ids, whose messages may reach this generation's members. */
  isMixed: boolean;
  /** When that first happened in any generation; Infinity = never. Clients may have talked to both clusters since. */
  firstMixedAt: SimTime;
  /** The latest wipes in this generation. */
  wipes: readonly Wipe[];
  /** The newest applied configuration, with a bit for each voter and learner. */
  config: { readonly index: number; readonly slots: number };
  /** For a restore that is beginning: the revision at which this cluster saved its snapshot; 0 if it did not. */
  savedRevision: number;
  lastAction: EventRef;
  /** Some check has failed, so index and term may no longer identify an entry. */
  hasContradiction: boolean;
  /** Time of the pending `pendingTruncation` truncations; Infinity = none. */
  pendingTruncationAt: SimTime;
  /** Event counts, which show that the checks were exercised. */
  readonly seen: { elections: number; crashes: number; overwritten: number; committed: number; lost: number; snapshots: number };
}

export function createClusterModel(members: number, findings: Findings): ClusterModel {
  const initialVoters: VoterSets = { voters: (1 << members) - 1, unplaced: 0, outgoing: 0, unplacedOutgoing: 0 };
  return {
    findings,
    contents: createContents(),
    members: Array.from({ length: MAX_MEMBERS }, (_, i) => createMemberModel(i + 1, initialVoters)),
    leaders: new Map(),
    committed: createChunks(1),
    applied: createChunks(1),
    proposals: new Map(),
    earlyAcknowledgements: new Map(),
    acknowledged: new Map(),
    baselines: [],
    generation: 0,
    generationStart: 1,
    origin: undefined,
    isMixed: false,
    firstMixedAt: Number.POSITIVE_INFINITY,
    savedRevision: 0,
    lastAction: START_REF,
    wipes: [],
    config: { index: -1, slots: 0 },
    hasContradiction: false,
    pendingTruncationAt: Number.POSITIVE_INFINITY,
    seen: { elections: 0, crashes: 0, overwritten: 0, committed: 0, lost: 0, snapshots: 0 },
  };
}

function createMemberModel(ordinal: number, config: VoterSets): MemberModel {
  const boot = makeRow(0, ROW_KIND.boot, { a: ordinal });
  return {
    ordinal,
    generation: 0,
    config,
    configBefore: config,
    configAt: -1,
    log: createChunks(1),
    syncedLog: createChunks(1),
    stoppedLog: createChunks(1),
    syncRow: boot,
    durable: 0,
    commitRow: boot,
    commit: 0,
    applied: 0,
    maySkip: true,
    highestTerm: 0,
    term: 0,
    elected: undefined,
    votes: new Map(),
    booting: undefined,
    pendingTruncation: undefined,
    isWiped: false,
    isRemoved: false,
    divergence: undefined,
  };
}

/** Drops old entries from a list, in large steps. @returns whether it dropped any */
export function dropOldEntries<T>(list: Chunks<T>, commit: number): boolean {
  const start = Math.min(commit, list.end) - RETAINED_ENTRIES;
  if (start < list.start + RETAINED_ENTRIES / 4) return false;
  chunkDrop(list, start);
  return true;
}

/** Compares two entries of the same index, by their contents too where both are known. */
export function isSameEntry(a: LogSlot, b: LogSlot | undefined): boolean {
  if (a.term !== b?.term) return false;
  if (a.content === b.content || a.content === undefined || b.content === undefined) return true;
  return a.content.type === b.content.type && (a.content.data ?? '') === (b.content.data ?? '');
}

export function summaryOf(index: number, slot: LogSlot | undefined): EntrySummary {
  const { kind, key, value } = slot?.content === undefined ? { kind: 'other' as const, key: '', value: '' } : noteOf(slot.content);
  return { index, term: slot?.term ?? 0, kind, key, value };
}

/** A fact about the member of a row. */
export function factAt(row: Row, fact: RaftFact): Fact {
  return { time: row.time, member: row.a, client: 0, event: eventRefOfRow(row) ?? START_REF, ...fact };
}

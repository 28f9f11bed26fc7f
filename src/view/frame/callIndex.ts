/** The records from which results are derived. `src/view/fold/callLog.ts` writes them. */
import type { Chunks, Id64 } from '../../base/index.ts';
import type { Compare, KeyRange } from '../../engine/kv/index.ts';
import type { ApiRequest } from '../../engine/server/index.ts';
import type { CommandPart, EntryRecord } from '../../sim/index.ts';
import type { CommandResult, EndpointReport, ResultContext } from './commandResult.ts';
import type { Histories } from './logTypes.ts';

export interface BegunCall extends Pick<ResultContext, 'call' | 'client' | 'member' | 'begunAt' | 'command'> {
  readonly request: ApiRequest;
  /** Of its member; see `KernelMember.generation`. */
  readonly generation: number;
  /** Set if its member has cancelled a watch because of a compaction. */
  readonly compactedTo?: number;
  /** The reason, if its member has refused to create a watch. Its client then cancels the call. */
  readonly refusal?: string;
  /** Its member's applied index when it responded. */
  readonly applied?: number | undefined;
  readonly watch?: WatchStart | undefined;
  /** A snapshot has arrived in full. Its stream then ends as if cancelled. */
  readonly isDownloaded?: boolean;
  readonly part?: CommandPart | undefined;
  /** The ordinal of its first endpoint. */
  readonly endpoint?: number | undefined;
}

/** A configuration of the cluster, when a member first applied it. `voters` and `learners` are bit masks of ordinals. */
export interface LoggedConfig {
  readonly generation: number;
  readonly index: number;
  readonly at: number;
  readonly voters: number;
  readonly learners: number;
  readonly unplacedVoters: number;
}

/** A learner whose peer URL matches no machine. `removals` are the calls that have asked to remove it. */
export interface UnplacedLearner {
  readonly generation: number;
  readonly addedAt: number;
  readonly removals: readonly number[];
}

/** The creation of a watch, and the events from before it that its client has received. */
export interface WatchStart {
  readonly at: number;
  /** Its member's revision at that time, and the first one that it watches. */
  readonly revision: number;
  readonly from: number;
  readonly replays: readonly { readonly at: number; readonly count: number }[];
}

/** The first entry of a term. */
export interface TermStart {
  readonly generation: number;
  readonly term: number;
  readonly leader: number;
  readonly index: number;
  readonly at: number;
  /** The highest index that had been committed. It is below `index`, unless a wipe or an unsafe switch has lost entries. */
  readonly committed: number;
}

export interface EndedCall extends Pick<BegunCall, 'applied' | 'watch'> {
  readonly result: CommandResult;
  readonly generation: number;
  /** The ranges that a get or a read-only txn has read at its member's current revision. */
  readonly reads: readonly KeyRange[];
  readonly failedTxn?: FailedTxn | undefined;
  /** Of a keep-alive, in hex. */
  readonly lease?: string;
  /** Set if `result.typed` is. */
  readonly step?: CommandStep;
}

/** A txn whose failure branch ran. Its compares were evaluated at `revision`, and their values are shortened. */
export interface FailedTxn {
  readonly compares: readonly Compare[];
  readonly revision: number;
}

export interface CommandStep {
  /** What the call completes: the command, one of its `rounds`, or neither. */
  readonly ends: 'command' | 'round' | undefined;
  readonly rounds: number;
  readonly report: EndpointReport | undefined;
}

export interface CallLog {
  readonly open: Map<number, BegunCall>;
  /** In the order in which they ended. */
  readonly ended: Chunks<EndedCall>;
  /** Of each member, by ordinal - 1. */
  readonly generations: number[];
  readonly applied: number[];
  /** A request names a member by its id, which the client has from an earlier response. These are the names behind those ids. */
  readonly memberNames: Map<Id64, string>;
  readonly terms: TermStart[];
  readonly configs: LoggedConfig[];
  readonly unplacedLearners: Map<Id64, UnplacedLearner>;
  /** By generation, then by log index. */
  readonly committedAt: Chunks<number>[];
  readonly appliedAt: Chunks<number>[];
}

export interface CallIndex {
  log: CallLog;
  /** The number of the log's ended calls that are indexed. */
  count: number;
  readonly byCall: Map<number, EndedCall>;
  /** For each call with a `step`, the ended calls of its command; and those of each client's latest such command. */
  readonly callsOfCommand: Map<number, readonly EndedCall[]>;
  readonly latestCommands: Map<number, EndedCall[]>;
  /**
   * The calls other than automatic keep-alives, and the writes whose clients do not know their effect; in the order in which they
   * ended.
   */
  readonly commands: EndedCall[];
  readonly unknownWrites: EndedCall[];
  /** The txns that their member has refused because of a read, which the other members skip. */
  readonly refusedTxns: EndedCall[];
  /** The ended keep-alives of each lease, after its grant if that was part of a `lock` or `elect`. */
  readonly keepAlives: Map<string, CommandResult[]>;
  /** The successful keep-alives of each lease, by the time of their response. */
  readonly renewals: Map<string, CommandResult[]>;
  /** The grants and revocations of each lease, committed or not. */
  readonly leaseEntries: Map<string, EntryRecord[]>;
  readonly compactions: EntryRecord[];
  readonly tables: Histories;
}

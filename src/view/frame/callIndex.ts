/** The records from which results are derived. `src/view/fold/callLog.ts` writes them. */
import type { Chunks } from '../../base/index.ts';
import type { KeyRange } from '../../engine/kv/index.ts';
import type { ApiRequest } from '../../engine/server/index.ts';
import type { EntryRecord } from '../../sim/index.ts';
import type { CommandResult, ResultContext } from './commandResult.ts';
import type { Generations } from './logTypes.ts';

export interface BegunCall extends Pick<ResultContext, 'call' | 'client' | 'member' | 'begunAt' | 'command'> {
  readonly request: ApiRequest;
  /** Of its member; see `KernelMember.generation`. */
  readonly generation: number;
  /** Set if its member has cancelled a watch because of a compaction. */
  readonly compactedTo?: number;
}

export interface EndedCall {
  readonly result: CommandResult;
  readonly generation: number;
  /** The ranges that a get or a read-only txn has read at its member's current revision. */
  readonly reads: readonly KeyRange[];
}

export interface CallLog {
  readonly open: Map<number, BegunCall>;
  /** In the order in which they ended. */
  readonly ended: Chunks<EndedCall>;
  /** Of each member, by ordinal - 1. */
  readonly generations: number[];
  /** By generation, then by log index. */
  readonly committedAt: Chunks<number>[];
  readonly appliedAt: Chunks<number>[];
}

export interface CallIndex {
  log: CallLog;
  /** The number of the log's ended calls that are indexed. */
  count: number;
  readonly byCall: Map<number, EndedCall>;
  /** The calls that are not routine, and the writes whose clients do not know their effect; in the order in which they ended. */
  readonly commands: EndedCall[];
  readonly unknownWrites: EndedCall[];
  /** The successful keep-alives of each lease, by the time of their response. */
  readonly renewals: Map<string, CommandResult[]>;
  /** The grants and revocations of each lease, committed or not. */
  readonly leaseEntries: Map<string, EntryRecord[]>;
  readonly compactions: EntryRecord[];
  readonly tables: Generations;
}

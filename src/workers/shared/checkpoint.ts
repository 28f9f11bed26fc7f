/** Serializes a run in mid-execution as a checkpoint. It is packed in parts, so that each thread deserializes only its own. */
import { type Packed, pack, unpack } from '../../base/index.ts';
import {
  type ClientNotification,
  type EndedWatch,
  type History,
  type InlineRun,
  type MemberException,
  type SerializedHost,
  type SerializedKernel,
  type SimTime,
  serializeCluster,
  traceDigest,
} from '../../sim/index.ts';
import type { ViewCheckpoint } from '../../view/index.ts';
import { ENGINE_ID } from './engineId.ts';

/** Plain data that can be stored and posted. A run resumes from it through `RunSetup.from`. */
export interface Checkpoint {
  /** The `ENGINE_ID` of the build that wrote it; no other build can read it. */
  readonly engine: string;
  /** Every event before this time has happened. */
  readonly at: SimTime;
  /** Number of journal entries that have been executed. */
  readonly done: number;
  /** Digest of the trace up to `at`. */
  readonly hash: string;
  /** Ordinals of the running members. */
  readonly members: readonly number[];
  readonly parts: Packed;
}

/** The main thread's part. */
export interface PagePart {
  readonly view: ViewCheckpoint;
  /** Client notifications of the calls whose console commands will be resumed. */
  readonly notifications: readonly ClientNotification[];
  readonly thrown: readonly MemberException[];
}

/** The historian's part: the state that it tracks besides the members. */
interface HistoryPart {
  readonly watchCalls: History['watchCalls'];
  readonly endedWatches: readonly EndedWatch[];
}

/** Indexes of the parts. The members follow the fixed parts. */
const PAGE = 0;
const KERNEL = 1;
const HISTORY = 2;
const FIRST_MEMBER = 3;

export function writeCheckpoint(run: InlineRun, page: PagePart, history: HistoryPart): Checkpoint {
  const { kernel, hosts } = serializeCluster(run);
  return {
    engine: ENGINE_ID,
    at: kernel.now,
    done: kernel.done,
    hash: traceDigest(kernel.hash),
    members: [...hosts.keys()],
    parts: pack([page, kernel, history, ...hosts.values()]),
  };
}

/** Deserializes each part on demand. The casts hold because {@link writeCheckpoint} of the same build wrote the parts. */
export function readCheckpoint({ parts, members }: Checkpoint) {
  const read = unpack(parts);
  return {
    page: () => read(PAGE) as PagePart,
    kernel: () => read(KERNEL) as SerializedKernel,
    history: () => read(HISTORY) as HistoryPart,
    host: (member: number) => read(FIRST_MEMBER + members.indexOf(member)) as SerializedHost,
  };
}

/** All messages between the main thread, the bus, the members and the historian. They must survive structured cloning. */
import type { Packed } from '../../base/index.ts';
import type { DiskRecord } from '../../engine/server/index.ts';
import type {
  Action,
  Delivery,
  FirstExceptions,
  HostConfig,
  HostResult,
  InitialStore,
  JournalEntry,
  MemberPanic,
  PlainMemberConfig,
  ReleasedOutput,
  RowBatch,
  Scenario,
  SchedulingMode,
  SimTime,
  StopAt,
  Violation,
} from '../../sim/index.ts';
import type { Checkpoint } from './checkpoint.ts';

/** The roles of the request-and-reply workers (services.ts). */
export type ServiceRole = 'search' | 'exhibit' | 'grader' | 'figure' | 'exercise';

/** A worker's role, passed as its name. */
export type WorkerRole = 'bus' | 'historian' | ServiceRole | `member:${number}`;

/** The first message to every worker but a member; it transfers the ports. */
export interface WorkerInit {
  /** The port for comlink RPC. */
  readonly control: MessagePort;
  /** The raw port for advances and batches; bus only. */
  readonly rows?: MessagePort;
}

/** Tells the bus to resume from the prebuilt state of the default run. */
export const FROM_PREBUILT = 'prebuilt';

/** The state that a bus resumes from, if it does not start at time 0. */
export type BusStartState = Checkpoint | typeof FROM_PREBUILT;

/** Page → bus, on the raw port: one at a time, each answered by one {@link Batch}. */
export interface AdvanceRequest {
  readonly until: SimTime;
  readonly stop: StopAt | undefined;
}

/** Bus → page: everything that an advance released. The row columns are transferred, not copied. */
export interface Batch extends Omit<ReleasedOutput, 'rows'> {
  /** Every event before this time has happened. */
  readonly now: SimTime;
  readonly rows: RowBatch;
  /** Digest of the whole trace up to `now`. */
  readonly hash: string;
  /** The run has reached its row budget at `now`, and cannot advance any further. */
  readonly isAtRowBudget?: boolean;
  /** Ordinals of the members that run in workers of their own at `now`. */
  readonly membersInWorkers?: readonly number[];
}

interface BusOptions {
  readonly pacing: SchedulingMode;
  /** The row budget. */
  readonly maxRows: number;
  /** Up to this time the members stay in the bus, where a replay is faster than across workers. */
  readonly openAt: SimTime;
  /** The members never leave the bus, which starts no worker. */
  readonly inlineMembers?: boolean;
}

/** Page → bus, by comlink. */
export interface BusControl {
  /**
   * Must be called first. If it rejects with `from`, it can be called again without.
   *
   * @param from the state to resume from; `journal` then holds only the later entries
   * @returns the members' initial store
   */
  start(scenario: Scenario, journal: readonly JournalEntry[], options: BusOptions, from?: BusStartState): Promise<InitialStore>;
  /** Submits an action as soon as the current advance, if any, has ended. Returns its journal entry. */
  act(action: Action): Promise<JournalEntry>;
  /** Withdraws the calls up to this number that have not started yet. */
  withdrawCalls(upTo: number): Promise<void>;
  /** Each running member's digest, by ordinal - 1; '' for a stopped one. */
  digests(): Promise<readonly string[]>;
}

/** The invariant monitor's findings, each only if it has changed. */
export interface MonitorUpdate {
  readonly violations?: readonly Violation[];
  readonly panics?: readonly MemberPanic[];
  readonly exceptions?: FirstExceptions;
}

export interface Replayed {
  /** The trace digest so far, which equals the bus's unless determinism is broken. */
  readonly hash: string;
  readonly update: MonitorUpdate;
}

/** Page → historian, by comlink. */
export interface HistorianControl {
  /**
   * @param from the checkpoint to start from; {@link backfill} replays the part before it
   * @param maxRows the bus's row budget, so that a run resumed from a checkpoint ends at the same time
   */
  start(scenario: Scenario, from?: Checkpoint, maxRows?: number): void;
  /**
   * Replays the run up to `until`.
   *
   * @param entries the journal entries since the previous call
   */
  replay(entries: readonly JournalEntry[], until: SimTime): Promise<Replayed>;
  /** Like {@link replay}, but replays the next slice of the part before the starting checkpoint. */
  backfill(entries: readonly JournalEntry[], until: SimTime): Promise<Replayed & { readonly rows: RowBatch }>;
  /**
   * The whole run just before `time`.
   *
   * @param calls the calls whose console commands will be resumed
   */
  checkpointAt(time: SimTime, calls: readonly number[]): Promise<Checkpoint>;
  /** Runs a query of `src/workers/historian/queries.ts`, which has the types of its arguments and its result. */
  query(name: string, time: SimTime, args: readonly unknown[]): Promise<unknown>;
}

/** A host's config without its rules, which are functions and cannot be cloned. A worker derives them from `unsafe`. */
export type SentHostConfig = Omit<HostConfig, 'member'> & { readonly member: PlainMemberConfig };

/** Bus → member; each is answered by one {@link MemberResponse} with the same number. */
export type MemberRequest =
  | {
      readonly type: 'boot';
      readonly number: number;
      readonly config: SentHostConfig;
      readonly records: readonly DiskRecord[];
      readonly at: SimTime;
    }
  | { readonly type: 'run'; readonly number: number; readonly until: SimTime; readonly deliveries: readonly Delivery[] }
  /** Resumes from the member's state in a checkpoint. */
  | { readonly type: 'resume'; readonly number: number; readonly member: number; readonly from: Checkpoint }
  /** Takes over a member that ran inline in the bus; `host` is packed as a single part. */
  | { readonly type: 'takeOver'; readonly number: number; readonly host: Packed }
  | { readonly type: 'digest'; readonly number: number };

export type MemberResponse =
  | { readonly type: 'result'; readonly number: number; readonly result: HostResult }
  | { readonly type: 'digest'; readonly number: number; readonly digest: string }
  | { readonly type: 'ready'; readonly number: number }
  /** The request was malformed. This is a bug, and is shown as that member's exception. */
  | { readonly type: 'refused'; readonly number: number; readonly reason: string };

/** Bus → page on the raw port, instead of a batch. Also the last message of any failed worker to its parent. */
export interface WorkerFailure {
  readonly failure: string;
  /** A code chunk could not be loaded. Otherwise the failure is a bug. */
  readonly isMissing: boolean;
}

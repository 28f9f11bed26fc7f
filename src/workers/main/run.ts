/** The `Run` interface, through which the UI and the scripting API control playback, act on the cluster and query its history. */
import type { ConsoleTarget } from '../../console/index.ts';
import type { Action, JournalEntry, Scenario } from '../../sim/index.ts';
import type { Frame, LineFilter, PastLeases, PastLines, PastStore, PastWatches, Timeline } from '../../view/index.ts';
import type { Checkpoint } from '../shared/checkpoint.ts';
import type { PastMember, PastNames } from '../shared/protocol.ts';
import type { RunAnnotations } from '../shared/runSetup.ts';

/** Playback speed: 'auto' adapts to the cluster's activity; a number is virtual seconds per real second (1/1000 … 10). */
export type Pace = 'auto' | number;

/** The run state that changes in discrete steps, suitable for rendering with React. */
export interface RunState {
  readonly phase: 'starting' | 'ready' | 'failed';
  /** The worker's error message if the run failed; otherwise ''. */
  readonly failure: string;
  /** The run failed because a code chunk could not be loaded; reloading the page helps. */
  readonly isPartMissing: boolean;
  readonly playing: boolean;
  /** The playhead is at the latest instant. Actions are only possible then. */
  readonly atLive: boolean;
  readonly pace: Pace;
  /** Virtual seconds per real second right now. */
  readonly factor: number;
  /** Actions that were accepted while paused and run on play or step. */
  readonly waiting: readonly Action[];
  /** Members that threw: their message and stack. */
  readonly thrown: readonly { readonly member: number; readonly message: string; readonly stack: string }[];
  /** Whether the historian's replay from seed and journal produced the same trace. */
  readonly proof: 'pending' | 'same' | 'differs';
  /** Title and annotations. Playback pauses at each annotation. */
  readonly about: RunAnnotations;
  /** Set while a run resumed from a checkpoint is being backfilled: nothing before `until` can be shown yet. */
  readonly missing?: { readonly until: number; readonly percent: number } | undefined;
  /** Counts discrete changes of the frame at the playhead (role, term, commit, links, calls, …): a cheap dependency. */
  readonly revision: number;
}

export interface Run {
  readonly scenario: Scenario;
  /** Calls up to this number are the page's example puts; 0 = none. */
  readonly exampleCalls: number;
  /** Virtual time at which the run opens, µs. Everything earlier is fast-forwarded. */
  readonly openAt: number;
  /** Whether this is a saved run, reopened at its saved position. */
  readonly isKept: boolean;
  /** Current state; the same object until something in it changes. */
  state(): RunState;
  /** Calls the listener after every change of {@link RunState}. Returns the unsubscribe function. */
  subscribe(listener: () => void): () => void;
  /** Virtual time shown, µs. Changes every frame while playing. */
  playhead(): number;
  /** The latest simulated virtual time, µs. */
  live(): number;
  /** Number of trace rows so far, a measure of how much a reload has to replay. */
  rows(): number;
  /** The frame at the playhead. Unchanged parts keep their object identity. */
  frame(): Frame;
  /** The frame last published to subscribers. Text is rendered from it, so that it is stable between two publishes. */
  told(): Frame;
  /** Counts publish ticks: several per second during playback, one per animation frame while paused. */
  beats(): number;
  /** The whole run up to live; the same object until it grows. */
  timeline(): Timeline;

  /** Call once per animation frame: advances the clock and requests rows. True if anything on screen may have changed. */
  animate(nowMs: number): boolean;

  /** Advances the clock between two animation frames, for an external client that awaits a response. */
  passTime(nowMs: number): void;
  play(): void;
  pause(): void;
  /**
   * Steps to the next decision, or to the next heartbeat in an idle cluster; with 'row', to the next trace row. In the past it
   * steps through the recorded trace and also stops at user actions.
   */
  step(unit: 'decision' | 'row'): void;
  /** Steps back to the previous decision, or to the start of a write or another action. */
  stepBack(): void;
  /** Shows any moment between 0 and live; pauses. */
  seek(time: number): void;
  backToLive(): void;
  setPace(pace: Pace): void;
  /** Sets the title and annotations, without affecting the simulation. */
  describe(about: RunAnnotations): void;

  /** Performs an action at live. Returns false, and does nothing, while the playhead is in the past. */
  act(action: Action): boolean;
  /** Removes actions that are waiting for playback. Returns false, and removes none, if any of them has already been sent. */
  takeBack(actions: readonly Action[]): boolean;
  /** The target through which a console session sends its requests; one per client. */
  target(client: number): ConsoleTarget;
  /**
   * Resumes a console command that was running when the run was saved.
   *
   * @param calls the calls that the command had made
   * @param begin restarts the command
   * @returns false if the command did not repeat all of those calls, and so cannot continue
   */
  resume(client: number, calls: readonly number[], begin: () => void): boolean;
  /** Resolves when no request to the bus is outstanding; for tests. */
  whenIdle(): Promise<void>;
  /** Pauses, then advances to `time`; for tests and scripted scenes. */
  advanceTo(time: number): Promise<void>;
  /** Each running member's digest of its whole state at live, by ordinal - 1 ('' for a stopped one). */
  digests(): Promise<readonly string[]>;
  /** A member's state just before `time`, even if it is down. The historian answers this and the queries below. */
  memberAt(member: number, time: number): Promise<PastMember>;
  /** A member's keys that start with `prefix`, with their uncompacted versions, just before `time`. */
  storeAt(member: number, time: number, prefix: string): Promise<PastStore>;
  /** The watches that all members hold just before `time`, and those that had ended. */
  watchesAt(time: number): Promise<PastWatches>;
  /** The leases just before `time`, by the leader's clock. */
  leasesAt(time: number): Promise<PastLeases>;
  /** The keys that start with `prefix`, leases, members, users and roles that a member knows just before `time`. */
  namesAt(member: number, time: number, prefix: string): Promise<PastNames>;
  /** The latest lines of a member's server log just before `time`, from the process that was running then. */
  linesAt(member: number, time: number, filter: LineFilter): Promise<PastLines>;
  /**
   * The whole run just before `time`. Another run can resume from it (`RunSetup.from`).
   *
   * @param calls the calls whose console commands will be resumed
   */
  checkpointAt(time: number, calls?: readonly number[]): Promise<Checkpoint>;
  /** Each running member's digest just before `time`, according to the historian. */
  digestsAt(time: number): Promise<readonly string[]>;
  /** The run's state digest just before `time`, for comparing a run across releases. */
  meaningAt(time: number): Promise<string>;
  /** All actions executed up to live, in order. With the scenario, they reproduce the run on any machine. */
  journal(): readonly JournalEntry[];
  /** Actions that were accepted but have not been executed yet, in order. */
  undone(): readonly Action[];
  /** The example puts that the page has yet to perform. */
  planned(): readonly JournalEntry[];
  /** Whether the user has acted, which cancels the remaining example puts. */
  hasActed(): boolean;
  /** Digest of the whole trace up to live: equal for every driver of the same scenario and journal. */
  traceHash(): string;
  /** Has the historian replay up to live and compares the digests; the result is in {@link RunState.proof}. */
  prove(): Promise<void>;
  /** Opens a new run from the same setup. */
  again(): Run;
  /** Terminates all workers. */
  dispose(): void;
}

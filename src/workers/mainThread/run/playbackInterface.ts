/** `Run`'s playback interface: its state, the frame at the playhead, and the controls that move the playhead. */
import type { Action, FirstExceptions, MemberPanic, Violation } from '../../../sim/index.ts';
import type { Frame, HeadlineWording, PlaybackStep, Timeline } from '../../../view/index.ts';
import type { RunAnnotations } from '../../shared/runSetup.ts';

/** Playback speed: 'auto' adapts to the cluster's activity; a number is virtual seconds per real second (1/1000 … 10). */
export type Speed = 'auto' | number;

export type StepDirection = 'next' | 'previous';

/** The row budget, or the longest duration of a run. */
export type RunLimit = { readonly type: 'rows'; readonly maxRows: number } | { readonly type: 'time' };

/** The run state that changes in discrete steps, suitable for rendering with React. */
export interface RunState {
  readonly phase: 'starting' | 'ready' | 'failed';
  /** The worker's error message if the run failed; otherwise ''. */
  readonly failure: string;
  /** The run has failed because a worker's chunk could not be loaded; reloading the page helps. */
  readonly isPartMissing: boolean;
  /** Set once the run has reached a limit. It then neither advances nor accepts actions; its past can be shown and branched. */
  readonly limit?: RunLimit | undefined;
  /** Ordinals of the members that run in workers of their own at the latest instant. The others run in the bus, or not at all. */
  readonly membersInWorkers?: readonly number[] | undefined;
  readonly playing: boolean;
  /** The playhead is at the latest instant. Actions are only possible then. */
  readonly atLive: boolean;
  /** The published frame was reached by opening, seeking or going back, rather than by playing or stepping forward. */
  readonly hasJumped: boolean;
  /** The user is dragging the playhead: see `scrub`. */
  readonly isScrubbing?: boolean;
  readonly speed: Speed;
  /** The last speed that was not temporary. */
  readonly chosenSpeed: Speed;
  /** Virtual seconds per real second right now. It is 0 while the automatic speed waits for the user to read or type. */
  readonly factor: number;
  /** The automatic speed is playing a script's requests in real time. */
  readonly isScriptSpedUp?: boolean;
  /** The clock stands still, because the user is typing a command. */
  readonly isWaitingForTyping?: boolean;
  /** The clock stands still at the start of a challenge that has opened playing, until the first action or `play`. */
  readonly isWaitingToStart?: boolean;
  /** The run is paused, and the first action will make it play. See `pauseUntilAction`. */
  readonly playsOnAction?: boolean;
  /** The clock stands still although the run is playing, and actions wait as while paused. See `holdClock`. */
  readonly isClockHeld?: boolean;
  /** The user has entered a command or fault since this run was opened. */
  readonly hasUserAction?: boolean;
  /** Actions that were accepted while paused and run on play or step. */
  readonly waiting: readonly Action[];
  /** During the Again button's replay, the page draws these faults just before the playhead reaches them. */
  readonly previewed?: readonly Action[] | undefined;
  /** The time of the last fault that `schedule` has yet to perform. Undefined: there is none. */
  readonly scheduledUntil?: number | undefined;
  /** Members that threw: their message and stack. */
  readonly thrown: readonly { readonly member: number; readonly message: string; readonly stack: string }[];
  /**
   * The first few violations of each rule up to live, in time order. They arrive from the historian: after each advance in an
   * unsafe run, otherwise within half a second, and in a resumed run when the backfill reaches them.
   */
  readonly violations: readonly Violation[];
  /** The time of the last violation at which playback has stopped. It stops once at the first violation of each invariant. */
  readonly stoppedAt?: number;
  /** The latest panics of members up to live, with their messages. They arrive like `violations`. */
  readonly panics: readonly MemberPanic[];
  /** When damage was first excused, and a check first undecided. Undefined: neither has happened. It arrives like `violations`. */
  readonly exceptions?: FirstExceptions;
  /** Whether the historian's replay from seed and journal produced the same trace. */
  readonly replayCheck: 'pending' | 'same' | 'differs';
  /** Title and annotations. Playback pauses at each annotation. */
  readonly annotations: RunAnnotations;
  /** Set while a run resumed from a checkpoint is being backfilled: nothing before `until` can be shown yet. */
  readonly missing?: { readonly until: number; readonly percent: number } | undefined;
  /** The step that was shown last, until Play or Back to live. The playhead may have left it since: see `currentStep`. */
  readonly step?: PlaybackStep | undefined;
  /** Counts discrete changes of the frame at the playhead (role, term, commit, links, calls, …): a cheap dependency. */
  readonly revision: number;
}

export interface RunPlayback {
  /** Current state; the same object until something in it changes. */
  state(): RunState;
  /** Calls the listener after every change of {@link RunState}. Returns the unsubscribe function. */
  subscribe(listener: () => void): () => void;
  /** Virtual time shown, µs. Changes every frame while playing. */
  playhead(): number;
  /** The latest simulated virtual time, µs. */
  live(): number;
  /** The frame at the playhead. Unchanged parts keep their object identity. */
  frame(): Frame;
  /** The frame of the latest time that the playhead has reached, which is normally live. */
  latestFrame(): Frame;
  /** The frame as the page draws it: at live, with the pending faults applied, but nothing that follows from them. */
  drawnFrame(): Frame;
  /** The drawn frame last published to subscribers. Text is rendered from it, so that it is stable between two publishes. */
  publishedFrame(): Frame;
  /** Returns the most recently published frame, even if only its time has changed. */
  timedFrame(): Frame;
  /** Returns `timedFrame()`, or an earlier frame that differs only in time and heartbeats (`src/view/frame/discreteState.ts`). */
  discreteFrame(): Frame;
  /** Counts publish ticks: several per second during playback, one per animation frame while paused. */
  publishTicks(): number;
  /** The whole run up to live; the same object until it grows. */
  timeline(): Timeline;

  /**
   * Call once per animation frame: advances the clock and requests rows. True if anything on screen may have changed.
   *
   * @param hasInput the user has just used the pointer or a key
   */
  animate(nowMs: number, hasInput?: boolean): boolean;
  /** Advances the clock between two animation frames, for an external client that awaits a response. */
  passTime(nowMs: number): void;

  play(): void;
  pause(): void;
  /** Pauses, but plays again at the first command or fault. Any other use of the playback controls makes it an ordinary pause. */
  pauseUntilAction(): void;
  /** Stops the clock at any speed while the user arranges something, or lets it continue. `play` also ends the hold. */
  holdClock(isHeld: boolean): void;
  /**
   * Next step and Previous step: goes to the adjacent step of `view/steps`, or to an annotation before it, and sets
   * `RunState.step`. Calls are queued, and the promise resolves when this one is done.
   */
  goToStep(direction: StepDirection): Promise<void>;
  /** Like `seek`, and shows this step there, even if its events are a little earlier. */
  showStep(step: PlaybackStep | undefined, time: number): void;
  /**
   * A step by the trace alone: to the next decision, or to the next heartbeat in an idle cluster; with 'row', to
   * the next trace row. In the past it steps through the recorded trace and also stops at user actions.
   */
  step(unit: 'decision' | 'row'): void;
  /** Steps back to the previous decision, or to the start of a write or another action. */
  stepBack(): void;
  /** Shows any moment between 0 and live; pauses. */
  seek(time: number): void;
  /**
   * Seeks as one move of a drag. The frame is published in the next animation frame, so that the page renders and lays it out once.
   * The drag ends with the next `seek`, `pause` or `play`.
   */
  scrub(time: number): void;
  backToLive(): void;
  /**
   * Again: plays from just before the user's latest command or fault, or all of one pause, to the playhead. The run then plays
   * or is paused as before. Until then, another call restarts the same span. Returns false if there is no such action before the
   * playhead.
   */
  replayLastAction(): boolean;
  /** Whether the run is playing, other than only for the length of Again's replay. */
  keepsPlaying(): boolean;
  /** @param isTemporary the page sets it for a while, so a branch does not inherit it */
  setSpeed(speed: Speed, isTemporary?: boolean): void;
  /**
   * Call with true at each keystroke, chosen suggestion or form edit in an unfinished command, and with false when it is entered or
   * abandoned. During playback a keystroke cancels the remaining example puts, and stops the automatic speed for up to 10 real
   * seconds.
   */
  setTyping(isTyping: boolean): void;
  /** In a lesson or a scene's task, as in a challenge, the automatic speed does not speed up for scripts, `sleep` or leases. */
  setHasTask(hasTask: boolean): void;
  /** The automatic speed leaves time to read the lines that this function returns. Without it, each headline gets 1.5 s. */
  setHeadlineWording(wording: HeadlineWording): void;
  /** Whether a program made the call by itself, as a script does after its first request. */
  isAutomaticCall(call: number): boolean;
  /** Sets the title and annotations, without affecting the simulation. */
  setAnnotations(annotations: RunAnnotations): void;

  /** Resolves when no request to the bus is outstanding; for tests. */
  whenIdle(): Promise<void>;
  /**
   * Pauses, then advances to `time`; for tests and scripted scenes. Only the final state is rendered.
   *
   * @param stopWhen ends the advance early; it is checked at least every 20 virtual ms
   */
  advanceTo(time: number, stopWhen?: () => boolean): Promise<void>;
}

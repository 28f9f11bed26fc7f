/** Buffers the trace received from the bus, and projects it to the frame at the playhead. */
import { MAX_RUN_ROWS, MAX_RUN_TIME } from '../../sim/index.ts';
import {
  createFrameBuilder,
  createRecording,
  createTimelineBuilder,
  type Frame,
  type FrameBuilder,
  frameAfter,
  frameBuilderRevision,
  isDrawnAtOnce,
  project,
  type Recording,
  record,
  type TimelineBuilder,
  updateTimeline,
  violationTimes,
} from '../../view/index.ts';
import type { Batch, MonitorUpdate } from '../shared/protocol.ts';
import type { RunSetup } from '../shared/runSetup.ts';
import { nextAnnotationTime, previousAnnotationTime } from './annotationStops.ts';
import { type Clock, consumeElapsedMs, displayFactor, resetCutOff, resetFrameTiming, setTyping } from './playbackClock.ts';
import { advanceReplay, planReplay, type Replay, type UserInput } from './replayPlan.ts';
import type { RunLimit, RunState } from './run/playbackInterface.ts';
import { createStatePublisher, type StatePublisher } from './statePublisher.ts';
import { previousStepTime } from './stepTargets.ts';

export interface TraceBuffer {
  readonly recording: Recording;
  readonly frameBuilder: FrameBuilder;
  readonly history: TimelineBuilder;
  readonly publisher: StatePublisher;
  playhead(): number;
  drawnFrame(): Frame;
  /**
   * Appends a batch; a playhead at live follows it, and playback pauses if the run has reached a limit. Returns the previous
   * playhead.
   */
  append(batch: Batch): number;
  movePlayhead(time: number): void;
  /** Moves the playhead, clamped to the recorded range, and publishes the change. Ends a replay. */
  seekTo(time: number): void;
  /** Starts the Again button's replay, from the user's latest inputs to the playhead. Returns false if there are no inputs. */
  replay(inputsUpTo: (time: number) => readonly UserInput[]): boolean;
  /**
   * Plays one animation frame of the replay. It pauses at a mark, and at its end if the run was paused before. Returns false if
   * there is no replay.
   */
  continueReplay(nowMs: number): boolean;
  keepsPlaying(): boolean;
  pause(): void;
  /** Pauses, and goes to the previous decision, action or annotation. */
  stepBack(): void;
  /** The first annotation, or violation that has not stopped playback yet, after `time`; Infinity if there is none. */
  nextStop(time: number): number;
  /** Publishes the monitor's findings. They come late, so the playhead returns to a new violation that it has passed. */
  applyFindings(update: MonitorUpdate): void;
  /**
   * Pauses if playback has just reached an annotation or a violation.
   *
   * @param before the previous playhead
   */
  pauseAtMark(before: number): void;
  /** Whether the playhead has moved since the last call, so that the frame must be redrawn. */
  hasMoved(): boolean;
}

export function createTraceBuffer(setup: RunSetup, clock: Clock): TraceBuffer {
  const { members } = setup.scenario;
  const recording = createRecording(members, setup.scenario);
  const frameBuilder = createFrameBuilder(recording);
  const history = createTimelineBuilder(members);
  let preview: { readonly base: Frame; readonly waiting: RunState['waiting']; readonly frame: Frame } | undefined;
  function drawnFrameIn({ atLive, waiting: held, previewed }: RunState): Frame {
    const base = frameBuilder.frame;
    const waiting = atLive ? held : previewed;
    if (!waiting?.length) return base;
    if (preview?.base !== base || preview.waiting !== waiting)
      preview = { base, waiting, frame: frameAfter(base, waiting.filter(isDrawnAtOnce)) };
    return preview.frame;
  }
  const publisher = createStatePublisher(
    {
      phase: 'starting',
      failure: '',
      isPartMissing: false,
      playing: setup.place?.isPlaying ?? setup.startsPaused !== true,
      atLive: true,
      hasJumped: true,
      isScrubbing: false,
      speed: 'auto',
      chosenSpeed: 'auto',
      factor: displayFactor(clock.choice.factor),
      waiting: [],
      thrown: [],
      violations: [],
      panics: [],
      replayCheck: 'pending',
      annotations: setup.annotations ?? { title: '', marks: [] },
      revision: 0,
    },
    (state) => ({ frame: drawnFrameIn(state), revision: frameBuilderRevision(frameBuilder) }),
  );
  const { state } = publisher;
  let playhead = 0;
  let isStale = true;
  let replay: Replay | undefined;
  let wasPlayingBeforeReplay = false;
  /** The times of the violations at which playback has stopped. */
  const stops = new Set<number>();
  const openedAt = Math.min(setup.openAt, setup.place?.at ?? setup.openAt);

  function movePlayhead(time: number): void {
    if (time < playhead) resetCutOff(clock);
    playhead = time;
    project(frameBuilder, time);
    isStale = true;
  }

  function pause(): void {
    resetFrameTiming(clock);
    // Move the playhead to the time of the previewed faults, so that a branch started here includes them.
    if (replay !== undefined && state().previewed !== undefined) {
      replay.index = replay.moments.findIndex(({ at }) => at > playhead);
      show(playhead + 1);
    }
    publisher.pause();
  }

  function seekTo(time: number): void {
    replay = undefined;
    show(time);
  }

  function show(time: number, factor = clock.choice.factor): void {
    movePlayhead(Math.max(state().missing?.until ?? 0, Math.min(recording.live, time)));
    const previewed = replay?.moments[replay.index]?.previewed;
    const changes = { atLive: playhead >= recording.live, factor: displayFactor(factor), previewed };
    if (previewed === state().previewed) publisher.publish(changes);
    else publisher.publishNow(changes);
  }

  function limitOf({ isAtRowBudget, now }: Batch): RunLimit | undefined {
    if (isAtRowBudget) return { type: 'rows', maxRows: setup.maxRows ?? MAX_RUN_ROWS };
    return now >= MAX_RUN_TIME ? { type: 'time' } : undefined;
  }

  function pendingViolations(after: number): readonly number[] {
    return violationTimes(state().violations).filter((time) => time > after && !stops.has(time));
  }

  function nextStop(time: number): number {
    const annotation = nextAnnotationTime(state().annotations.marks, time);
    // A violation's caption comes 1 µs after the violation. Playback stops only at the caption, to avoid stopping twice.
    return Math.min(annotation, ...pendingViolations(time).filter((violation) => violation !== annotation - 1));
  }

  function stopAtViolation(time: number | undefined): void {
    if (time === undefined || time > playhead) return;
    stops.add(time);
    pause();
    // A step ends 1 µs after its event. Staying there keeps the playhead at live.
    if (playhead > time + 1) seekTo(time);
    publisher.update({ stoppedAt: time });
  }

  function pauseAtMark(before: number): void {
    const { phase, playing, annotations } = state();
    if (phase === 'ready' && playing && playhead > before && nextAnnotationTime(annotations.marks, playhead - 1) === playhead)
      pause();
    if (phase === 'ready' && before >= 0) stopAtViolation(pendingViolations(before)[0]);
  }

  return {
    recording,
    frameBuilder,
    history,
    publisher,
    playhead: () => playhead,
    drawnFrame: () => drawnFrameIn(state()),
    append(batch) {
      record(recording, batch, batch.now);
      updateTimeline(history, recording);
      const { membersInWorkers } = batch;
      if (String(membersInWorkers ?? '') !== String(state().membersInWorkers ?? '')) publisher.update({ membersInWorkers });
      const before = playhead;
      const limit = state().limit ?? limitOf(batch);
      // Nothing is shown while fast-forwarding to `openAt`, because it would only flicker.
      if (state().atLive && (batch.now >= setup.openAt || limit !== undefined)) movePlayhead(batch.now);
      if (limit !== state().limit) {
        publisher.update({ limit });
        pause();
      }
      return before;
    },
    movePlayhead,
    seekTo,
    continueReplay(nowMs) {
      if (replay === undefined) return false;
      const before = playhead;
      const step = advanceReplay(replay, frameBuilder.frame, consumeElapsedMs(clock, nowMs), nextStop(before));
      if (step !== undefined && step.time < recording.live) show(step.time, step.factor);
      else {
        seekTo(replay.until);
        if (!wasPlayingBeforeReplay) pause();
      }
      pauseAtMark(before);
      return true;
    },
    replay(inputsUpTo) {
      // An advance that is under way still moves live.
      const until = state().atLive ? Number.POSITIVE_INFINITY : playhead;
      const plan = replay ?? planReplay(inputsUpTo(until), frameBuilder.frame, until);
      if (plan === undefined) return false;
      if (replay === undefined) wasPlayingBeforeReplay = state().playing;
      pause();
      setTyping(clock, false);
      publisher.markJump();
      replay = { ...plan, index: 0, shownMs: 0 };
      show(plan.moments[0]?.at ?? 0);
      publisher.update({ playing: true, isClockHeld: false });
      return true;
    },
    keepsPlaying: () => state().playing && (replay === undefined || wasPlayingBeforeReplay),
    pause,
    stepBack() {
      pause();
      const { atLive, annotations } = state();
      const before = playhead - (atLive ? 1 : 0);
      seekTo(Math.max(previousAnnotationTime(annotations.marks, before), previousStepTime(history.timeline, recording, before)));
    },
    nextStop,
    applyFindings(update) {
      const known = violationTimes(state().violations);
      publisher.update(update);
      if (update.violations === undefined) return;
      isStale = true;
      stopAtViolation(pendingViolations(openedAt).find((time) => !known.includes(time)));
    },
    pauseAtMark,
    hasMoved() {
      const moved = isStale;
      isStale = false;
      return moved;
    },
  };
}

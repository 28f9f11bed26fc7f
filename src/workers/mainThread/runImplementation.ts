/**
 * Implements `Run` on the main thread. It connects the bus and historian clients, the clock, the trace buffer
 * (`src/workers/mainThread/traceBuffer.ts`) and the action sender (`src/workers/mainThread/actionSender.ts`).
 */

import { memberName } from '../../base/index.ts';
import { memberAt } from '../../console/index.ts';
import type { InitialStore, JournalEntry, StopAt } from '../../sim/index.ts';
import { addressOf, createCallers, MAX_MEMBERS, MAX_RUN_TIME } from '../../sim/index.ts';
import { isNewLine, stepLimitOf } from '../../view/index.ts';
import { type Batch, FROM_PREBUILT, type WorkerFailure, type WorkerRole } from '../shared/protocol.ts';
import { plannedEntries, type RunSetup } from '../shared/runSetup.ts';
import { failureOf } from '../shared/workerFailure.ts';
import { createActionOrigins } from './actionOrigins.ts';
import { createActionSender } from './actionSender.ts';
import { type BusClient, type BusListener, createBusClient } from './busClient.ts';
import { createHistorianClient } from './historianClient.ts';
import { clampToDeadline, clockStatus, createClock, resetFrameTiming, setSpeed, setTyping, tickClock } from './playbackClock.ts';
import type { ResumedRun } from './resumeFromCheckpoint.ts';
import type { Run } from './runInterface.ts';
import { seekMethods } from './seekMethods.ts';
import { createSpeedInputReader } from './speedInputs.ts';
import { createStepQueue } from './stepQueue.ts';
import { MAX_STEP, nextStepTime } from './stepTargets.ts';
import { createTraceBuffer } from './traceBuffer.ts';

/** Virtual µs per advance while fast-forwarding to `openAt`; progress is updated after each. */
const OPENING_STRIDE = 5_000_000;
/** Virtual µs per advance in `advanceTo`; console programs react between advances. */
const SCRIPT_STRIDE = 20_000;

/**
 * Starts the workers of a run.
 *
 * @param startWorker starts a worker with the given role
 * @param connectBus tests pass a bus that runs in their own thread
 */
export function openPageRun(
  setup: RunSetup,
  startWorker: (role: WorkerRole) => Worker,
  connectBus = (listener: BusListener): BusClient => createBusClient(startWorker('bus'), setup.exampleCalls, listener),
): Run {
  const { scenario } = setup;
  // Includes members that have yet to join.
  const addresses = Array.from({ length: MAX_MEMBERS }, (_, i) => addressOf(scenario, i + 1));
  const names = addresses.map((_, i) => memberName(i + 1));
  const etcdNames = addresses.map(({ name }) => name);
  const clock = createClock();
  const trace = createTraceBuffer(setup, clock);
  const { recording, frameBuilder, history, movePlayhead, seekTo, pause, pauseAtMark, stepBack } = trace;
  const journal: JournalEntry[] = [];
  const { state, publish, update } = trace.publisher;
  let traceHash = '';
  let isDisposed = false;
  /** The page shows the prebuilt batch, and the bus has not started yet. */
  let isAwaitingBus = false;
  /** A frame found the bus busy. The skipped time passes as soon as the bus responds, not in the next frame. */
  let hasSkippedFrame = false;
  /** A run that opens playing does so without a call of `play`. */
  let isPlayRequested = false;
  /** Resolvers of `whenIdle`, and of promises that wait for a worker that may fail. */
  const idleWaiters: (() => void)[] = [];
  const workerWaiters = new Set<() => void>();

  const bus = connectBus({
    onBatch: handleBatch,
    onFailure: fail,
    onResponse() {
      settleIdle();
      if (hasSkippedFrame && !bus.isBusy()) passTime(performance.now());
    },
  });
  const callers = createCallers({
    firstCall: setup.nextCall,
    resumed: setup.resumed,
    live: () => recording.live,
    act: (action, isAutomatic) => perform([action], undefined, isAutomatic),
    ordinalOf: (endpoint) => memberAt(endpoint, names) || memberAt(endpoint, etcdNames),
    memberAdded({ peerUrls }) {
      // Start the new member immediately if its peer URL belongs to a simulated machine.
      const ordinal = 1 + addresses.findIndex((address) => address.peerUrls.some((url) => peerUrls.includes(url)));
      if (ordinal > 0 && !state().annotations.challenge?.manual) perform([{ type: 'restart', member: ordinal }], undefined, true);
    },
  });
  const whenStarted = async (): Promise<void> => (state().phase === 'starting' ? settled(opened) : undefined);
  const historian = createHistorianClient(setup, () => startWorker('historian'), whenStarted, {
    onCompared: (replayCheck) => update({ replayCheck }),
    onChecked: trace.applyFindings,
    onFailure: fail,
  });
  const isExampleOpen = () => frameBuilder.frame.calls.some((call) => call.id <= setup.exampleCalls && call.state === 'open');
  const hasActed = (): boolean => actions.hasActed();
  const { keepsSpeed, ...speedInputs } = createSpeedInputReader({ setup, clock, trace, callers, query: historian.query, hasActed });
  const afterOpening = (act: () => void): void => void opened.then(act);
  const origins = createActionOrigins(setup.origins, setup.pendingActions);
  const actions = createActionSender({ clock, bus, trace, origins, afterOpening, isExampleOpen, keepsSpeed, play });
  const { release } = actions;
  const perform: typeof actions.perform = (...args) => !isDisposed && actions.perform(...args);
  const advance = (until: number, stop?: StopAt) => bus.advance(Math.min(until, MAX_RUN_TIME), stop);
  const canAdvance = () => state().phase !== 'failed' && state().limit === undefined;
  const steps = createStepQueue({ trace, query: historian.query, canAdvance, releaseAndAdvance, step, stepBack, settleIdle });
  const opened = open().catch((error: unknown) => fail(failureOf(error)));

  async function open(): Promise<void> {
    if (setup.prebuiltBatch !== undefined) return openPrebuilt(setup.prebuiltBatch);
    const isResumed = await tryResume().catch(() => false);
    const started = isResumed ? undefined : bus.start(setup).then(setInitialStore);
    // Request the advance without awaiting `start`: by the time its response is read, the page is busy with its first frame.
    do await Promise.all([started, advance(Math.min(setup.openAt, recording.live + OPENING_STRIDE))]);
    while (recording.live < setup.openAt && canAdvance());
    if (state().phase !== 'starting') return;
    // Reset the playhead, which the user may have moved while the run was opening.
    if (setup.place !== undefined) seekTo(setup.openAt);
    update({ phase: 'ready' });
    if (!isDisposed) actions.restorePending(setup.pendingActions ?? []);
    if (setup.place !== undefined && setup.place.at < setup.openAt) seekTo(setup.place.at);
    pauseAtMark(-1);
    steps.restore(setup.place);
    settleIdle();
  }

  /** Opens with the prebuilt batch. The bus resumes from its end and queues the requests made in the meantime. */
  async function openPrebuilt(prebuilt: Batch): Promise<void> {
    isAwaitingBus = true;
    handleBatch(prebuilt);
    update({ phase: 'ready' });
    setInitialStore(await bus.start(setup, FROM_PREBUILT));
    isAwaitingBus = false;
  }

  function setInitialStore(store: InitialStore): void {
    recording.initialStore = store;
  }

  /** Resumes from the setup's checkpoint. Returns false if there is none or it does not match; rejects if it is unreadable. */
  async function tryResume(): Promise<boolean> {
    if (setup.from === undefined) return false;
    const { resumeFromCheckpoint } = await import('./resumeFromCheckpoint.ts');
    const resumed = await resumeFromCheckpoint(setup.from, { setup, bus, historian, frameBuilder, history });
    if (resumed === undefined) return false;
    for (const entry of resumed.executed) journal.push(entry);
    actions.markExecuted(resumed.executed);
    traceHash = resumed.from.hash;
    update({ thrown: resumed.thrown, missing: { until: resumed.from.at, percent: 0 } });
    callers.dispatch(resumed.notifications, recording.live, resumed.executed);
    void opened.then(() => backfill(resumed)).catch((error: unknown) => fail(failureOf(error)));
    return true;
  }

  /** Backfills the earlier trace, then seeks to the saved position in it unless the user has moved the playhead. */
  async function backfill({ from, backfill: runBackfill }: ResumedRun): Promise<void> {
    const isComplete = await runBackfill((percent) => {
      if (percent !== state().missing?.percent) update({ missing: { until: from.at, percent } });
      return !isDisposed && state().phase !== 'failed';
    });
    if (!isComplete) return;
    update({ missing: undefined });
    if (setup.place !== undefined && setup.place.at < trace.playhead() && trace.playhead() === from.at && !state().atLive)
      seekTo(setup.place.at);
    publish();
    steps.restore(setup.place);
  }

  /** Reports only the first failure, which causes the later ones, and resolves everything that waits for a worker. */
  function fail({ failure, isMissing }: WorkerFailure): void {
    if (state().phase === 'failed' || isDisposed) return;
    // Discard what was shown before the run had started.
    if (state().phase === 'starting' || isAwaitingBus) {
      recording.live = 0;
      movePlayhead(0);
    }
    update({ phase: 'failed', failure, isPartMissing: isMissing, playing: false });
    bus.abandonAdvances();
    for (const resolve of workerWaiters) resolve();
    settleIdle();
  }

  /** Resolves when `work` settles or the run fails, because a failed worker never responds. */
  function settled(work: Promise<unknown>): Promise<void> {
    return new Promise((resolve) => {
      if (state().phase === 'failed') return resolve();
      workerWaiters.add(resolve);
      const end = () => {
        workerWaiters.delete(resolve);
        resolve();
      };
      work.then(end, end);
    });
  }

  function settleIdle(): void {
    const { phase } = state();
    if (phase !== 'failed' && (bus.isBusy() || steps.isBusy() || phase === 'starting')) return;
    for (const resolve of idleWaiters.splice(0)) resolve();
  }

  function handleBatch(batch: Batch): void {
    const before = trace.append(batch);
    journal.push(...batch.actions);
    traceHash = batch.hash;
    historian.enqueue(batch);
    // With a rule switched off, a violation may come at any moment, and the clock is to stop at it.
    if (scenario.unsafe !== undefined) void historian.sync();
    actions.markExecuted(batch.actions);
    // Calls do not force a publish: they are animated immediately anyway, and programs send hundreds.
    if (batch.actions.some(({ action }) => action.type !== 'call')) trace.publisher.forceTick();
    publish({
      waiting: actions.waiting(),
      ...(batch.thrown.length > 0 ? { thrown: [...state().thrown, ...batch.thrown] } : {}),
    });
    callers.dispatch(batch.notifications, batch.now, batch.actions);
    actions.sendDue(batch.now);
    pauseAtMark(before);
  }

  /** Limits `goal` to the next instant at which a console program's timer fires, or a scheduled fault is due. */
  function clampToNextWake(goal: number): number {
    return Math.min(goal, callers.nextWake(recording.live), actions.nextScheduled());
  }

  /** Fast-forwards through the example put, and one stride further for the followers to apply it. Then sends the user's actions. */
  function finishExample(): void {
    const isAnswered = !isExampleOpen();
    void advance(clampToNextWake(recording.live + SCRIPT_STRIDE)).then(() => isAnswered && state().playing && release());
  }

  /** A challenge stays at its start while its task is being read: until an action, a console timer, a scheduled fault or `play`. */
  function isWaitingToStart(): boolean {
    if (isPlayRequested || actions.hasActed() || state().annotations.challenge?.at !== trace.playhead()) return false;
    return state().atLive && !Number.isFinite(clampToNextWake(Number.POSITIVE_INFINITY));
  }

  /** Advances by this frame's share of virtual time. If the bus is busy, the next call makes up the difference. */
  function passTime(nowMs: number): void {
    const { atLive, playing, phase, isClockHeld } = state();
    hasSkippedFrame = playing && atLive && bus.isBusy();
    if (!playing || isClockHeld || phase !== 'ready' || hasSkippedFrame) return;
    if (trace.continueReplay(nowMs)) return;
    if (atLive && !canAdvance()) {
      pause();
      return;
    }
    if (atLive && actions.isBehindExample()) {
      finishExample();
      return;
    }
    update({ isWaitingToStart: isWaitingToStart() });
    if (state().isWaitingToStart) return;
    const before = trace.playhead();
    const inputs = speedInputs.read();
    // The reading time starts now, so the new line must not wait for the throttle.
    if (isNewLine(clock.choice, inputs.line)) trace.publisher.forceTick();
    const budget = tickClock(clock, nowMs, inputs);
    update(clockStatus(clock));
    if (budget === 0) return;
    const goal = Math.min(trace.nextStop(before), clampToDeadline(clock, before, before + budget, inputs.frame));
    if (atLive) void advance(clampToNextWake(goal), speedInputs.stopBefore(goal));
    else {
      seekTo(goal);
      pauseAtMark(before);
    }
  }

  function play(): void {
    isPlayRequested = true;
    resetFrameTiming(clock);
    setTyping(clock, false);
    release();
    update({ playing: true, playsOnAction: false, isWaitingToStart: false, isClockHeld: false, isScrubbing: false });
  }

  async function releaseAndAdvance(goal: number, stop?: StopAt): Promise<void> {
    release();
    await settled(bus.whenActionsRecorded());
    await advance(clampToNextWake(goal), stop);
  }

  function step(unit: 'decision' | 'row'): void {
    pause();
    const { atLive, phase, waiting } = state();
    const before = trace.playhead();
    const mark = trace.nextStop(before);
    // In the past the next decision is already recorded, and stepping back stops at the same times.
    if (!atLive) {
      seekTo(Math.min(mark, nextStepTime(history.timeline, recording, before, unit)));
      pauseAtMark(before);
    } else if (phase === 'ready' && canAdvance()) {
      // A pending action may lead to a decision immediately.
      const isQuiet = unit === 'decision' && waiting.length === 0;
      const { stop, until } = isQuiet ? stepLimitOf(frameBuilder.frame) : { stop: unit, until: Number.POSITIVE_INFINITY };
      release();
      // An advance excludes its end time, hence `until + 1`.
      void bus
        .whenActionsRecorded()
        .then(() => advance(Math.min(mark, until + 1, recording.live + MAX_STEP, actions.nextScheduled()), stop));
    }
  }

  return {
    scenario,
    exampleCalls: setup.exampleCalls,
    openAt: setup.openAt,
    isReopened: setup.place !== undefined,
    state,
    subscribe: trace.publisher.subscribe,
    playhead: trace.playhead,
    live: () => recording.live,
    recording: () => recording,
    frame: () => frameBuilder.frame,
    latestFrame: () => frameBuilder.latestFrame,
    drawnFrame: trace.drawnFrame,
    publishedFrame: trace.publisher.publishedFrame,
    timedFrame: trace.publisher.timedFrame,
    discreteFrame: trace.publisher.discreteFrame,
    publishTicks: trace.publisher.tickCount,
    timeline: () => history.timeline,
    animate(nowMs, hasInput) {
      if (trace.publisher.isWithholding()) return false;
      trace.publisher.onAnimationFrame(nowMs, hasInput);
      passTime(nowMs);
      if (state().phase === 'ready') historian.syncThrottled(nowMs);
      return trace.hasMoved();
    },
    passTime,
    play,
    pause,
    pauseUntilAction: actions.pauseUntilAction,
    holdClock(isClockHeld) {
      resetFrameTiming(clock);
      if (!isClockHeld && state().playing) release();
      update({ isClockHeld });
    },
    goToStep: steps.enqueue,
    step,
    stepBack,
    ...seekMethods(trace, actions, origins),
    setAnnotations: (annotations) => update({ annotations }),
    setSpeed(speed, isTemporary) {
      setSpeed(clock, speed);
      update({ speed, chosenSpeed: isTemporary ? state().chosenSpeed : speed, ...clockStatus(clock) });
    },
    setTyping(isTyping) {
      const { playing, phase } = state();
      setTyping(clock, isTyping);
      const hasExamples = setup.exampleCalls > 0 && plannedEntries(setup, recording.live, actions.hasActed()).length > 0;
      if (isTyping && playing && phase === 'ready' && hasExamples) actions.cancelExamples();
    },
    ...speedInputs.runMethods,
    act: (action) => perform([action], 'script'),
    actAll: (all, actor = 'script') => perform(all, actor),
    ...actions.runMethods,
    schedule(faults, isNeeded) {
      const isAccepted = actions.schedule(faults, isNeeded);
      actions.sendDue(recording.live);
      return isAccepted;
    },
    target: actions.trackActors(callers.of),
    resume(client, calls, begin, since) {
      const first = journal.find(({ action }) => action.type === 'call' && action.call === calls[0]);
      return callers.resume(client, calls, since ?? first?.at ?? recording.live, begin);
    },
    whenIdle() {
      return new Promise((resolve) => {
        idleWaiters.push(resolve);
        settleIdle();
      });
    },
    async advanceTo(time, stopWhen) {
      pause();
      await settled(opened);
      await trace.publisher.withhold(async () => {
        while (recording.live < time && canAdvance() && stopWhen?.() !== true)
          await releaseAndAdvance(Math.min(time, recording.live + SCRIPT_STRIDE));
        // The frame may show a violation, so the monitor's findings are published with it.
        if (scenario.unsafe !== undefined) await settled(historian.sync());
        trace.publisher.markJump();
      });
    },
    digests: bus.digests,
    query: historian.query,
    isQuerying: historian.isQuerying,
    checkpointAt: historian.checkpointAt,
    journal: () => journal,
    pendingActions: actions.unexecuted,
    planned: () => plannedEntries(setup, recording.live, actions.hasActed()),
    hasActed,
    traceHash: () => traceHash,
    async verifyReplay() {
      await settled(historian.whenBackfilled());
      await historian.sync();
    },
    recreate: () => openPageRun(setup, startWorker),
    dispose() {
      isDisposed = true;
      update({ playing: false });
      historian.dispose();
      bus.dispose();
    },
  };
}

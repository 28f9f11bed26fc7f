/** Runs the lesson player's state machine: turns changes of the page's run into events, and handles one event at a time. */
import type { AppServices } from '../../../core/appContext.tsx';
import { type Dispatch, performEffect } from './performEffect.ts';
import type { LessonStore, Playback, PlayerEvent } from './playerState.ts';
import { transition } from './transition.ts';

/** @param onStopReached called when playback has reached a stop by itself, not by a skip */
export function drivePlayer(app: AppServices, store: LessonStore, onStopReached: () => void): Dispatch {
  const { runs, scheduler } = app;
  /** The first event is being handled. Those that its effects cause wait until all of them have been performed. */
  const queue: PlayerEvent[] = [];
  let wasPlaying = false;

  function playback(): Playback {
    const { run } = runs.getState();
    const { phase, playing } = run.state();
    return { phase, playing, playhead: run.playhead(), live: run.live(), nowMs: performance.now() };
  }

  function dispatch(event: PlayerEvent): void {
    if (queue.push(event) > 1) return;
    try {
      for (const queued of queue) {
        const before = store.getState();
        const now = playback();
        const { state, effects } = transition(before, queued, now);
        store.setState(state, true);
        const hasArrived = before.current?.where === 'between' && state.current?.where === 'step';
        if (hasArrived && wasPlaying && queued.type === 'playbackChanged') onStopReached();
        wasPlaying = now.playing;
        for (const effect of effects) performEffect(app, effect, dispatch);
        if (effects.length > 0) scheduler.wake();
      }
    } finally {
      queue.length = 0;
    }
  }

  function onPlayback(): void {
    const report = () => dispatch({ type: 'playbackChanged' });
    // A run notifies in the middle of a seek, before the playhead has moved.
    if (queue.length > 0) report();
    else if (store.getState().current !== undefined) queueMicrotask(report);
  }

  let unsubscribe = runs.getState().run.subscribe(onPlayback);
  runs.subscribe(({ run, activity, clusterKey, isRestored }, before) => {
    if (activity.type !== 'lesson' && before.activity.type === 'lesson') dispatch({ type: 'close' });
    if (run === before.run) return;
    unsubscribe();
    unsubscribe = runs.getState().run.subscribe(onPlayback);
    if (activity.type !== 'lesson') return;
    // A restored run may belong to another lesson or step, which `resumeLesson` enters.
    if (isRestored) dispatch({ type: 'close' });
    else if (clusterKey === before.clusterKey) dispatch({ type: 'branchShown', isLessonBranch: activity.where !== 'branch' });
    else onPlayback();
  });
  return dispatch;
}

/** Resolves when the run that is starting is on the page, or has been given up. */
export function whenLoaded(store: LessonStore): Promise<void> {
  const { load } = store.getState();
  if (load === undefined) return Promise.resolve();
  return new Promise((resolve) => {
    const unsubscribe = store.subscribe((state) => {
      if (state.load === load) return;
      unsubscribe();
      resolve();
    });
  });
}

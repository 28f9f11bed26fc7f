/**
 * The scripting API, `window.etcdscope`: for the developer console, scripted scenes in a lecture, and the browser tests.
 *
 *     const run = etcdscope.run();
 *     await run.advanceTo(run.live() + 5_000_000); // five virtual seconds, then it pauses
 *     run.frame().members.map((member) => member.role);
 */

import { openPlannedRun, type Run, type RunPlan } from '../../workers/index.ts';
import type { AppServices } from '../core/appContext.tsx';
import { isComponentLoading } from '../core/lazy/lazyComponent.tsx';
import { hasPendingQuery } from '../core/playhead/useHistoryQuery.ts';
import { flushAutosave, hasPendingStorage } from '../persistence/pendingStorage.ts';
import { replaceRun } from '../session/replaceRun.ts';

export interface ScriptingApi {
  /** The current run. Reset replaces it. */
  run(): Run;
  /** Replaces the current run with one built from a scenario and a journal, and plays it. */
  open(plan: RunPlan): Run;
  /** Wakes the frame scheduler, which is idle while the run is paused, so that changes made by a script are drawn. */
  wake(): void;
  /** Number of frames painted since the page was opened. It does not grow while the page is idle. */
  paints(): number;
  /**
   * Resolves when the run has started or failed, autosave has started, lazy components such as the console are on the page,
   * and a frame has been painted. A paused run has also finished its work, its queries are answered and shown, and it is stored. A
   * hidden tab paints no frames, so there it waits until the tab is shown.
   */
  whenIdle(): Promise<void>;
}

declare global {
  interface Window {
    etcdscope?: ScriptingApi;
  }
}

/** @param rendered resolves after the first render */
export function createScriptingApi(app: AppServices, rendered: Promise<void>): ScriptingApi {
  const { runs, scheduler } = app;
  let paints = 0;
  scheduler.register(() => {
    paints++;
  });
  return {
    run: () => runs.getState().run,
    open(plan) {
      const run = openPlannedRun(plan);
      replaceRun(app, { run, disposesPrevious: true });
      return run;
    },
    wake: () => scheduler.wake(),
    paints: () => paints,
    async whenIdle() {
      await rendered;
      for (;;) {
        const { run } = runs.getState();
        const { phase, playing } = run.state();
        // A run that is playing, or has been disposed of, may never become idle.
        const isSettled = await Promise.race([
          run.whenIdle().then(() => true),
          afterNextPaint().then(() => phase === 'ready' && playing),
        ]);
        // An answer is rendered in the next frame, where it may lead to another query.
        const wasBusy = pollPendingWork(run);
        await afterNextPaint();
        if (isSettled && run === runs.getState().run && !wasBusy && !pollPendingWork(run)) return;
      }
    },
  };
}

/** Saves a paused run now, and returns whether the page waits for anything. A playing run queries without end. */
function pollPendingWork(run: Run): boolean {
  const isPaused = !run.state().playing;
  if (isPaused) flushAutosave();
  const awaitsAnswer = isPaused && (run.isQuerying() || hasPendingQuery(run));
  return awaitsAnswer || hasPendingStorage() || isComponentLoading();
}

function afterNextPaint(): Promise<void> {
  return new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
}

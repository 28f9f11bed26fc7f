/**
 * The latest request to open something wins. A request begins at the user's click, before anything is awaited, and aborts the
 * signal of the one before. Code that awaits a chunk, a file or a database passes its signal on, and checks it before it changes
 * the page.
 */
import type { AppServices } from '../core/appContext.tsx';
import { perApp } from '../core/perApp.ts';

const latestOf = perApp(() => ({ controller: new AbortController() }));

export function beginOpenRequest(app: AppServices): AbortSignal {
  const latest = latestOf(app);
  const superseded = latest.controller;
  const controller = new AbortController();
  latest.controller = controller;
  superseded.abort();
  return controller.signal;
}

/** For work that is not a new choice, such as a lesson's next scene: it yields to a later request, and supersedes none. */
export function currentOpenRequest(app: AppServices): AbortSignal {
  return latestOf(app).controller.signal;
}

/** Practice is a dialog and replaces no run, but is chosen like any other activity. */
export function showPractice(app: AppServices): void {
  beginOpenRequest(app);
  app.overlay.getState().open('practice');
}

/** Delays the first render of a page that opens a lesson or the like. */
import type { AppServices } from '../core/appContext.tsx';
import { preloadOverlays } from './overlayTable.tsx';

/**
 * Resolves when a page that opens a link may render: the link's run or dialog is ready, it has failed, or a script or the browser's
 * Back has asked for something else. The first run stands still meanwhile, because nobody sees it.
 */
export async function whenLinkOpened(app: AppServices, opening: Promise<unknown>, signal: AbortSignal): Promise<void> {
  app.scheduler.attach(undefined);
  const superseded = new Promise((resolve) => signal.addEventListener('abort', resolve));
  await Promise.race([opening.catch(reportError), superseded]);
  await preloadOverlays(app.overlay.getState());
  app.scheduler.attach(app.runs.getState().run);
}

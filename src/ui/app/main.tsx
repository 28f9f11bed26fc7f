/**
 * The page's entry point. Opens the run in the URL, or the tab's autosaved run, or a fresh five-member cluster with the seed and
 * quota of the URL. `?notes=` and `?live` mount other pages instead.
 */
import '../core/fonts/preloadFonts.ts';
import { createRoot } from 'react-dom/client';
import { FIRST_RUN, openRestoredRun, openRun, type Run } from '../../workers/index.ts';
import { readAddress } from './urlParams.ts';
import { heldClass } from '../features/classroom/storedClass.ts';
import { behindPicture } from '../core/lazy/afterFirstPaint.ts';
import type { House } from '../core/appContext.tsx';
import { FIRST_LETTERS } from '../core/fonts/preloadFonts.ts';
import { wearLetters } from '../core/fonts/webFonts.ts';
import { runIn } from '../persistence/importExport/runLink.ts';
import { isInLesson } from '../features/lessons/isInLesson.ts';
import { browserSettings, mount } from './mount.tsx';
import { recordReplacedRuns } from '../features/recentRuns/loadManager.ts';
import { createScriptingHandle } from './scriptingApi.ts';
import { givenFirst, keepRuns, openLinks } from './startup.ts';
import { type StartRun, started } from '../core/stores/runs.ts';

/** The service worker is registered this long after startup, when the first view has loaded, ms. */
const SERVICE_WORKER_DELAY_MS = 4_000;

const { seed: givenSeed, quotaBytes, embed, notes, isLive } = readAddress(window.location.search);
/** Pages with `?seed=` or `?embed=` must start the same way each time, so they have no autosave. */
const hasAutosave = givenSeed === undefined && embed === undefined;
const hasLink = runIn(window.location.hash) !== undefined;
const seed = givenSeed ?? FIRST_RUN.seed;
const element = document.getElementById('root');
// If `public/begin.js` has written a message there, the browser cannot run the app.
const canStart = element !== null && element.childElementCount === 0;
if (canStart && notes !== undefined)
  import('../features/classroom/mountPresenterNotes.tsx').then(({ showNotes }) => showNotes(element, notes), reportError);
else if (canStart && isLive) import('../pages/live/mountLivePage.tsx').then(({ showLive }) => showLive(createRoot(element)), reportError);
else if (canStart) {
  const start: StartRun = (members, restored) =>
    restored === undefined
      ? openRun(members, seed, quotaBytes)
      : openRestoredRun(members, seed, restored.snapshot, restored.options, quotaBytes);
  const loading = givenFirst(window.location, hasAutosave);
  const begin = (first: Run): House => {
    // The scripting API is available at once; the first render waits for the fonts.
    const { app, drawn } = mount(element, first, start, browserSettings(embed), wearLetters(FIRST_LETTERS, started(first)));
    window.etcdscope = createScriptingHandle(app);
    if (embed === undefined) recordReplacedRuns(app);
    openLinks(app);
    if (heldClass() !== undefined) app.desk.setState({ isClass: true });
    if (embed === undefined && isInLesson())
      import('../features/lessons/openLesson.ts').then(({ resumeLesson }) => resumeLesson(app, hasLink), app.acts.missPart);
    if (loading === undefined && hasAutosave)
      void Promise.all([started(first), drawn.then(behindPicture)]).then(() => keepRuns(app));
    // Precaching must not compete with the first view. The development server's files change too often to cache.
    if (import.meta.env.PROD)
      setTimeout(() => import('./offline/registerServiceWorker.ts').then(({ keepPage }) => keepPage(app)), SERVICE_WORKER_DELAY_MS);
    return app;
  };
  // A fresh cluster starts synchronously.
  if (loading === undefined) begin(start(FIRST_RUN.members));
  else void loading.then((startPage) => startPage(begin, () => start(FIRST_RUN.members)));
}

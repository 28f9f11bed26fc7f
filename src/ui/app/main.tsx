/**
 * The page's entry point. Opens the run in the URL, or the tab's autosaved run, or a fresh five-member cluster with the seed,
 * quota and preset of the URL. A link to a lesson or the like replaces it before the first render. `?notes=` and `?live` mount
 * other pages instead.
 */

import { createRoot } from 'react-dom/client';
import {
  DEFAULT_RUN,
  defaultScenario,
  keepMembersInline,
  openEmptyRun,
  openFirstRun,
  openRestoredRun,
  PRESET_FIELDS,
  type Run,
} from '../../workers/index.ts';
import type { AppServices } from '../core/appContext.tsx';
import { installFocusRecovery } from '../core/focus/focusRecovery.ts';
import { installFonts } from '../core/fonts/webFonts.ts';
import { enableFormsInFrame } from '../core/hosting/sandboxedFrame.ts';
import { embeddedAssignment, thisCopy } from '../core/hosting/thisCopy.ts';
import { blockInputMethodKeys } from '../core/keyboard/keyEvents.ts';
import { afterFirstPaint, deferLazyChunks } from '../core/lazy/afterFirstPaint.ts';
import { listenForDrags } from '../core/pointer/drag.ts';
import { supportPageTranslation } from '../core/rendering/pageTranslation.ts';
import { type StartRun, whenStarted } from '../core/stores/runs.ts';
import { classRecord } from '../learn/classroom/storedClass.ts';
import { playLessonFiles } from '../learn/lessons/openLesson.ts';
import { isDocumentLink, runParamOf } from '../persistence/importExport/runLink.ts';
import { trackStorage } from '../persistence/pendingStorage.ts';
import { removeUrlParams } from '../persistence/removeUrlParams.ts';
import { selectSeededKeys, WEB_STORAGE } from '../persistence/storage.ts';
import { readTab } from '../persistence/storedTab.ts';
import { createBrowserHistory } from '../session/browserHistory.ts';
import { currentOpenRequest } from '../session/openRequests.ts';
import { recordReplacedRuns } from '../session/recentRuns/loadManager.ts';
import { showsWelcome } from './firstVisit.ts';
import { preparePrinting } from './layouts/printing.ts';
import { browserSettings, mount } from './mount.tsx';
import { linkKindOf, showOpeningNotice } from './openingNotice.ts';
import { resumeRestoredActivities } from './resumeActivity.ts';
import { continuedPart, keepTab, restoreStores, resumeActivities } from './resumeTab.ts';
import { createScriptingApi } from './scriptingApi.ts';
import {
  enableAutosave,
  loadInitialRun,
  openAssignments,
  openLinkedContent,
  openLinksOnHashChange,
  respectReducedMotion,
  returnToAssignment,
} from './startup.ts';
import { readUrlParams, resumesStoredRun } from './urlParams.ts';
import { whenLinkOpened } from './whenLinkOpened.ts';

/** From the moment at which the first view is complete, however long that takes. Leaves the network to a first command; ms. */
const PRECACHE_DELAY_MS = 4_000;

void installFonts();
blockInputMethodKeys();
listenForDrags();
supportPageTranslation(document.body);
enableFormsInFrame();
window.addEventListener('beforeprint', preparePrinting);
const params = readUrlParams(window.location.search);
const { seed: givenSeed, quotaBytes, preset, embed, notes, isLive, contentLink } = params;
const resumes = resumesStoredRun(params);
if (givenSeed !== undefined) selectSeededKeys();
if (WEB_STORAGE.memberPlacement.read() === 'inline') keepMembersInline();
/** Copied, because a link is removed from the URL when it is opened. */
const { pathname, search, hash } = window.location;
const hasLink = runParamOf(hash) !== undefined;
const seed = givenSeed ?? DEFAULT_RUN.seed;
const element = document.getElementById('root');
// If `public/begin.js` has written a message there, the browser cannot run the app.
const canStart = element !== null && element.childElementCount === 0;
if (canStart) installFocusRecovery(element);
if (canStart && notes !== undefined)
  import('../learn/classroom/mountPresenterNotes.tsx').then(
    ({ mountPresenterNotes }) => mountPresenterNotes(element, notes),
    reportError,
  );
else if (canStart && isLive && thisCopy().isSite)
  import('../pages/live/mountLivePage.tsx').then(({ mountLivePage }) => mountLivePage(createRoot(element)), reportError);
else if (canStart) {
  const start: StartRun = (members, restored, kind) =>
    restored === undefined
      ? openEmptyRun({ ...defaultScenario(seed), members, ...kind, quotaBytes: quotaBytes ?? 0 })
      : openRestoredRun(members, seed, restored.snapshot, restored.options, quotaBytes);
  const startFirst = (): Run => openFirstRun(seed, quotaBytes, preset && PRESET_FIELDS[preset]);
  const settings = browserSettings(embed);
  const homework = hasLink || contentLink || embed ? undefined : embeddedAssignment();
  const linkKind = linkKindOf(window.location) ?? (homework === undefined ? undefined : 'assignment');
  if (linkKind !== undefined) showOpeningNotice(linkKind, settings.getState().language);
  const page = { address: pathname + search, params, hasFragmentLink: hasLink || isDocumentLink(hash) };
  const left = embed === undefined ? continuedPart(readTab(), page) : {};
  const loading = loadInitialRun(window.location, resumes);
  const begin = (first: Run, adopt?: (app: AppServices) => void): AppServices => {
    respectReducedMotion(first);
    // An embed has no switch, so it ignores the reader's setting.
    settings.setState({ linkedViewMode: params.viewMode ?? (embed && 'detailed') });
    const { app, render } = mount(element, first, start, settings);
    // A frame shares its history with the page around it.
    const history =
      embed === undefined && window.parent === window
        ? createBrowserHistory(
            app,
            (link, signal) => openLinkedContent(app, link, signal),
            (digest, signal) => returnToAssignment(app, digest, signal),
          )
        : undefined;
    if (embed === undefined) recordReplacedRuns(app, history);
    resumeRestoredActivities(app);
    app.pageState.setState({ isWelcomeOpen: showsWelcome({ search, hash }, app.settings.getState().visits - 1) });
    openLinksOnHashChange(app, embed !== undefined);
    adopt?.(app);
    restoreStores(app, left);
    const pageLoad = currentOpenRequest(app);
    // An assignment comes first, because it has its own copies of its lessons.
    const assignmentsOpened = embed === undefined ? openAssignments(app, pageLoad, homework) : undefined;
    const contentOpened =
      contentLink &&
      assignmentsOpened?.then(() => openLinkedContent(app, contentLink, pageLoad)).catch(app.actions.reportChunkError);
    // A stored or shared run may take long to replay, and its progress bar is a lazy chunk.
    if (loading === undefined) deferLazyChunks(whenStarted(first));
    if (classRecord.read() !== undefined) app.overlay.getState().open('projector');
    const resumed = resumeActivities(app, left, hasLink ? 'link' : 'reload', assignmentsOpened);
    if (embed === undefined) void resumed.then(() => playLessonFiles(app));
    const opening = Promise.all([assignmentsOpened, contentOpened, resumed]);
    if (embed === undefined) void keepTab(app, left, opening);
    const linkOpened = linkKind && whenLinkOpened(app, opening, pageLoad);
    // The scripting API is available at once; the first render waits for the link's content.
    const rendered = render(linkOpened);
    window.etcdscope = createScriptingApi(app, rendered);
    const startAutosave = async () => {
      await Promise.all([whenStarted(first), trackStorage(rendered.then(afterFirstPaint))]);
      await enableAutosave(app, resumes);
      // From now on, a reload continues the run.
      if (preset !== undefined && givenSeed === undefined) removeUrlParams(['preset']);
    };
    const startsAutosave = resumes ? loading === undefined : embed === undefined;
    const autosaveStarted = startsAutosave ? startAutosave() : undefined;
    void opening.finally(() => history?.start(autosaveStarted));
    void window.etcdscope.whenIdle().then(() => setTimeout(() => precache(app), PRECACHE_DELAY_MS));
    return app;
  };
  // A fresh cluster starts synchronously.
  if (loading === undefined) begin(startFirst());
  else void loading.then((startPage) => startPage(begin, startFirst));
}

/** Downloads what only a later visit needs. */
function precache(app: AppServices): void {
  // The development server's files change too often to cache.
  if (import.meta.env.PROD && thisCopy().isSite)
    void import('./offline/registerServiceWorker.ts').then(({ registerServiceWorker }) => registerServiceWorker(app));
}

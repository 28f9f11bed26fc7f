/**
 * Chooses the first run of the page: a link, the run that the tab had before a reload, or a fresh cluster, which needs no lazy
 * chunk.
 */

import type { Run } from '../../workers/index.ts';
import type { AppServices } from '../core/appContext.tsx';
import { whenStarted } from '../core/stores/runs.ts';
import { REDUCED_MOTION } from '../core/theme/mediaQueries.ts';
import { isDocumentLink, runParamOf } from '../persistence/importExport/runLink.ts';
import { trackStorage } from '../persistence/pendingStorage.ts';
import { removeUrlParams } from '../persistence/removeUrlParams.ts';
import { beginOpenRequest } from '../session/openRequests.ts';
import { initialRunSource } from './initialRunSource.ts';
import { CONTENT_PARAMS, type UrlLink } from './urlParams.ts';

/**
 * Mounts the page with its first run.
 * @param begin mounts the page around a run. `adopt` gives a stored run its id and activity, before the tab resumes.
 * @param start starts the fallback, a fresh cluster
 */
type StartPage = (begin: (first: Run, adopt?: (app: AppServices) => void) => AppServices, start: () => Run) => void;

/**
 * @param resumes whether the page continues its tab's stored run
 * @returns undefined: start a fresh cluster at once
 */
export function loadInitialRun(location: Location, resumes: boolean): Promise<StartPage> | undefined {
  const source = initialRunSource(location, resumes);
  if (source === undefined) return undefined;
  const { link, tab } = source;
  const loaded = Promise.all([import('./restoreTab.ts'), import('../session/importRun.ts')]);
  return loaded.then(
    async ([{ restoreTab }, { importRun, startImportedRun, warnIfReplayDiffers, readLink }]) => {
      const read = link === undefined ? undefined : await readLink(link);
      if (link !== undefined) removeLinkFromUrl();
      const restored = resumes ? await restoreTab(tab) : undefined;
      return (begin, start) => {
        const storedRun = restored?.storedRun;
        const first = storedRun ?? (read?.ok === true ? startImportedRun(read.value.run) : undefined);
        const app = begin(first?.run ?? start(), restored?.start);
        if (storedRun === undefined && first !== undefined) {
          app.attachSessions(first);
          app.recent.getState().track(first.run);
        }
        if (storedRun === undefined && read?.ok === true) {
          const { run, ignored } = read.value;
          if (run.title !== '' || ignored.length > 0)
            app.toasts
              .getState()
              .show({ text: (messages) => messages.persistence.opened(run.title, ignored), undo: undefined, tone: 'done' });
          void warnIfReplayDiffers(app, app.runs.getState().run, run.digests);
        }
        // The link replaces the tab's own run, which becomes a recent run. A damaged link is refused.
        if (read !== undefined && (storedRun !== undefined || !read.ok)) importRun(app, '', read);
      };
    },
    () => (begin, start) => begin(start()).actions.reportChunkError(),
  );
}

/** Keeps a run from playing by itself for a user who prefers reduced motion. A challenge waits for the first action anyway. */
export function respectReducedMotion(run: Run): void {
  const { playing, annotations } = run.state();
  if (playing && annotations.challenge === undefined && window.matchMedia(REDUCED_MOTION).matches) run.pauseUntilAction();
}

/**
 * Starts autosave on a page that does not continue its tab's stored run.
 * @param isNewTab offers the run of a closed tab
 */
export function enableAutosave(app: AppServices, isNewTab: boolean): Promise<void> {
  return trackStorage(import('./restoreTab.ts')).then(
    ({ autosaveNewRun }) => autosaveNewRun(app, isNewTab),
    () => app.actions.reportStorageUnavailable(), // offline
  );
}

/** Opens a link that is pasted into the address bar of a loaded page, which does not reload for a hash change. */
export function openLinksOnHashChange(app: AppServices, isEmbedded: boolean): void {
  window.addEventListener('hashchange', () => {
    if (!isEmbedded && isDocumentLink(window.location.hash)) return void openAssignments(app, beginOpenRequest(app));
    const link = runParamOf(window.location.hash);
    if (link === undefined) return;
    removeLinkFromUrl();
    const signal = beginOpenRequest(app);
    import('../session/importRun.ts')
      .then(({ importRunLink }) => importRunLink(app, link, signal))
      .catch(app.actions.reportChunkError);
  });
}

/**
 * Resumes the tab's assignment, and opens the assignment or submission in the URL, or else that of a homework file. Never rejects.
 */
export async function openAssignments(app: AppServices, signal: AbortSignal, homework?: string): Promise<void> {
  const { hash } = window.location;
  const link = isDocumentLink(hash) ? hash : undefined;
  if ((link ?? homework ?? app.tab.getState().assignment) === undefined) return;
  try {
    const { resumeAssignment } = await import('../learn/assignments/openDocument.ts');
    if (link !== undefined) removeLinkFromUrl();
    await resumeAssignment(app, link, signal, homework);
  } catch {
    app.actions.reportChunkError();
  }
}

/** Enters the assignment of a history entry. Never rejects. */
export async function returnToAssignment(app: AppServices, digest: string, signal: AbortSignal): Promise<void> {
  await import('../learn/assignments/openDocument.ts')
    .then(({ enterStoredAssignment }) => enterStoredAssignment(app, digest, signal))
    .catch(app.actions.reportChunkError);
}

/**
 * Opens a URL's lesson, scene, logs or practice, and removes the parameter, so that a reload continues instead of starting over.
 */
export async function openLinkedContent(app: AppServices, link: UrlLink, signal: AbortSignal): Promise<void> {
  const [open] = await Promise.all([loadOpener(link), whenStarted(app.runs.getState().run)]);
  removeUrlParams(CONTENT_PARAMS);
  if (!signal.aborted) await open(app, link.id, signal);
}

async function loadOpener({ kind }: UrlLink): Promise<(app: AppServices, id: string, signal: AbortSignal) => unknown> {
  if (kind === 'logs') return (await import('../features/logEditor/draft.ts')).openLinkedLogs;
  if (kind === 'practice') return (await import('../learn/practice/state/practiceStore.ts')).openLinkedPractice;
  const { openContent } = await import('../learn/openContent.ts');
  return (app, id, signal) => openContent(app, { kind, id }, signal);
}

/**
 * Removes the link and the names of its switches from the URL, so that a reload continues the run instead of reopening the link.
 */
function removeLinkFromUrl(): void {
  const { pathname, search } = window.location;
  const others = search.replace(/([?&])unsafe=[^&]*&?/, '$1').replace(/[?&]$/, '');
  window.history.replaceState(window.history.state, '', `${pathname}${others}`);
}

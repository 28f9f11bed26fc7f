/**
 * The browser's Back and Forward. Each history entry holds the id of a run, and entering or leaving an activity adds one. The URL
 * stays the same, so this also works in a file on disk.
 */
import { deepEqual, isOwnLessonId } from '../../base/index.ts';
import type { Run } from '../../workers/index.ts';
import type { AppServices } from '../core/appContext.tsx';
import { originOf, tutorialRowOf } from '../core/stores/activity.ts';
import type { ContentLink } from '../core/stores/overlay.ts';
import type { Runs } from '../core/stores/runs.ts';
import { beginOpenRequest, currentOpenRequest } from './openRequests.ts';
import { activityToRestore } from './replaceRun.ts';

export interface BrowserHistory {
  /** Gives the new run an entry. @returns whether another entry may lead back to `replaced` */
  onReplaced(replaced: Run): boolean;
  /**
   * Call it once the page has opened what its URL asks for. The browser has made an entry for that, so none is added until then.
   *
   * @param whenStored resolves when the runs of the tab's earlier pages can be reopened
   */
  start(whenStored?: Promise<unknown>): Promise<void>;
}

interface HistoryEntry {
  /** Missing in an entry that the browser has just added. */
  readonly runId?: string;
  /** Opened from its start if the run is not stored. */
  readonly link?: ContentLink | undefined;
  /** Practice is a dialog over the run. */
  readonly isPractice?: boolean;
  /** The digest of the assignment that was open with a guided run. Work on a task is recorded only while it is open. */
  readonly assignment?: string | undefined;
}

/** These show the run that they were opened with. */
const RUN_DIALOGS = ['share', 'imageExport', 'goCode'] as const;

/** Only this file gives an entry a state. */
function currentEntry(): HistoryEntry {
  return window.history.state ?? {};
}

function linkOf({ activity, isInAssignment }: Runs): ContentLink | undefined {
  if (activity.type === 'lesson' && !isInAssignment) return activity.position && { kind: 'lesson', id: activity.position.id };
  return activity.type === 'scene' && activity.task !== undefined ? { kind: 'scene', id: activity.task } : undefined;
}

function assignmentOf({ runs, tab }: AppServices): string | undefined {
  const { activity, isInAssignment } = runs.getState();
  return isInAssignment && originOf(activity) === 'guided' ? tab.getState().assignment : undefined;
}

/** Back may be pressed while the tab's run is still being read. */
const RUN_ID_AT_LOAD = currentEntry().runId;

function isLoadedByTraversal(): boolean {
  return performance.getEntriesByType('navigation').some((entry) => 'type' in entry && entry.type === 'back_forward');
}

export function createBrowserHistory(
  app: AppServices,
  openLink: (link: ContentLink, signal: AbortSignal) => Promise<void>,
  enterAssignment: (digest: string, signal: AbortSignal) => Promise<void>,
): BrowserHistory {
  const { overlay, recent, runs } = app;
  const isPracticeOpen = () => overlay.getState().opened.practice !== undefined;
  const currentId = () => recent.getState().infoOf(runs.getState().run).id;
  let isStarted = false;
  /** The request of the last Back or Forward, or of the page load. */
  let request = currentOpenRequest(app);
  /** The request that is opening an entry's link, whose run needs no new entry. */
  let reopening: AbortSignal | undefined;
  let hasTraversed = isLoadedByTraversal() || currentEntry().runId !== RUN_ID_AT_LOAD;

  function write(method: 'pushState' | 'replaceState'): void {
    const entry: HistoryEntry = {
      runId: currentId(),
      link: linkOf(runs.getState()),
      isPractice: isPracticeOpen(),
      assignment: assignmentOf(app),
    };
    try {
      window.history[method](entry, '');
    } catch {
      // Safari throws if these calls are too frequent. The run opens all the same.
    }
  }

  async function reopen(link: ContentLink, signal: AbortSignal): Promise<void> {
    reopening = signal;
    await openLink(link, signal).catch(app.actions.reportChunkError);
    if (reopening === signal) reopening = undefined;
  }

  async function showEntry(signal: AbortSignal): Promise<void> {
    const { runId: id, link, isPractice, assignment } = currentEntry();
    if (id === undefined) return;
    if (isPractice) overlay.getState().open('practice');
    else overlay.getState().close('practice');
    if (id !== currentId()) for (const dialog of RUN_DIALOGS) overlay.getState().close(dialog);
    if (assignment !== undefined) await enterAssignment(assignment, signal);
    await (await recent.getState().loadManager())?.revisit(id, signal, link && (() => reopen(link, signal)));
    // If its run is no longer stored, the entry stands for the one on the page.
    if (currentEntry().runId === id) write('replaceState');
  }

  function followPractice(): void {
    if (isStarted && isPracticeOpen() !== (currentEntry().isPractice ?? false)) write('pushState');
  }

  // The dialog may close for an exercise's run, which adds the entry itself.
  overlay.subscribe(({ opened }, before) => {
    if (opened.practice === before.opened.practice) return;
    if (isPracticeOpen()) followPractice();
    else queueMicrotask(followPractice);
  });

  window.addEventListener('popstate', () => {
    hasTraversed = true;
    request = beginOpenRequest(app);
    if (isStarted) void showEntry(request);
  });

  return {
    onReplaced(replaced) {
      const id = currentEntry().runId;
      if (!isStarted || reopening?.aborted === false || id === currentId()) return true;
      const keepsEntry = continuesActivity(app, replaced);
      write(keepsEntry || id === undefined ? 'replaceState' : 'pushState');
      return !keepsEntry || id === undefined;
    },
    async start(whenStored) {
      const restoresEntry = hasTraversed && currentEntry().runId !== undefined;
      if (restoresEntry) await whenStored;
      isStarted = true;
      if (restoresEntry && !request.aborted) await showEntry(request);
      else write('replaceState');
    },
  };
}

/**
 * The rows of the tutorial share an entry. So do the runs of one lesson, the attempts at one challenge, and the user's own runs.
 */
function continuesActivity(app: AppServices, replaced: Run): boolean {
  const { run, activity } = app.runs.getState();
  const before = activityToRestore(app, replaced);
  if (tutorialRowOf(before) !== undefined && tutorialRowOf(activity) !== undefined) return true;
  if (before.type === 'lesson' && activity.type === 'lesson') {
    const ids = [before.position?.id, activity.position?.id];
    // An edit may change a lesson's id.
    return ids[0] === ids[1] || ('lessonEditor' in app.overlay.getState().opened && ids.every(isOwnLessonId));
  }
  const { challenge } = run.state().annotations;
  if (challenge !== undefined) return deepEqual(challenge, replaced.state().annotations.challenge);
  return before.type === 'free' && activity.type === 'free';
}

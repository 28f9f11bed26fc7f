/** Persists every edited run when another run replaces it, and reopens it with its branches and consoles. */

import type { Messages } from '../../../i18n/index.ts';
import type { Run } from '../../../workers/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import { thumbnailDataOf } from '../../core/run/thumbnailData.ts';
import { type Activity, FILE_LESSON_ID, originOf } from '../../core/stores/activity.ts';
import type { BranchManager, SerializedTree } from '../../core/stores/branches.ts';
import { type RecentActions, type RecentRun, randomId } from '../../core/stores/recentRuns.ts';
import type { ClosedTab } from '../../persistence/autosaveDb.ts';
import { onTreeWrite, readTree } from '../../persistence/branchDb.ts';
import { hasReplayed, reopenRun } from '../../persistence/reopenRun.ts';
import { isActivity } from '../../persistence/storedActivity.ts';
import { ownTabName, tabsInUse } from '../../persistence/tabName.ts';
import { reportWrite } from '../../persistence/writeStatus.ts';
import { singleBranchTree } from '../branches/branchTree.ts';
import { beginOpenRequest } from '../openRequests.ts';
import {
  activityToRestore,
  announceReturn,
  replaceRun,
  returnToPreviousRun,
  suspendActivity,
  undoReplacement,
} from '../replaceRun.ts';
import { activityOfRecent, deleteRecent, historyOf, listRecent, recentKey, writeRecent } from './records.ts';
import { holdsWork, kindOf, othersOf, overLimit, previousRun, RECENT_LIMIT, runBeforeGuidedRuns } from './retentionPolicy.ts';

export interface RecentManager extends RecentActions {
  /** Persists `replaced` if it holds work, or if a history entry may lead back to it. */
  record(replaced: Run, activity: Activity, next: Activity, wasPlaying: boolean, isInHistory: boolean): void;
  /** The same for the last run of a closed tab, or of this tab's previous page. */
  recordClosed(closed: ClosedTab, isInHistory?: boolean): Promise<void>;
  /** Applies the limit, and tells the user if that deletes a run. */
  refresh(): void;
  /** The edited runs of all tabs, newest first, except the one on the page. */
  list(): Promise<readonly RecentRun[]>;
}

/** The notes of a file's lesson exist only in its run. */
function isLessonRun({ activity }: RecentRun): boolean {
  return (
    isActivity(activity) && activity.type === 'lesson' && activity.position !== undefined && activity.position.id !== FILE_LESSON_ID
  );
}

/** A lesson's run that opens without its lesson is the user's, who did not write its stops. */
function withoutNotes({ tree, left }: SerializedTree): SerializedTree {
  return { tree, left: new Map([...left].map(([id, run]) => [id, { ...run, about: { ...run.about, marks: [] } }])) };
}

export function createRecentManager(app: AppServices, branchManager: BranchManager): RecentManager {
  const { actions, recent, runs, toasts } = app;
  const { infoOf } = recent.getState();
  const current = () => ({ ...infoOf(runs.getState().run), origin: originOf(runs.getState().activity) });
  /** Stands in until autosave has taken a tab name. */
  let tab = randomId();
  void ownTabName.then((name) => {
    tab = name;
  });
  /** Strictly increasing, so that the order survives a clock that stands still or goes back. */
  let newestAt = 0;

  const ofTab = (all: readonly RecentRun[]) => all.filter(({ key }) => recent.getState().keys.includes(key));

  /** Applies the limit and updates "Back to my cluster". */
  async function refresh(): Promise<void> {
    const all = await listRecent();
    newestAt = Math.max(newestAt, ...all.map(({ leftAt }) => leftAt));
    const dropped = overLimit(all, current());
    for (const { key } of dropped) deleteRecent(key);
    // Each row of the tutorial leaves a guided run behind. The list of recent runs states their limit.
    if (dropped.some(({ kind }) => kind === 'own' || kind === 'scene')) reportDropped();
    recent.setState(({ keys }) => ({ keys: keys.filter((key) => !dropped.some((each) => each.key === key)) }));
    recent.setState({ previous: previousRun(ofTab(all), current()) });
  }

  let refreshing = refresh();
  const scheduleRefresh = () => {
    refreshing = refreshing.then(refresh);
  };

  let extendedToastId = 0;
  /** Extends the toast that announced the replacement, which keeps its Undo. */
  function reportDropped(): void {
    const shown = toasts.getState().current;
    if (shown?.id === extendedToastId) return;
    const message = (messages: Messages) => messages.savedRuns.dropped(shown?.text(messages) ?? '', RECENT_LIMIT);
    toasts.getState().show({ undo: undefined, tone: 'done', ...shown, text: message });
    extendedToastId = toasts.getState().current?.id ?? 0;
  }

  /** False for a run that an activity opened, even after the activity has been closed. */
  let isOpenedByUser = true;

  function record(replaced: Run, activity: Activity, next: Activity, wasPlaying: boolean, isInHistory: boolean): void {
    const info = infoOf(replaced);
    const key = recentKey(tab, info.id);
    const isInterrupted = isOpenedByUser && originOf(next) !== 'own';
    isOpenedByUser = originOf(next) === 'own';
    const kind = kindOf({ ...info, origin: originOf(activity) }, isInterrupted) ?? (isInHistory ? 'visited' : undefined);
    const serialized = kind && branchManager.snapshot(replaced, wasPlaying);
    if (kind === undefined) recent.setState(({ keys }) => ({ keys: keys.filter((other) => other !== key) }));
    else if (serialized !== undefined) {
      newestAt = Math.max(newestAt + 1, Date.now());
      const thumbnail = hasReplayed(replaced) ? thumbnailDataOf(replaced) : undefined;
      writeRecent(
        { key, id: info.id, kind, leftAt: newestAt, sketch: thumbnail, activity: activityToRestore(app, replaced) },
        serialized,
      );
      recent.setState(({ keys }) => ({ keys: [...keys.filter((other) => other !== key), key] }));
    }
    scheduleRefresh();
  }

  async function recordClosed({ tab: closed, savedAt, run }: ClosedTab, isInHistory = false): Promise<void> {
    const { tree, left }: SerializedTree = (await readTree(closed)) ?? { tree: singleBranchTree(), left: new Map() };
    const { info, activity } = historyOf(closed, run, false);
    const { id } = info;
    const kind =
      kindOf({ id, isEdited: info.isEdited || left.size > 0, origin: originOf(activity) }) ?? (isInHistory ? 'visited' : undefined);
    if (kind === undefined) return;
    const key = recentKey(closed, id);
    const all = new Map(left).set(tree.present, { ...run, checkpoint: undefined });
    writeRecent({ key, id, kind, leftAt: savedAt, sketch: undefined, activity }, { tree, left: all });
  }

  /**
   * @param isRevisit the run keeps its id and its activity, whatever its kind
   * @returns whether the run is now on the page
   */
  async function restore(
    choose: (all: readonly RecentRun[]) => RecentRun | undefined,
    signal: AbortSignal,
    isRevisit = false,
  ): Promise<boolean> {
    const summary = choose(await listRecent());
    const tree = summary && (await readTree(summary.key));
    const serialized = tree && !isRevisit && isLessonRun(summary) ? withoutNotes(tree) : tree;
    const stored = serialized?.left.get(serialized.tree.present);
    const isOwn = summary?.key === recentKey(tab, summary?.id ?? '');
    const openTabs = summary === undefined || isOwn ? [] : [...(await tabsInUse())];
    if (signal.aborted || summary === undefined || serialized === undefined || stored === undefined) return false;
    const { id, key } = summary;
    suspendActivity(app);
    const info = { id: isOwn || isRevisit ? id : randomId(), isEdited: holdsWork(summary) };
    const activity = isRevisit && isActivity(summary.activity) ? summary.activity : activityOfRecent(summary);
    if (!isOwn) {
      recent.setState(({ keys }) => ({ keys: keys.filter((other) => other !== key) }));
      // The record of a closed tab moves to this one. An open tab keeps its record, and the run continues here as a copy.
      if (!openTabs.some((name) => key === recentKey(name, id))) {
        writeRecent({ ...summary, key: recentKey(tab, info.id), id: info.id }, serialized);
        deleteRecent(key);
      }
    }
    if (isOwn && isInMemory(id) && serialized === tree) {
      returnToPreviousRun(app, { activity, info });
    } else {
      const opened = reopenRun(stored);
      branchManager.attach(opened.run, serialized);
      replaceRun(app, { ...opened, activity, info, isRestored: true });
    }
    return true;
  }

  /** Such a run is reopened immediately, with its undo history. */
  function isInMemory(id: string): boolean {
    const { previousRun } = runs.getState();
    return previousRun !== undefined && infoOf(previousRun).id === id && previousRun.state().phase !== 'failed';
  }

  function reportUnreadable(): void {
    toasts.getState().show({ text: (messages) => messages.savedRuns.unreadable, undo: undefined, tone: 'refused' });
    scheduleRefresh();
  }

  async function revisit(id: string, signal: AbortSignal, onMissing: () => unknown = reportUnreadable): Promise<void> {
    if (signal.aborted || id === current().id) return;
    if (isInMemory(id)) return returnToPreviousRun(app);
    // A duplicated tab has records with the same ids.
    const newest = (all: readonly RecentRun[]) => othersOf(all, current()).find((each) => each.id === id);
    const isRestored = await restore((all) => newest(ofTab(all)) ?? newest(all), signal, true);
    if (!isRestored && !signal.aborted) await onMissing();
  }

  onTreeWrite((failureCount) => reportWrite(app, 'branches', failureCount));

  return {
    record,
    recordClosed,
    revisit,
    refresh: scheduleRefresh,
    list: async () => othersOf(await listRecent(), current()).filter(holdsWork),
    async open(key, signal) {
      if (await restore((all) => all.find((each) => each.key === key), signal))
        actions.announceReplacement(
          (messages) => messages.persistence.runRestored,
          () => undoReplacement(app),
        );
      else if (!signal.aborted) reportUnreadable();
    },
    async returnToReplaced(id, onMissing) {
      if (current().origin === 'guided') return undoReplacement(app);
      await revisit(id, beginOpenRequest(app), onMissing);
      if (current().id === id) announceReturn(app);
    },
    returnFromGuidedRuns: async (signal) => void (await restore((all) => runBeforeGuidedRuns(ofTab(all), current()), signal)),
  };
}

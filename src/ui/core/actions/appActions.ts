/**
 * The user's actions on the cluster: inject faults, replace the cluster, edit annotations. Each shows a toast and records its
 * inverse for undo. In the past, or in a read-only run, an action starts a branch and is applied there.
 */

import type { Mark, Run } from '../../../workers/index.ts';
import type { Scheduler } from '../rendering/frameScheduler.ts';
import { annotationsAt } from '../run/annotationNavigation.ts';
import type { PageStateStore } from '../stores/pageState.ts';
import type { RecentStore } from '../stores/recentRuns.ts';
import type { RunStore, SnapshotSource } from '../stores/runs.ts';
import type { SettingsStore } from '../stores/settings.ts';
import type { ToastStore } from '../stores/toasts.ts';
import { type ClusterRequests, createClusterRequests, type LocalizedText } from './clusterRequests.ts';
import { createDispatcher, type Dispatcher } from './dispatcher.ts';
import { createFaultActions, type FaultActions } from './faultActions.ts';
import { createUndoStack, type UndoStack } from './undoStack.ts';

interface ClusterActions {
  /** Replaces the cluster with a fresh one. */
  restart(members: number): void;
  /** Replaces the cluster with one restored from a snapshot. */
  restore(members: number, restored: SnapshotSource, name: string): void;
  /** Replaces the current run with a saved or shared one. @param title '' if it has none @param ignored its unknown fields */
  open(run: Run, title: string, ignored: readonly string[]): void;
  /** Shows the title and the ignored fields, if any, of the run that the page started with. */
  announceOpened(title: string, ignored: readonly string[]): void;
  /** Discards a run that is still replaying to its opening time. @param again recreates it, for Undo */
  cancelOpening(again: () => Run): void;
  /** Swaps the current and the previous run. */
  goBack(): void;
  /** Shows a toast with Undo after the run was replaced. @param back a custom undo, which returns false if it is not possible */
  announceReplacement(text: LocalizedText, back?: () => boolean): void;
}

interface AnnotationActions {
  /** Pauses and opens the editor for the annotation at the playhead, or for a new one. */
  editAnnotation(): void;
  /** Replaces the run's annotations. */
  setAnnotations(text: LocalizedText, marks: readonly Mark[]): void;
}

export interface AppActions extends ClusterRequests, FaultActions, ClusterActions, AnnotationActions {
  /** Shows why an action is not possible now. */
  refuse(reason: string): void;
  /** Shows that a lazy chunk failed to load. */
  reportChunkError(): void;
  /** Shows that this browser cannot persist runs. */
  reportStorageUnavailable(): void;
  /** Undoes the newest action that has not been undone, and says which effects remain. */
  undo(): void;
}

interface AppActionsOptions {
  readonly runs: RunStore;
  readonly recent: RecentStore;
  readonly toasts: ToastStore;
  readonly pageState: PageStateStore;
  readonly settings: SettingsStore;
  readonly scheduler: Scheduler;
  /** Starts a branch at the playhead and calls `act` in it. */
  readonly runInNewBranch: (act: () => void) => void;
}

/** The actions always apply to the current run. */
export function createAppActions({
  runs,
  recent,
  toasts,
  pageState,
  settings,
  scheduler,
  runInNewBranch,
}: AppActionsOptions): AppActions {
  const undoStack = createUndoStack(runs);
  const dispatcher = createDispatcher({ runs, toasts, settings, scheduler, undoStack });
  const isWritable = () => {
    const { run } = runs.getState();
    return run.state().atLive && !pageState.getState().guide?.isReadOnly(run);
  };
  const branching = {
    ...createClusterRequests({ ...dispatcher, pageState, scheduler }),
    ...createFaultActions(dispatcher),
  };
  return {
    ...wrapActions(branching, (act) => (isWritable() ? act() : runInNewBranch(act))),
    ...clusterActions(dispatcher, runs, recent, undoStack),
    ...annotationActions(dispatcher, pageState, undoStack),
    refuse: (reason) => dispatcher.showError(() => reason),
    reportChunkError: () =>
      toasts.getState().show({
        text: (messages) => messages.panels.missing,
        undo: () => window.location.reload(),
        button: (messages) => messages.chrome.reload,
        tone: 'refused',
      }),
    reportStorageUnavailable: () => dispatcher.showError((messages) => messages.persistence.unkept),
    undo() {
      if (!undoStack.undo()) dispatcher.showError((messages) => messages.chrome.nothingToUndo);
    },
  };
}

type BranchingActions = ClusterRequests & FaultActions;

/** Wraps every action, so that `perform` decides when it runs. */
function wrapActions(branching: BranchingActions, perform: (act: () => void) => void): BranchingActions {
  const wrapped = Object.entries(branching).map(([name, action]: [string, (...given: unknown[]) => void]) => [
    name,
    (...given: unknown[]) => perform(() => action(...given)),
  ]);
  return Object.fromEntries(wrapped) as BranchingActions; // each wrapper has the signature of its action
}

function clusterActions({ showToast }: Dispatcher, runs: RunStore, recent: RecentStore, undoStack: UndoStack): ClusterActions {
  /** Swaps the current and the previous run. Its toast's Undo swaps them again. */
  function swap(): boolean {
    runs.getState().goBack();
    showToast((messages) => messages.chrome.wentBack, swap);
    return true;
  }

  /** In a lesson or the tutorial, Undo skips the earlier steps and returns to the run that the first step replaced. */
  function undoReplacement(): boolean {
    const { infoOf, loadManager } = recent.getState();
    if (!infoOf(runs.getState().run).isGuided) return swap();
    void loadManager().then((loaded) => loaded?.returnFromGuide());
    return true;
  }

  function announceReplacement(text: LocalizedText, undo: () => boolean = undoReplacement): void {
    const { before } = runs.getState();
    showToast(text, before && undoStack.add({ run: before, isReplacement: true, actions: [], undo }));
  }

  return {
    restart(members) {
      runs.getState().restart(members);
      announceReplacement((messages) => messages.chrome.fresh(members));
    },
    restore(members, restored, file) {
      runs.getState().restart(members, restored);
      announceReplacement((messages) => messages.chrome.restored(file));
    },
    open(run, title, ignored) {
      runs.getState().open(run);
      announceReplacement((messages) => messages.persistence.opened(title, ignored));
    },
    announceOpened(title, ignored) {
      if (title !== '' || ignored.length > 0) showToast((messages) => messages.persistence.opened(title, ignored), undefined);
    },
    cancelOpening(again) {
      runs.getState().discard();
      showToast(
        (messages) => messages.persistence.gaveUp,
        () => runs.getState().open(again()),
      );
    },
    goBack: () => void swap(),
    announceReplacement,
  };
}

function annotationActions({ run, showToast }: Dispatcher, pageState: PageStateStore, undoStack: UndoStack): AnnotationActions {
  return {
    editAnnotation() {
      if (pageState.getState().isInAssignment) return;
      run().pause();
      pageState.getState().setTab('stage');
      pageState.getState().setEditedAnnotation(annotationsAt(run().state().about.marks, run().playhead()).at(-1) ?? 'new');
    },
    setAnnotations(text, marks) {
      const at = run();
      const { about } = at.state();
      const undo = () => {
        at.setAnnotations({ ...at.state().about, marks: about.marks });
        showToast((messages) => messages.chrome.undone(text(messages)), undefined);
        return true;
      };
      at.setAnnotations({ ...about, marks });
      showToast(text, undoStack.add({ run: at, isReplacement: false, actions: [], undo }));
    },
  };
}

/**
 * The user's actions on the cluster: inject faults, send requests, edit annotations. Each shows a toast and records its
 * inverse for undo. In the past, or in a read-only run, an action starts a branch and is applied there.
 */

import type { Frame } from '../../../view/index.ts';
import type { Action, Fault } from '../../../workers/index.ts';
import type { ArrangementStore } from '../arrangement/arrangementStore.ts';
import type { Scheduler } from '../rendering/frameScheduler.ts';
import { shownAnnotations } from '../run/annotationNavigation.ts';
import { isReadOnly } from '../stores/activity.ts';
import type { AwaitingInput, BranchStore } from '../stores/branches.ts';
import type { PageStateStore } from '../stores/pageState.ts';
import type { RecentStore } from '../stores/recentRuns.ts';
import { canAnnotate, type RunStore } from '../stores/runs.ts';
import type { SettingsStore } from '../stores/settings.ts';
import type { StageToolStore } from '../stores/stageTool.ts';
import type { ToastStore } from '../stores/toasts.ts';
import { keepBranch } from '../stores/userState.ts';
import { type ClusterRequests, createClusterRequests } from './clusterRequests.ts';
import { createDispatcher, type Dispatcher } from './dispatcher.ts';
import { createFaultActions, type FaultActions, inverseOf } from './faultActions.ts';
import { type BranchingActions, matchersOf } from './stepAction.ts';
import { createUndo, type Undo } from './undo.ts';
import { updatePage } from './updatePage.ts';

interface AnnotationActions {
  /** Pauses and opens the editor for the annotation at the playhead, or for a new one after the actions that wait for Play. */
  editAnnotation(): void;
}

export interface AppActions extends ClusterRequests, FaultActions, AnnotationActions, Undo {
  /** Lets Undo repair the faults that `fault LINE` has applied to the frame `before`. */
  recordTypedFaults(line: string, faults: readonly Fault[], before: Frame): void;
  /** Shows why an action is not possible now. */
  refuse(reason: string): void;
  /** Shows that a lazy chunk failed to load. */
  reportChunkError(): void;
  /** Shows that this browser cannot persist runs. */
  reportStorageUnavailable(): void;
}

interface AppActionsOptions {
  readonly runs: RunStore;
  readonly branches: BranchStore;
  readonly recent: RecentStore;
  readonly toasts: ToastStore;
  readonly pageState: PageStateStore;
  readonly arrangement: ArrangementStore;
  readonly settings: SettingsStore;
  readonly scheduler: Scheduler;
  readonly stageTool: StageToolStore;
  /** Starts a branch at the playhead and calls `act` in it. */
  readonly runInNewBranch: (act: () => void, input?: AwaitingInput) => void;
}

/** The actions always apply to the current run. */
export function createAppActions(options: AppActionsOptions): AppActions {
  const { runs, toasts, pageState, arrangement, settings, scheduler, stageTool, runInNewBranch } = options;
  const submit = (lines: string): void => {
    const { prompt } = pageState.getState();
    if (prompt === undefined) dispatcher.showError((messages) => messages.chrome.needsConsole(lines));
    else prompt.submit(lines);
  };
  const dispatcher = createDispatcher({ runs, toasts, settings, scheduler, submit });
  const isWritable = () => {
    const { run, activity } = runs.getState();
    return run.state().atLive && !isReadOnly(activity);
  };
  const branching = {
    ...createClusterRequests({ ...dispatcher, pageState, scheduler }),
    ...createFaultActions(dispatcher, stageTool),
  };
  return {
    ...wrapActions(branching, (name, args, act, isSameAs) => {
      options.branches.getState().runAwaiting?.();
      if (name !== 'moveToOtherSide') stageTool.getState().leaveSides();
      const { stepAction, navigateLesson } = pageState.getState();
      const { drawn } = arrangement.getState();
      if (isWritable()) {
        keepBranch(dispatcher.run());
        act();
      }
      // A student who has taken over keeps the controls, whatever the lesson would have done next.
      else if (stepAction !== undefined && !drawn.quickActions && isSameAs(stepAction)) navigateLesson('next');
      // A callback cannot be stored.
      else runInNewBranch(act, args.some((arg) => typeof arg === 'function') ? undefined : { type: 'action', name, args });
    }),
    ...annotationActions(dispatcher, options),
    ...createUndo(dispatcher, options),
    recordTypedFaults(line, faults, before) {
      dispatcher.record(['line', `fault ${line}`], faults, inverseOf(faults, before), 'meanwhile');
    },
    refuse: (reason) => dispatcher.showError(() => reason),
    reportChunkError: () =>
      toasts.getState().show({
        text: (messages) => messages.panels.missing,
        undo: () => void updatePage(),
        button: (messages) => messages.chrome.reload,
        tone: 'refused',
      }),
    reportStorageUnavailable: () => dispatcher.showError((messages) => messages.persistence.storageUnavailable),
  };
}

/** Wraps every action, so that `perform` decides when it runs. */
function wrapActions(
  branching: BranchingActions,
  perform: (name: string, args: readonly unknown[], act: () => void, isSameAs: (other: Action) => boolean) => void,
): BranchingActions {
  const wrapped = Object.entries(branching).map(([name, action]: [string, (...args: unknown[]) => void]) => [
    name,
    (...args: unknown[]) =>
      perform(
        name,
        args,
        () => action(...args),
        (other) => Reflect.get(matchersOf(other), name)?.(...args) === true,
      ),
  ]);
  return Object.fromEntries(wrapped) as BranchingActions; // each wrapper has the signature of its action
}

function annotationActions({ run }: Dispatcher, { runs, pageState, arrangement, scheduler }: AppActionsOptions): AnnotationActions {
  return {
    editAnnotation() {
      if (!canAnnotate(runs.getState())) return;
      run().pause();
      arrangement.dispatch({ type: 'showRegion', region: 'stage' });
      const atPlayhead = () => shownAnnotations(run()).at(-1) ?? 'new';
      // The page already draws these actions, so they have to precede the annotation.
      const hasHeldActions = run().state().atLive && run().pendingActions().length > 0;
      if (hasHeldActions)
        void run()
          .advanceTo(run().live() + 1)
          .then(scheduler.wake);
      const opened = hasHeldActions ? 'new' : atPlayhead();
      const { setEditedAnnotation } = pageState.getState();
      setEditedAnnotation(opened);
      // A step that is under way leaves that annotation behind.
      void run()
        .whenIdle()
        .then(() => opened !== 'new' && pageState.getState().editedAnnotation === opened && setEditedAnnotation(atPlayhead()));
    },
  };
}

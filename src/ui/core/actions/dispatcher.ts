/** Dispatches actions to the current run, shows a toast for each, and records its inverse on the undo stack. */

import { isDrawnAtOnce } from '../../../view/index.ts';
import type { Action, Run } from '../../../workers/index.ts';
import { type ActionLabel, textOfLabel } from '../format/actionLabels.ts';
import type { Scheduler } from '../rendering/frameScheduler.ts';
import { isManual } from '../run/drill.ts';
import type { RunStore } from '../stores/runs.ts';
import type { FirstRunHintId, SettingsStore } from '../stores/settings.ts';
import type { LocalizedText, ToastStore } from '../stores/toasts.ts';
import type { FaultStep, UndoCaveat } from '../stores/userState.ts';
import { addStep, updateSteps } from './undoStack.ts';

export interface Dispatcher {
  /** The current run. */
  readonly run: () => Run;
  /** Applies `actions` and shows `label` with Undo. Does nothing more if the run rejects one. */
  dispatch(
    label: ActionLabel,
    actions: readonly Action[],
    inverse: readonly Action[],
    caveat: UndoCaveat,
    hintId?: FirstRunHintId,
  ): void;
  /** Records actions that have been applied together, for Undo. @returns a function that undoes them */
  record(label: ActionLabel, actions: readonly Action[], inverse: readonly Action[], caveat: UndoCaveat): () => void;
  /** Withdraws the fault if it waits for Play, and otherwise applies its inverse. */
  undoFault(step: FaultStep): void;
  /** Says that something cannot be undone, and why. */
  refuseUndo(label: ActionLabel, caveat: UndoCaveat): void;
  /** Records a request that cannot be undone because it is in the Raft log. */
  recordIrreversible(label: ActionLabel): void;
  /** Withdraws actions that are pending while the run is paused. @returns whether any were withdrawn */
  cancelPending(waiting: readonly Action[]): boolean;
  /**
   * Shows a toast. For pending actions that are not drawn it says so, and is updated once they have run.
   * @param before the actions pending earlier
   */
  announce(before: readonly Action[], text: LocalizedText, undo: (() => void) | undefined): void;
  showToast(text: LocalizedText, undo: (() => void) | undefined): void;
  showError(text: LocalizedText): void;
}

interface DispatcherDependencies {
  readonly runs: RunStore;
  readonly toasts: ToastStore;
  readonly settings: SettingsStore;
  readonly scheduler: Scheduler;
  /** Runs lines at an idle prompt. */
  readonly submit: (lines: string) => void;
}

export function createDispatcher({ runs, toasts, settings, scheduler, submit }: DispatcherDependencies): Dispatcher {
  const run = (): Run => runs.getState().run;
  const show = (text: LocalizedText, undo: (() => void) | undefined, isFault = false) =>
    toasts.getState().show({ text, undo, isFault, isOnUndoStack: true, tone: 'done' });
  const showRefusal = (text: LocalizedText) => toasts.getState().show({ text, undo: undefined, tone: 'refused' });

  function act(
    label: ActionLabel,
    actions: readonly Action[],
    inverse: readonly Action[],
    caveat: UndoCaveat,
    hintId?: FirstRunHintId,
  ): void {
    const before = run().state().waiting;
    if (!perform(actions)) return;
    if (hintId !== undefined) settings.getState().completeHint(hintId);
    const takeBack = record(label, actions, inverse, caveat);
    announce(before, textOfLabel(label), inverse.length === 0 ? undefined : takeBack, true);
  }

  const inputOf = ([first]: readonly Action[]) => first && run().inputOf(first);

  function record(label: ActionLabel, actions: readonly Action[], inverse: readonly Action[], caveat: UndoCaveat): () => void {
    const recordedIn = run();
    // No input has the id 0, so Undo skips a step without actions.
    const step: FaultStep = { type: 'fault', label, input: inputOf(actions) ?? 0, inverse, caveat };
    addStep(recordedIn, step);
    return () => run() === recordedIn && undoFault(step);
  }

  function undoFault(step: FaultStep): void {
    const { label, input, inverse, caveat } = step;
    const undoneText: LocalizedText = (messages) => messages.chrome.undone(textOfLabel(label)(messages));
    // Undo applies at the live edge, wherever the playhead is.
    if (!run().state().atLive) run().backToLive();
    const { waiting } = run().state();
    let undoneBy: number | undefined;
    if (cancelPending(waiting.filter((action) => run().inputOf(action) === input))) show(undoneText, undefined);
    else if (inverse.length === 0) refuseUndo(label, caveat);
    else if (perform(inverse)) {
      undoneBy = inputOf(inverse);
      const withCaveat: LocalizedText = (messages) => `${undoneText(messages)} ${messages.chrome.undoCaveats[caveat]}`;
      announce(waiting, withCaveat, undefined, false, (messages) => messages.chrome.undoOnPlay);
    }
    // A branch that starts between the fault and its inverse can undo the fault again.
    const remaining = undoneBy === undefined ? [] : [{ ...step, undoneBy }];
    updateSteps(run(), (steps) => steps.flatMap((each) => (each.type === 'fault' && each.input === input ? remaining : [each])));
  }

  function cancelPending(waiting: readonly Action[]): boolean {
    return waiting.length > 0 && run().takeBack(waiting);
  }

  function refuseUndo(label: ActionLabel, caveat: UndoCaveat): void {
    showRefusal((messages) => `${messages.chrome.cannotUndo(textOfLabel(label)(messages))} ${messages.chrome.undoCaveats[caveat]}`);
  }

  function announce(
    before: readonly Action[],
    text: LocalizedText,
    undo: (() => void) | undefined,
    isFault = false,
    pendingText: LocalizedText = (messages) => messages.chrome.onPlay(text(messages)),
  ): void {
    const currentRun = run();
    const waiting = currentRun.state().waiting.filter((action) => !before.includes(action) && !isDrawnAtOnce(action));
    if (waiting.length === 0) {
      show(text, undo, isFault);
      return;
    }
    show(pendingText, undo, isFault);
    const shown = toasts.getState().current;
    const stop = currentRun.subscribe(() => {
      if (waiting.some((action) => currentRun.state().waiting.includes(action))) return;
      stop();
      if (toasts.getState().current === shown) show(text, undo, isFault);
    });
  }

  function perform(actions: readonly Action[]): boolean {
    const lines = isManual(run()) ? actions.flatMap((action) => startLineOf(action) ?? []) : [];
    if (lines.length > 0) {
      // The prompt checks the data directory, and reports the outcome.
      const others = actions.filter((action) => startLineOf(action) === undefined);
      if (run().actAll(others, 'user')) submit(lines.join('\n'));
      scheduler.wake();
      return false;
    }
    const done = run().actAll(actions, 'user');
    scheduler.wake();
    return done;
  }

  return {
    run,
    dispatch: act,
    record,
    undoFault,
    refuseUndo,
    recordIrreversible: (label) => addStep(run(), { type: 'request', label }),
    cancelPending,
    announce,
    showToast: show,
    showError: showRefusal,
  };
}

function startLineOf(action: Action): string | undefined {
  if (action.type === 'restart') return `fault start ${action.member}`;
  if (action.type === 'startExisting') return `fault start ${action.member} --initial-cluster-state existing`;
  return action.type === 'forceNewCluster' ? `fault start ${action.member} --force-new-cluster` : undefined;
}

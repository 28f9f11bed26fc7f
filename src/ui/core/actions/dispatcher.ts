/** Dispatches actions to the current run, shows a toast for each, and records its inverse on the undo stack. */

import type { Messages } from '../../../i18n/index.ts';
import { isDrawnAtOnce } from '../../../view/index.ts';
import type { Action, Run } from '../../../workers/index.ts';
import type { Scheduler } from '../rendering/frameScheduler.ts';
import { isManual } from '../run/drill.ts';
import type { RunStore } from '../stores/runs.ts';
import type { FirstRunHintId, SettingsStore } from '../stores/settings.ts';
import type { LocalizedText, ToastStore } from '../stores/toasts.ts';
import type { UndoStack } from './undoStack.ts';

/** Names the effect that an inverse action cannot reverse. */
export type UndoCaveat = keyof Messages['chrome']['undoCaveats'];

export interface Dispatcher {
  /** The current run. */
  readonly run: () => Run;
  /** Applies `actions` and shows `text` with Undo. Does nothing more if the run rejects one. */
  dispatch(
    text: LocalizedText,
    actions: readonly Action[],
    inverse: readonly Action[],
    caveat: UndoCaveat,
    hintId?: FirstRunHintId,
  ): void;
  /** Records actions that have been applied, for Undo. @returns a function that undoes them */
  record(text: LocalizedText, actions: readonly Action[], inverse: readonly Action[], caveat: UndoCaveat): () => void;
  /** Records a request that cannot be undone because it is in the Raft log. */
  recordIrreversible(text: LocalizedText): void;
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
  readonly undoStack: UndoStack;
  /** Runs lines at an idle prompt. */
  readonly submit: (lines: string) => void;
}

export function createDispatcher({ runs, toasts, settings, scheduler, undoStack, submit }: DispatcherDependencies): Dispatcher {
  const run = (): Run => runs.getState().run;
  const show = (text: LocalizedText, undo: (() => void) | undefined, isFault = false) =>
    toasts.getState().show({ text, undo, isFault, isOnUndoStack: true, tone: 'done' });
  const showRefusal = (text: LocalizedText) => toasts.getState().show({ text, undo: undefined, tone: 'refused' });

  function act(
    text: LocalizedText,
    actions: readonly Action[],
    inverse: readonly Action[],
    caveat: UndoCaveat,
    hintId?: FirstRunHintId,
  ): void {
    const before = run().state().waiting;
    if (!perform(actions)) return;
    if (hintId !== undefined) settings.getState().completeHint(hintId);
    const takeBack = record(text, actions, inverse, caveat);
    announce(before, text, inverse.length === 0 ? undefined : takeBack, true);
  }

  function record(text: LocalizedText, actions: readonly Action[], inverse: readonly Action[], caveat: UndoCaveat): () => void {
    const currentRun = run();
    const undoneText: LocalizedText = (messages) => messages.chrome.undone(text(messages));
    const undo = () => {
      // Undo applies at the live edge, wherever the playhead is.
      if (!currentRun.state().atLive) currentRun.backToLive();
      const waiting = currentRun.state().waiting;
      if (currentRun.takeBack(actions)) show(undoneText, undefined);
      else if (inverse.length === 0) refuse(text, caveat);
      else if (perform(inverse)) {
        const withCaveat: LocalizedText = (messages) => `${undoneText(messages)} ${messages.chrome.undoCaveats[caveat]}`;
        announce(waiting, withCaveat, undefined, false, (messages) => messages.chrome.undoOnPlay);
      }
      return true;
    };
    return undoStack.add({ run: currentRun, isReplacement: false, actions, undo });
  }

  function refuse(text: LocalizedText, caveat: UndoCaveat): void {
    showRefusal((messages) => `${messages.chrome.cannotUndo(text(messages))} ${messages.chrome.undoCaveats[caveat]}`);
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
    recordIrreversible(text) {
      const undo = () => {
        refuse(text, 'log');
        return true;
      };
      undoStack.add({ run: run(), isReplacement: false, actions: [], undo });
    },
    cancelPending(waiting) {
      const isWithdrawn = waiting.length > 0 && run().takeBack(waiting);
      if (isWithdrawn) undoStack.removeActions(waiting);
      return isWithdrawn;
    },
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

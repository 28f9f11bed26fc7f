/** Carries out Undo: leaves a branch that has only just begun, or else undoes the newest step of the current run. */
import { unreachable } from '../../../base/index.ts';
import type { Mark, Run } from '../../../workers/index.ts';
import { type ActionLabel, textOfLabel } from '../format/actionLabels.ts';
import type { BranchStore } from '../stores/branches.ts';
import type { RecentStore } from '../stores/recentRuns.ts';
import type { RunStore } from '../stores/runs.ts';
import type { LocalizedText, ToastStore } from '../stores/toasts.ts';
import { keepBranch, type UndoStep } from '../stores/userState.ts';
import type { Dispatcher } from './dispatcher.ts';
import { addStep, newestStep, removeStep, updateSteps } from './undoStack.ts';

export interface Undo {
  /** Undoes the newest action that has not been undone, and says which effects remain. */
  undo(): void;
  canUndo(): boolean;
  /** Replaces the run's annotations, with a toast and Undo. */
  setAnnotations(label: ActionLabel, marks: readonly Mark[]): void;
  /** Shows a toast with Undo after the run was replaced. @param undo returns to the previous run */
  announceReplacement(text: LocalizedText, undo: () => void): void;
}

interface UndoStores {
  readonly runs: RunStore;
  readonly branches: BranchStore;
  readonly recent: RecentStore;
  readonly toasts: ToastStore;
}

export function createUndo(dispatcher: Dispatcher, { runs, branches, recent, toasts }: UndoStores): Undo {
  const { run, showToast, showError } = dispatcher;
  /** Undefined after a reload: the replaced run is then only among the recent runs. */
  let returnToPreviousRun: (() => void) | undefined;
  const showNothingToUndo = () => showError((messages) => messages.chrome.nothingToUndo);

  // A replacement can be undone until the run is left.
  runs.subscribe((now, before) => {
    if (now.run === before.run) return;
    returnToPreviousRun = undefined;
    for (const each of [before.run, now.run]) updateSteps(each, (steps) => steps.filter(({ type }) => type !== 'replacement'));
  });

  async function reopenReplaced(id: string): Promise<void> {
    await (await recent.getState().loadManager())?.returnToReplaced(id, showNothingToUndo);
  }

  /** The toast's Undo repeats the edit, so that no text is lost. */
  function undoAnnotations(step: Extract<UndoStep, { type: 'annotations' }>): void {
    const edited = run();
    const { marks } = edited.state().annotations;
    setMarks(edited, step.marks);
    const redo = () => run() === edited && setAnnotations(step.label, marks);
    toasts
      .getState()
      .show({ text: (messages) => messages.chrome.undone(textOfLabel(step.label)(messages)), undo: redo, tone: 'done' });
  }

  function undoStep(step: UndoStep): void {
    if (step.type !== 'fault') removeStep(run(), step);
    switch (step.type) {
      case 'fault':
        dispatcher.undoFault(step);
        return;
      case 'request':
        dispatcher.refuseUndo(step.label, 'log');
        return;
      case 'annotations':
        undoAnnotations(step);
        return;
      case 'replacement':
        if (returnToPreviousRun === undefined) void reopenReplaced(step.replacedId);
        else returnToPreviousRun();
        return;
      default:
        unreachable(step);
    }
  }

  /** Undefined: there is nothing to undo. */
  function nextUndo(): (() => void) | undefined {
    // A run that is replaying its journal accepts no inverse yet.
    if (run().state().phase === 'starting' && returnToPreviousRun === undefined) return undefined;
    const step = newestStep(run());
    const undoBranch = step?.type === 'replacement' ? undefined : branches.getState().branchUndo();
    return undoBranch ?? (step && (() => undoStep(step)));
  }

  /** @returns a function that undoes this step, whatever was done since */
  function record(step: UndoStep): () => void {
    const recordedIn = run();
    addStep(recordedIn, step);
    return () => run() === recordedIn && undoStep(step);
  }

  function setAnnotations(label: ActionLabel, marks: readonly Mark[]): void {
    const undo = record({ type: 'annotations', label, marks: run().state().annotations.marks });
    keepBranch(run());
    setMarks(run(), marks);
    showToast(textOfLabel(label), undo);
  }

  return {
    undo: () => (nextUndo() ?? showNothingToUndo)(),
    canUndo: () => nextUndo() !== undefined,
    setAnnotations,
    announceReplacement(text, undoReplacement) {
      const { previousRun } = runs.getState();
      returnToPreviousRun = undoReplacement;
      showToast(text, previousRun && record({ type: 'replacement', replacedId: recent.getState().infoOf(previousRun).id }));
    },
  };
}

function setMarks(run: Run, marks: readonly Mark[]): void {
  run.setAnnotations({ ...run.state().annotations, marks });
}

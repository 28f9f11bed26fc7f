/** Dispatches actions to the current run, shows a toast for each, and records its inverse on the undo stack. */
import type { Words } from '../../../i18n/index.ts';
import type { Action, Run } from '../../../workers/index.ts';
import type { RunStore } from '../stores/runs.ts';
import type { Chip, SettingsStore } from '../stores/settings.ts';
import type { ToastStore } from '../stores/toasts.ts';
import type { Deeds } from './undoStack.ts';
import type { Say } from './clusterRequests.ts';
import type { Scheduler } from '../rendering/frameScheduler.ts';

/** Names the effect that an inverse action cannot reverse. */
export type Lost = keyof Words['shell']['lost'];

export interface Doing {
  /** The current run. */
  readonly run: () => Run;
  readonly name: (member: number) => string;
  /** Applies `actions` and shows `text` with Undo. Does nothing more if the run rejects one. */
  act(text: Say, actions: readonly Action[], inverse: readonly Action[], caveat: Lost, chip?: Chip): void;
  /** Records a request that cannot be undone because it is in the Raft log. */
  keep(text: Say): void;
  /** Withdraws actions that are pending while the run is paused. @returns whether any were withdrawn */
  forget(waiting: readonly Action[]): boolean;
  /** Shows a toast. For pending actions it says so, and is updated once they have run. @param before the actions pending earlier */
  tell(before: readonly Action[], text: Say, undo: (() => void) | undefined): void;
  show(text: Say, undo: (() => void) | undefined): void;
  deny(text: Say): void;
}

interface DoingNeeds {
  readonly runs: RunStore;
  readonly toasts: ToastStore;
  readonly settings: SettingsStore;
  readonly scheduler: Scheduler;
  readonly deeds: Deeds;
}

export function createDoing({ runs, toasts, settings, scheduler, deeds }: DoingNeeds): Doing {
  const run = (): Run => runs.getState().run;
  const show = (text: Say, undo: (() => void) | undefined) => toasts.getState().show({ say: text, undo, tone: 'done' });
  const deny = (text: Say) => toasts.getState().show({ say: text, undo: undefined, tone: 'refused' });

  function act(text: Say, actions: readonly Action[], inverse: readonly Action[], caveat: Lost, chip?: Chip): void {
    const at = run();
    const before = at.state().waiting;
    if (!perform(actions)) return;
    if (chip !== undefined) settings.getState().finishChip(chip);
    const undone: Say = (messages) => messages.shell.undone(text(messages));
    const undo = () => {
      // Undo applies at the live edge, wherever the playhead is.
      if (!at.state().atLive) at.backToLive();
      const waiting = at.state().waiting;
      if (at.takeBack(actions)) show(undone, undefined);
      else if (inverse.length === 0) refuse(text, caveat);
      else if (perform(inverse)) tell(waiting, (messages) => `${undone(messages)} ${messages.shell.lost[caveat]}`, undefined);
      return true;
    };
    const takeBack = deeds.add({ run: at, isSwap: false, actions, undo });
    tell(before, text, inverse.length === 0 ? undefined : takeBack);
  }

  function refuse(text: Say, caveat: Lost): void {
    deny((messages) => `${messages.shell.cannotUndo(text(messages))} ${messages.shell.lost[caveat]}`);
  }

  function tell(before: readonly Action[], text: Say, undo: (() => void) | undefined): void {
    const at = run();
    const waiting = at.state().waiting.filter((action) => !before.includes(action));
    if (waiting.length === 0) {
      show(text, undo);
      return;
    }
    show((messages) => messages.shell.onPlay(text(messages)), undo);
    const shown = toasts.getState().current;
    const stop = at.subscribe(() => {
      if (waiting.some((action) => at.state().waiting.includes(action))) return;
      stop();
      if (toasts.getState().current === shown) show(text, undo);
    });
  }

  function perform(actions: readonly Action[]): boolean {
    const done = actions.every((action) => run().act(action));
    scheduler.wake();
    return done;
  }

  return {
    run,
    name: (member) => run().frame().members[member - 1]?.name ?? `n${member}`,
    act,
    keep(text) {
      const undo = () => {
        refuse(text, 'log');
        return true;
      };
      deeds.add({ run: run(), isSwap: false, actions: [], undo });
    },
    forget(waiting) {
      deeds.forget(waiting);
      return waiting.length > 0 && run().takeBack(waiting);
    },
    tell,
    show,
    deny,
  };
}

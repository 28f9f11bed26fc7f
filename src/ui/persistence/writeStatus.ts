/**
 * Warns the user while writes to IndexedDB keep failing: with a banner and a prompt on unload if work is at risk.
 * A conflict with another release shows the banner at once, because only the user can resolve it.
 */
import type { Messages } from '../../i18n/index.ts';
import type { AppServices } from '../core/appContext.tsx';
import { guardUnload } from './guardUnload.ts';
import { versionConflict } from './openDatabase.ts';

type Source = 'run' | 'branches';

/** Edits are polled, as in autosave. */
const POLL_INTERVAL_MS = 400;

const resumedText = (messages: Messages) => messages.savedRuns.autosaveResumed;

const failures = new WeakMap<AppServices, { readonly sources: Set<Source>; readonly stopWarning: () => void }>();

/**
 * A single failure is retried without a warning.
 *
 * @param failureCount consecutive failures; 0 after a success
 * @param isStored an earlier state of the tab's run is in the database
 */
export function reportWrite(app: AppServices, source: Source, failureCount: number, isStored = true): void {
  const failure = failures.get(app);
  if (failureCount > 1) {
    if (failure !== undefined) failure.sources.add(source);
    else failures.set(app, { sources: new Set([source]), stopWarning: startWarning(app, isStored) });
  } else if (failureCount === 0 && failure?.sources.delete(source) === true && failure.sources.size === 0) {
    failures.delete(app);
    failure.stopWarning();
  }
}

/** @returns a callback that ends the warning */
function startWarning({ overlay, recent, runs, toasts }: AppServices, isStored: boolean): () => void {
  const hasWork = () => recent.getState().infoOf(runs.getState().run).isEdited || recent.getState().previous !== undefined;
  let isShown = false;
  const showBanner = () => {
    if (isShown || (!hasWork() && versionConflict() === undefined)) return;
    isShown = true;
    overlay.getState().open('unsavedWork');
  };
  const timer = setInterval(showBanner, POLL_INTERVAL_MS);
  const removeGuard = guardUnload(hasWork);
  showBanner();
  const { current, dismiss } = toasts.getState();
  if (current?.text === resumedText) dismiss(current.id);
  if (!isStored && !isShown)
    toasts.getState().show({ text: (messages) => messages.savedRuns.nothingStored, undo: undefined, tone: 'refused' });
  return () => {
    clearInterval(timer);
    removeGuard();
    overlay.getState().close('unsavedWork');
    toasts.getState().show({ text: resumedText, undo: undefined, tone: 'done' });
  };
}

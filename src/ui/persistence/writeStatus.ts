/** Tells the user when writes to IndexedDB keep failing, and when they succeed again. */
import { savedRunsMessages } from '../../i18n/index.ts';
import type { AppServices } from '../core/appContext.tsx';

type Source = 'run' | 'branches' | 'database';

const failing = new Set<Source>();

/**
 * A single failure is retried without a message.
 *
 * @param failureCount consecutive failures; 0 after a success
 * @param isStored an earlier state of the tab's run is in the database
 */
export function reportWrite({ toasts }: Pick<AppServices, 'toasts'>, source: Source, failureCount: number, isStored = true): void {
  const wasFailing = failing.size > 0;
  if (failureCount === 0) failing.delete(source);
  else if (failureCount > 1) failing.add(source);
  const isFailing = failing.size > 0;
  if (isFailing === wasFailing) return;
  const failure = isStored ? 'autosaveFailed' : 'nothingStored';
  toasts.getState().show({
    text: (messages) => savedRunsMessages(messages)[isFailing ? failure : 'autosaveResumed'],
    undo: undefined,
    tone: isFailing ? 'refused' : 'done',
  });
}

/** The database cannot be opened. Failed writes need no further message. */
export function reportUnavailable({ actions }: AppServices): void {
  failing.add('database');
  actions.reportStorageUnavailable();
}

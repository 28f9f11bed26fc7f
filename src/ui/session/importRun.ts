/** Imports a run from a link or a file, or shows why it is invalid. */

import type { Result } from '../../base/index.ts';
import { loadRunFormat, openSavedRun, type ReadRun, type Run, type RunReadError, type SavedRun } from '../../workers/index.ts';
import type { AppServices } from '../core/appContext.tsx';
import { measureWindow } from '../core/theme/windowSize.ts';
import { importSessions } from '../persistence/importExport/importSessions.ts';
import { warnIfReplayDiffers } from '../persistence/importExport/resultDigests.ts';
import { bytesOfFile } from '../persistence/importExport/snapshotFile.ts';
import type { OpenedRun } from '../persistence/reopenRun.ts';
import { type Replacement, replaceRun } from './replaceRun.ts';

export { warnIfReplayDiffers };

/** @param link the value of `#run=` */
export async function readLink(link: string): Promise<Result<ReadRun, RunReadError>> {
  const { decodeRunLink, withinRowBudget } = await loadRunFormat();
  return withinRowBudget(decodeRunLink(link));
}

export function startImportedRun(run: SavedRun): OpenedRun {
  const sessions = importSessions(run.consoles);
  // On a phone an open console would leave little of the cluster.
  const open = sessions?.open === true && measureWindow().form === 'desktop';
  return { run: openSavedRun(run), sessions: sessions && { ...sessions, open } };
}

/** Replaces the current run with a link's run, with Undo. */
export async function importRunLink(app: AppServices, link: string, signal: AbortSignal): Promise<void> {
  const read = await readLink(link);
  if (!signal.aborted) importRun(app, '', read);
}

/** Replaces the current run with a file's run, with Undo. */
export async function importRunFile(app: AppServices, file: File, signal: AbortSignal): Promise<void> {
  try {
    const data = await bytesOfFile(file);
    const { readRunFile, withinRowBudget } = await loadRunFormat();
    if (!signal.aborted) importRun(app, file.name, withinRowBudget(readRunFile(data)));
  } catch (error) {
    if (signal.aborted) return;
    // For example, the file has been deleted.
    const message = error instanceof Error ? error.message : String(error);
    app.overlay.getState().open('openError', { name: file.name, error: { code: 'unreadable', message } });
  }
}

/**
 * @param name the file's name; '' for a link
 * @returns the new current run; undefined if `read` is an error
 */
export function importRun(app: AppServices, name: string, read: Result<ReadRun, RunReadError>): Run | undefined {
  if (read.ok) return openSaved(app, read.value.run, {}, read.value.ignored);
  app.overlay.getState().open('openError', { name, error: read.error });
  return undefined;
}

/**
 * Replaces the current run with a saved one. A file or a link gets a toast with Undo; the page's own content does not.
 *
 * @param ignored the unknown fields of its file
 */
export function openSaved(
  app: AppServices,
  saved: SavedRun,
  options: Pick<Replacement, 'activity' | 'info' | 'signal'>,
  ignored: readonly string[] = [],
): Run {
  const opened = startImportedRun(saved);
  const isContent = ['scene', 'guided', 'practice', 'mystery'].includes(options.activity?.type ?? '');
  const toast: Replacement['toast'] = (messages) => messages.persistence.opened(saved.title, ignored);
  replaceRun(app, { ...opened, ...options, ...(isContent ? {} : { toast }) });
  void warnIfReplayDiffers(app, opened.run, saved.digests);
  return opened.run;
}

/** Imports a run from a link or a file, or shows why it is invalid. */
import type { Result } from '../../base/index.ts';
import { loadRunFormat, openSavedRun, type ReadRun, type Run, type RunReadError } from '../../workers/index.ts';
import type { AppServices } from '../core/appContext.tsx';
import type { Sessions } from '../core/stores/consoles.ts';
import type { RunInfo } from '../core/stores/recentRuns.ts';
import { PHONE } from '../core/theme/mediaQueries.ts';
import { importSessions } from '../persistence/importExport/importSessions.ts';
import { warnIfReplayDiffers } from '../persistence/importExport/resultDigests.ts';
import { bytesOfFile } from '../persistence/importExport/snapshotFile.ts';

export { warnIfReplayDiffers };

/** A run that is replaying to its opening time, with its console sessions. */
export interface OpenedRun {
  readonly run: Run;
  readonly sessions: Sessions | undefined;
}

/** @param link the value of `#run=` */
export async function readLink(link: string): Promise<Result<ReadRun, RunReadError>> {
  const { decodeRunLink, withinRowBudget } = await loadRunFormat();
  return withinRowBudget(decodeRunLink(link));
}

export function startImportedRun({ run }: ReadRun): OpenedRun {
  const sessions = importSessions(run.consoles);
  // On a phone an open console would cover the cluster.
  const open = sessions?.open === true && !matchMedia(PHONE).matches;
  return { run: openSavedRun(run), sessions: sessions && { ...sessions, open } };
}

/** Replaces the current run with a link's run, with Undo. */
export async function importRunLink(app: AppServices, link: string): Promise<void> {
  importRun(app, '', await readLink(link));
}

/** Replaces the current run with a file's run, with Undo. */
export async function importRunFile(app: AppServices, file: File): Promise<void> {
  try {
    const data = await bytesOfFile(file);
    const { readRunFile, withinRowBudget } = await loadRunFormat();
    importRun(app, file.name, withinRowBudget(readRunFile(data)));
  } catch (error) {
    // For example, the file has been deleted.
    const message = error instanceof Error ? error.message : String(error);
    app.overlay.getState().open('openError', { name: file.name, error: { code: 'unreadable', message } });
  }
}

/**
 * @param name the file's name; '' for a link
 * @param origin marks a scene, or a run of the tutorial
 * @returns the new current run; undefined if `read` is an error
 */
export function importRun(
  app: AppServices,
  name: string,
  read: Result<ReadRun, RunReadError>,
  origin?: Partial<RunInfo>,
): Run | undefined {
  if (!read.ok) {
    app.overlay.getState().open('openError', { name, error: read.error });
    return undefined;
  }
  const opened = startImportedRun(read.value);
  app.attachSessions(opened);
  app.recent.getState().track(opened.run, origin);
  app.actions.open(opened.run, read.value.run.title, read.value.ignored);
  void warnIfReplayDiffers(app, opened.run, read.value.run.digests);
  return opened.run;
}

/** Imports a run from a link or a file, or shows why it is invalid. */
import type { Result } from '../../../base/index.ts';
import { loadRunFormat, openKeptRun, type ReadRun, type Run, type RunRefusal } from '../../../workers/index.ts';
import type { House } from '../../core/appContext.tsx';
import { PHONE } from '../../core/theme/mediaQueries.ts';
import type { Sessions } from '../../core/stores/consoles.ts';
import { bytesOfFile } from '../../core/stores/snapshotFile.ts';
import { compareMeaning } from './resultDigests.ts';
import { sessionsOf } from './importSessions.ts';

export { compareMeaning };

/** A run that is replaying to its opening time, with its console sessions. */
export interface Arrived {
  readonly run: Run;
  readonly sessions: Sessions | undefined;
}

/** @param link the value of `#run=` */
export async function readLink(link: string): Promise<Result<ReadRun, RunRefusal>> {
  return (await loadRunFormat()).fromAddress(link);
}

export function beginWith({ run }: ReadRun): Arrived {
  const sessions = sessionsOf(run.consoles);
  // On a phone an open console would cover the cluster.
  const open = sessions?.open === true && !matchMedia(PHONE).matches;
  return { run: openKeptRun(run), sessions: sessions && { ...sessions, open } };
}

/** Replaces the current run with a link's run, with Undo. */
export async function openLink(app: House, link: string): Promise<void> {
  arrive(app, '', await readLink(link));
}

/** Replaces the current run with a file's run, with Undo. */
export async function openFile(app: House, file: File): Promise<void> {
  try {
    const data = await bytesOfFile(file);
    arrive(app, file.name, (await loadRunFormat()).readRunFile(data));
  } catch (error) {
    // For example, the file has been deleted.
    const message = error instanceof Error ? error.message : String(error);
    app.arrivals.getState().refuse({ name: file.name, refusal: { code: 'unreadable', message } });
  }
}

/**
 * @param name the file's name; '' for a link
 * @param isGuided opened by the tutorial
 * @returns the new current run; undefined if `read` is an error
 */
export function arrive(app: House, name: string, read: Result<ReadRun, RunRefusal>, isGuided = false): Run | undefined {
  if (!read.ok) {
    app.arrivals.getState().refuse({ name, refusal: read.error });
    return undefined;
  }
  const opened = beginWith(read.value);
  app.bringSessions(opened);
  app.recent.getState().track(opened.run, { isGuided });
  app.acts.open(opened.run, read.value.run.title, read.value.ignored);
  void compareMeaning(app, opened.run, read.value.run.digests);
  return opened.run;
}

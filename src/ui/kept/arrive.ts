/** Opens runs that come by a link or as a file, or says why they are none. */
import type { Result } from '../../base/index.ts';
import { loadRunFormat, openKeptRun, type ReadRun, type Run, type RunRefusal } from '../../workers/index.ts';
import type { House } from '../frame/context.tsx';
import { PHONE } from '../frame/media.ts';
import type { Sessions } from '../stores/consoles.ts';
import { bytesOfFile } from '../stores/restoring.ts';
import { compareMeaning } from './meaning.ts';
import { sessionsOf } from './sessions.ts';

export { compareMeaning };

/** A run that is on its way to its moment, with what stood in its consoles. */
export interface Arrived {
  readonly run: Run;
  readonly sessions: Sessions | undefined;
}

/** @param link what stands behind `#run=` */
export async function readLink(link: string): Promise<Result<ReadRun, RunRefusal>> {
  return (await loadRunFormat()).fromAddress(link);
}

export function beginWith({ run }: ReadRun): Arrived {
  const sessions = sessionsOf(run.consoles);
  // On a phone they would lie over the cluster, which is what somebody has come for.
  const open = sessions?.open === true && !matchMedia(PHONE).matches;
  return { run: openKeptRun(run), sessions: sessions && { ...sessions, open } };
}

/** Opens a link in the place of the present run, which can come back. */
export async function openLink(house: House, link: string): Promise<void> {
  arrive(house, '', await readLink(link));
}

/** The same with a file. */
export async function openFile(house: House, file: File): Promise<void> {
  try {
    const data = await bytesOfFile(file);
    arrive(house, file.name, (await loadRunFormat()).readRunFile(data));
  } catch (error) {
    // It has gone meanwhile.
    const message = error instanceof Error ? error.message : String(error);
    house.arrivals.getState().refuse({ name: file.name, refusal: { code: 'unreadable', message } });
  }
}

/** @param name of the file; '' = it was a link @param isGuided opened by the tutorial @returns the run that is on the page now; undefined: it was refused */
export function arrive(house: House, name: string, read: Result<ReadRun, RunRefusal>, isGuided = false): Run | undefined {
  if (!read.ok) {
    house.arrivals.getState().refuse({ name, refusal: read.error });
    return undefined;
  }
  const arrived = beginWith(read.value);
  house.bringSessions(arrived);
  house.recent.getState().track(arrived.run, { isGuided });
  house.acts.open(arrived.run, read.value.run.title, read.value.ignored);
  void compareMeaning(house, arrived.run, read.value.run.digests);
  return arrived.run;
}

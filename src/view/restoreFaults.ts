/** The faults that restore a challenge's backup, which is its scenario's snapshot, within the same run. */
import type { Fault } from '../sim/index.ts';
import type { Frame } from './frame/frame.ts';

/** The backup's name at the prompt. */
export const BACKUP_FILE = 'backup.db';

/** Kills every process, deletes every data directory and starts the restored members. @param size the scenario's `members` */
export function restoreFaults({ members }: Frame, size: number, bumpRevision: number): readonly Fault[] {
  return [
    ...members.filter(({ health }) => health === 'up').map(({ ordinal }): Fault => ({ type: 'crash', member: ordinal })),
    ...members.map(({ ordinal }): Fault => ({ type: 'wipe', member: ordinal })),
    { type: 'restore', size, bumpRevision },
  ];
}

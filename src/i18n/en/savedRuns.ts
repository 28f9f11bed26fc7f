/** Messages of the dialog that lists the runs saved in this browser. */
import { lazyGroup } from './lazyGroup.ts';

export const savedRuns = {
  lead: 'Save the current run',
  name: 'Name',
  save: 'Save',
  suggested: (members: string, clock: string) => `${members}, ${clock}`,
  list: 'Saved runs',
  whereOnDisk:
    'Saved runs stay in this browser, not in the HTML file. Moving or renaming that file may hide them. To take a run with you, save it as a file.',
  where: 'Saved runs stay in this browser and reopen where you left off.',
  duration: (clock: string) => `duration ${clock}`,
  unnamed: 'Untitled',
  more: (name: string) => `${name}: rename, save as a file, delete`,
  compare: 'Compare with the current run',
  rename: 'Rename',
  export: 'Save as a file',
  activeBranchOnly: (name: string) => `${name}: the file contains only the active branch.`,
  delete: 'Delete',
  deleted: (name: string) => `Deleted: ${name}`,
  notRestored: (name: string) => `Could not restore: ${name}`,
  undo: 'Undo',
  add: 'Import a file',
  drop: 'or drop it here',
  storageUnavailable: 'Browser storage is unavailable. Save the run as a file, which you can open in etcdscope on any device.',
  full: 'This browser could not store the run, and may be out of space. Save it as a file, which you can open in etcdscope on any device.',
  refused: 'This run cannot be saved. You can keep working with it.',
  mayEvict: 'The browser may delete your runs when it needs space, or if you do not visit for a while.',
  exportAll: 'Export all as files',
  recent: 'Recent runs',
  recentLimit: (limit: number) =>
    `Runs that you changed are saved automatically: the latest ${limit} of your own, ${limit} scenes, and ${limit} from lessons and the tutorial.`,
  guided: 'Run of a lesson',
  exportRecent: (name: string) => `Export as a file: ${name}`,
  /** @param done the message that this extends, or '' */
  dropped: (done: string, limit: number) => `${done === '' ? '' : `${done}. `}Oldest recent run deleted (limit: ${limit})`,
  unreadable: 'That run could not be read from this browser’s storage.',
  autosaveFailed: 'Autosave failed and is retrying. Closing this tab may lose your changes.',
  exportRuns: 'Export…',
  nothingStored: 'Browser storage is not available yet. Retrying; changes may be lost.',
  versionConflict: {
    blocked: 'Autosave is waiting for another tab with an older etcdscope. Reload or close that tab; your stored runs are kept.',
    outdated: 'Autosave stopped because another tab has a newer etcdscope. Reload this tab to continue with your changes.',
  },
  autosaveResumed: 'Autosave resumed',
  notFound: (name: string) => `${name} no longer exists: another tab may have deleted it.`,
};

export const savedRunsMessages = lazyGroup('savedRuns', savedRuns);

/** Messages of the dialog that lists the runs saved in this browser. */
import { lazyGroup } from './lazyGroup.ts';

export const savedRuns = {
  lead: 'Save the run on the page',
  name: 'Name',
  save: 'Save',
  suggested: (members: string, clock: string) => `${members}, ${clock}`,
  list: 'Saved runs',
  none: 'What you save here stays in this browser, and opens at the moment at which you left it.',
  lasts: (clock: string) => `${clock} long`,
  unnamed: 'Without a name',
  more: (name: string) => `${name}: rename, save as a file, delete`,
  compare: 'Show beside the run on the page',
  rename: 'Rename',
  export: 'Save as a file',
  oneFuture: (name: string) => `${name}: of its futures, the file has the one that was on the page.`,
  delete: 'Delete',
  deleted: (name: string) => `Deleted: ${name}`,
  notRestored: (name: string) => `Could not restore: ${name}`,
  undo: 'Undo',
  add: 'Add a file',
  drop: 'or drop it here',
  close: 'Close',
  unkept: 'This browser keeps nothing for this page. Save the run as a file: this page opens it again, here and elsewhere.',
  full: 'This browser could not store the run, and may be out of space. Save it as a file: this page opens it again, here and elsewhere.',
  refused: 'This run cannot be saved, and goes on as it is.',
  mayEvict: 'The browser may delete your runs when it needs space, or if you do not visit for a while.',
  exportAll: 'Export all as files',
  recent: 'Recent runs',
  recentLimit: (limit: number) =>
    `Runs that you worked in are kept automatically: the latest ${limit} of your own, ${limit} scenes, and ${limit} from lessons and the tutorial.`,
  exercise: 'Lesson exercise',
  exportRecent: (name: string) => `Export as a file: ${name}`,
  /** @param done the message that this extends, or '' */
  dropped: (done: string, limit: number) => `${done === '' ? '' : `${done}. `}Oldest recent run deleted (limit: ${limit})`,
  unreadable: 'That run could not be read from this browser’s storage.',
  autosaveFailed: 'Autosave failed and is retrying. Closing this tab may lose your changes.',
  exportRuns: 'Export…',
  nothingStored: 'This browser keeps nothing for this page so far. Retrying; changes may be lost.',
  autosaveResumed: 'Autosave works again',
  gone: (name: string) => `${name} is no longer there: another tab may have deleted it.`,
};

export const savedRunsMessages = lazyGroup('savedRuns', savedRuns);

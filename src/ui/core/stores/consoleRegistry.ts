/** Maps each run to its console store, which is created on first use and garbage collected with the run. */
import { describeHelp, ENGLISH, type Words } from '../../../i18n/index.ts';
import { loadSnapshotReader, type Run } from '../../../workers/index.ts';
import { type ConsoleNeeds, type ConsoleStore, createConsoles, type Sessions } from './consoles.ts';
import { bytesOf, download } from './download.ts';

export interface ConsoleShelf {
  /** Always returns the same store for a run. */
  of(run: Run): ConsoleStore;
  /** Undefined: the run has no store yet. */
  known(run: Run): Sessions | undefined;
  /** Sets the language of `--help`. */
  speak(messages: Words): void;
}

export interface ShelfNeeds {
  readonly followKey: (key: string) => void;
  readonly wake: () => void;
  /** Whether commands in a run start a branch even at the live edge. */
  readonly keeps: (run: Run) => boolean;
  /** Whether a member is paused now. */
  readonly isPaused: (run: Run, member: number) => boolean;
  /** Starts a branch at the playhead and calls `act` with its run. */
  readonly goOn: (act: (run: Run) => void) => void;
  /** Offers to start a cluster from a snapshot that a command has restored. */
  readonly offerRestore: (file: File) => void;
  /** The stored or imported sessions of a run. */
  readonly kept: (run: Run) => Sessions | undefined;
}

export function createConsoleShelf(options: ShelfNeeds): ConsoleShelf {
  const consoles = new WeakMap<Run, ConsoleStore>();
  let messages = ENGLISH;
  function of(run: Run): ConsoleStore {
    let store = consoles.get(run);
    if (store === undefined) {
      const storeOptions: ConsoleNeeds = {
        ...options,
        helpWords: (key) => describeHelp(messages, key),
        save: download,
        readSnapshot: async (file) => (await loadSnapshotReader()).snapshotStatus(file),
        offerRestore: (name, file) => options.offerRestore(new File([bytesOf(file)], name)),
        goOn: (act) => options.goOn((next) => act(of(next).getState())),
        firstClient: 1,
      };
      store = createConsoles(run, storeOptions, options.kept(run));
      consoles.set(run, store);
    }
    return store;
  }
  return {
    of,
    known: (run) => consoles.get(run)?.getState(),
    speak(next) {
      messages = next;
    },
  };
}

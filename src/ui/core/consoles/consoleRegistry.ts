/** Maps each run to its console store, which is created on first use and garbage collected with the run. */
import { octetsOf } from '../../../base/index.ts';
import type { RestoreFlags } from '../../../console/index.ts';
import { describeHelp, type Language, type Messages } from '../../../i18n/index.ts';
import { loadSnapshotReader, type Run } from '../../../workers/index.ts';
import { download } from '../files/downloadFile.ts';
import { type FaultPrompt, loadFaultCommand } from '../run/faultCommand.ts';
import { withoutPasswords } from './carriedSessions.ts';
import type { EnteredLine } from './consoleState.ts';
import { type ConsoleOptions, type ConsoleStore, createConsoles, type Sessions } from './consoles.ts';
import { createProgramsInView } from './programsInView.ts';

export interface ConsoleRegistry {
  /** Always returns the same store for a run. */
  storeFor(run: Run): ConsoleStore;
  /** The sessions as they may be stored, without passwords. Undefined: they do not exist yet, or have not resumed. */
  sessionsOf(run: Run): Omit<Sessions, 'open'> | undefined;
  /** Sets the language of `--help` and of notices. */
  setMessages(messages: Messages, language: Language): void;
}

interface ConsoleRegistryOptions
  extends Pick<
    ConsoleOptions,
    'isOpen' | 'setOpen' | 'canSplit' | 'offerToLesson' | 'restrictHint' | 'onSubmit' | 'awaitingLines' | 'runAwaiting'
  > {
  readonly followKey: (key: string) => void;
  readonly onFaultsInjected?: FaultPrompt['onInjected'];
  readonly wake: () => void;
  /** Whether the console is large enough to split by itself. */
  readonly hasRoomToSplit: () => boolean;
  /** Whether commands in a run start a branch even at the live edge. */
  readonly isReadOnly: (run: Run) => boolean;
  /** Starts a branch at the playhead and calls `act` with its run. */
  readonly runInNewBranch: (act: (run: Run) => void, line?: EnteredLine) => void;
  /** Offers to start a cluster from a snapshot that a command has restored. */
  readonly offerRestore: (file: File, flags: RestoreFlags) => void;
  /** Replaces the cluster with the single member that `etcd` starts. */
  readonly startMember: NonNullable<ConsoleOptions['startMember']>;
  /** Called with each new store, before a command can run in it. */
  readonly onCreate: (store: ConsoleStore, run: Run, messages: () => Messages) => void;
  /** The stored or imported sessions of a run. */
  readonly initialSessions: (run: Run) => Sessions | undefined;
}

export function createConsoleRegistry(options: ConsoleRegistryOptions, initialMessages: Messages): ConsoleRegistry {
  const consoles = new WeakMap<Run, ConsoleStore>();
  const programsInView = createProgramsInView(options.hasRoomToSplit);
  let messages = initialMessages;
  let language: Language = 'en';
  function storeFor(run: Run): ConsoleStore {
    let store = consoles.get(run);
    if (store === undefined) {
      const storeOptions: ConsoleOptions = {
        ...options,
        programsInView,
        helpText: (key) => describeHelp(messages, key),
        shellResetText: () => messages.console.shellReset,
        describeOmitted: (count) => messages.console.omittedLines(count),
        loadFaults: (manual) =>
          loadFaultCommand(run, () => ({
            messages,
            language,
            manual,
            onInjected: options.onFaultsInjected,
            hasClient: (client) => storeFor(run).getState().shell(client) !== undefined,
          })),
        save: download,
        readSnapshot: async (file) => (await loadSnapshotReader()).snapshotStatus(file),
        offerRestore: (name, file, flags) => options.offerRestore(new File([octetsOf(file)], name), flags),
        runInNewBranch: (act, line) => options.runInNewBranch((next) => act(storeFor(next).getState()), line),
        firstClient: 1,
      };
      store = createConsoles(run, storeOptions, options.initialSessions(run));
      consoles.set(run, store);
      options.onCreate(store, run, () => messages);
    }
    return store;
  }
  return {
    storeFor,
    sessionsOf(run) {
      const state = consoles.get(run)?.getState();
      return state?.hasResumed ? { ...state, tabs: state.tabs.map(withoutPasswords) } : undefined;
    },
    setMessages(nextMessages, nextLanguage) {
      messages = nextMessages;
      language = nextLanguage;
    },
  };
}

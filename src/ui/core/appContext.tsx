/** The app's stores and services, created once per page and passed down by React context. None of them is a module singleton. */
import { createContext, type ReactNode, useContext, useSyncExternalStore } from 'react';
import { assert, deepEqual } from '../../base/index.ts';
import type { ClientName, Messages } from '../../i18n/index.ts';
import { revisionOfEntry } from '../../view/index.ts';
import type { Run } from '../../workers/index.ts';
import { type AppActions, createAppActions } from './actions/appActions.ts';
import { type ArrangementStore, createArrangement } from './arrangement/arrangementStore.ts';
import type { ConsoleRegistry } from './consoles/consoleRegistry.ts';
import type { Sessions } from './consoles/consoles.ts';
import { createScheduler, type Scheduler } from './rendering/frameScheduler.ts';
import { hasTask } from './stores/activity.ts';
import { type AwaitingInput, type BranchStore, createBranches } from './stores/branches.ts';
import { createMentions, type MentionStore } from './stores/mentions.ts';
import { createOverlayStore, type OverlayStore } from './stores/overlay.ts';
import { createPageState, type PageStateStore } from './stores/pageState.ts';
import { createRecent, type RecentStore } from './stores/recentRuns.ts';
import { createRuns, isContinuation, type RunStore, type StartRun } from './stores/runs.ts';
import { createSelection, type Selectable, type SelectionStore } from './stores/selection.ts';
import { createSequenceStore, type SequenceStore } from './stores/sequence.ts';
import type { SettingsStore } from './stores/settings.ts';
import { createStageToolStore, type StageToolStore } from './stores/stageTool.ts';
import { createToasts, type ToastStore } from './stores/toasts.ts';
import { createTabStore, type TabStore } from './tabStore.ts';
import { createTokens, type Tokens } from './theme/cssTokens.ts';

export interface AppServices {
  /** The root element of the document that the app is rendered in. */
  readonly root: HTMLElement;
  readonly settings: SettingsStore;
  readonly selection: SelectionStore;
  readonly mentions: MentionStore;
  readonly toasts: ToastStore;
  readonly stageTool: StageToolStore;
  readonly pageState: PageStateStore;
  readonly runs: RunStore;
  readonly tab: TabStore;
  readonly scheduler: Scheduler;
  readonly tokens: Tokens;
  readonly actions: AppActions;
  /** The registry of console sessions by run. The console is lazy-loaded and passes `make` once its chunk has arrived. */
  readonly consoles: (make: () => ConsoleRegistry) => ConsoleRegistry;
  /** A run's console sessions. Until its consoles exist and have resumed their programs, those that were attached to it. */
  readonly sessions: (run: Run) => Sessions | undefined;
  /** Attaches stored or imported sessions to a run, before its consoles are created. */
  readonly attachSessions: (attachment: { readonly run: Run; readonly sessions: Sessions | undefined }) => void;
  /** The branches of the current run. */
  readonly branches: BranchStore;
  /** Starts a branch at the displayed moment, and runs the action there. @param input the same as data, for a reload */
  readonly runInNewBranch: (act: () => void, input?: AwaitingInput) => void;
  /** Which runs hold the user's work, and how to restore those that were replaced. */
  readonly recent: RecentStore;
  /** Which dialogs and banners are open. */
  readonly overlay: OverlayStore;
  /** Which regions, panels and views are shown, and the actions that open and close them. */
  readonly arrangement: ArrangementStore;
  /** Selects an item and shows the inspector, which takes the focus if it was closed. Without an item, the selection stays. */
  readonly inspect: (item?: Selectable) => void;
  /** Like `inspect`, but leaves a message or event to the Rules panel if that is open. */
  readonly showDetails: (item?: Selectable) => void;
  /** The range and filter of the sequence diagram and the event list. */
  readonly sequence: SequenceStore;
  /** `matchMedia` of the window that contains the page. */
  readonly media: (query: string) => MediaQueryList;
}

/**
 * Creates and wires the stores of one page around its first run.
 * @param isEmbedded it has no panels or tabs
 */
export function createAppServices(
  root: HTMLElement,
  settings: SettingsStore,
  first: Run,
  start: StartRun,
  isEmbedded = false,
): AppServices {
  const runs = createRuns(first, start);
  const toasts = createToasts();
  const stageTool = createStageToolStore();
  const pageState = createPageState();
  const scheduler = createScheduler();
  scheduler.attach(first);
  runs.subscribe(({ run }, before) => run !== before.run && scheduler.attach(run));
  runs.subscribe(({ run, activity }) => run.setHasTask(hasTask(activity)));
  const branches = createBranches();
  const overlay = createOverlayStore();
  const media = (query: string) => (root.ownerDocument.defaultView ?? window).matchMedia(query);
  let registry: ConsoleRegistry | undefined;
  const attached = new WeakMap<Run, Sessions>();
  /** Whether the user has left the console open in each run that has been shown. Undefined: they have not chosen. */
  const openConsoles = new WeakMap<Run, boolean | undefined>();
  function sessions(run: Run): Sessions | undefined {
    const stored = attached.get(run);
    const current = registry?.sessionsOf(run) ?? stored;
    if (current === undefined) return undefined;
    const { tabs, active, panes, files, closed, sides } = current;
    const open = openConsoles.has(run) ? openConsoles.get(run) : stored?.open;
    return { tabs, active, open, panes, closed, sides, ...(files && { files }) };
  }
  const recent = createRecent(runs, sessions);
  const sources = { root, settings, runs, pageState, branches, overlay, recent, scheduler, sessions };
  const arrangement = createArrangement(sources, openConsoles, isEmbedded);
  function select(item: Selectable | undefined, isForInspector = false): void {
    const revision = item?.type === 'entry' ? revisionOfEntry(runs.getState().run.frame(), item.term, item.index) : undefined;
    arrangement.dispatch({ type: 'select', item, revision: item?.type === 'revision' ? item.revision : revision, isForInspector });
  }
  const selection = createSelection(arrangement.getState().selected, select);
  const sequence = createSequenceStore();
  arrangement.subscribe(({ selected, subject }, before) => {
    if (selected !== before.selected) selection.setState({ selected });
    // As a subject, the diagram is plain.
    if (subject !== before.subject && subject?.region === 'sequence') sequence.setState({ hasDetails: false });
  });
  runs.subscribe((now, before) => {
    if (now.run === before.run) return;
    stageTool.getState().leaveSides();
    if (isContinuation(now, before)) now.run.setSpeed(before.run.state().chosenSpeed);
    else pageState.getState().followKey('');
  });
  // Hover, filter, tool and editor refer to the cluster that was replaced.
  runs.subscribe(({ clusterKey }, before) => {
    if (clusterKey === before.clusterKey) return;
    selection.getState().hover(undefined);
    sequence.getState().setRange(undefined, 'activity');
    sequence.getState().setListFilter({ member: 0, text: '' });
    stageTool.getState().leave();
    pageState.getState().setEditedAnnotation(undefined);
    // The toast would describe the wrong run, and so would its Undo.
    toasts.getState().dismissAction();
  });
  const runInNewBranch = async (act: () => void, input?: AwaitingInput) => {
    // Later actions belong to the branch, even the one that would advance the lesson.
    pageState.setState({ stepAction: undefined });
    if (input !== undefined) branches.setState(({ awaiting }) => ({ awaiting: [...awaiting, input] }));
    const manager = await branches.getState().loadManager();
    await manager?.startBranch(act);
    branches.setState(({ awaiting }) => ({ awaiting: awaiting.filter((other) => other !== input) }));
  };
  const actions = createAppActions({ ...sources, toasts, arrangement, stageTool, runInNewBranch });
  const inspect = (item?: Selectable) => {
    if (item !== undefined && !deepEqual(item, selection.getState().selected)) select(item, true);
    arrangement.dispatch({ type: 'showPanel', panel: 'inspector' });
  };
  const showDetails = (item?: Selectable) => {
    if (item !== undefined) selection.getState().select(item);
    const type = selection.getState().selected?.type;
    const hasRules = arrangement.getState().panels.includes('rules');
    if (!hasRules || (type !== 'flight' && type !== 'event')) inspect();
  };
  return {
    root,
    settings,
    selection,
    mentions: createMentions(),
    toasts,
    stageTool,
    pageState,
    runs,
    tab: createTabStore(),
    scheduler,
    tokens: createTokens(root),
    actions,
    consoles: (make) => {
      registry ??= make();
      return registry;
    },
    sessions,
    attachSessions: ({ run, sessions }) => {
      if (sessions !== undefined) attached.set(run, sessions);
      if (sessions?.open === undefined || run !== runs.getState().run) return;
      arrangement.dispatch(sessions.open ? { type: 'set', isConsoleOpen: true } : { type: 'restoreClosedConsole' });
    },
    branches,
    runInNewBranch,
    recent,
    overlay,
    arrangement,
    sequence,
    inspect,
    showDetails,
    media,
  };
}

const AppContext = createContext<AppServices | undefined>(undefined);
/** Every selector of the frame needs the run, so one subscription serves them all. */
const RunContext = createContext<Run | undefined>(undefined);
const MessagesContext = createContext<Messages | undefined>(undefined);

export function AppProvider({ app, children }: { readonly app: AppServices; readonly children: ReactNode }) {
  const currentRun = () => app.runs.getState().run;
  const run = useSyncExternalStore(app.runs.subscribe, currentRun, currentRun);
  return (
    <AppContext value={app}>
      <RunContext value={run}>{children}</RunContext>
    </AppContext>
  );
}

export function MessagesProvider({ messages, children }: { readonly messages: Messages; readonly children?: ReactNode }) {
  return <MessagesContext value={messages}>{children}</MessagesContext>;
}

export function useApp(): AppServices {
  const app = useContext(AppContext);
  assert(app !== undefined, 'components are rendered inside the app context provider', {});
  return app;
}

/** The current run. */
export function useRun(): Run {
  const run = useContext(RunContext);
  assert(run !== undefined, 'components are rendered inside the app context provider', {});
  return run;
}

/** The translations in the user's language: `useMessages().stage.leader`. */
export function useMessages(): Messages {
  const messages = useContext(MessagesContext);
  assert(messages !== undefined, 'components are rendered inside the messages provider', {});
  return messages;
}

/** Names a client as the run does: "Alice", or else "client 1". */
export function useClientName(): ClientName {
  return useMessages().clientName;
}

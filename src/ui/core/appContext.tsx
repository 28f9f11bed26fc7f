/** The app's stores and services, created once per page and passed down by React context. None of them is a module singleton. */
import { createContext, type ReactNode, useContext } from 'react';
import { assert } from '../../base/index.ts';
import type { Messages } from '../../i18n/index.ts';
import type { Run } from '../../workers/index.ts';
import { type AppActions, createAppActions } from './actions/appActions.ts';
import { createScheduler, type Scheduler } from './rendering/frameScheduler.ts';
import { hasTask } from './stores/activity.ts';
import { type BranchStore, createBranches } from './stores/branches.ts';
import type { ConsoleRegistry } from './stores/consoleRegistry.ts';
import type { Sessions } from './stores/consoles.ts';
import { followViewMode } from './stores/followViewMode.ts';
import { createOverlayStore, type OverlayStore } from './stores/overlay.ts';
import { createPageState, type PageStateStore } from './stores/pageState.ts';
import { createPanels, hasOwnTab, type PanelId, type PanelStore, shownPanels } from './stores/panels.ts';
import { createRecent, type RecentStore } from './stores/recentRuns.ts';
import { revealOpenedContent } from './stores/revealOpenedContent.ts';
import { createRuns, isContinuation, type RunStore, type StartRun } from './stores/runs.ts';
import { createSelection, type Selectable, type SelectionStore } from './stores/selection.ts';
import { createSequenceStore, type SequenceStore } from './stores/sequence.ts';
import type { SettingsStore } from './stores/settings.ts';
import { createStageToolStore, type StageToolStore } from './stores/stageTool.ts';
import { createStoreView, type StoreViewStore } from './stores/storeView.ts';
import { syncSelectedBar } from './stores/syncSelectedBar.ts';
import { createToasts, type ToastStore } from './stores/toasts.ts';
import { createWorkbench, type WorkbenchStore } from './stores/workbench.ts';
import { createTokens, type Tokens } from './theme/cssTokens.ts';
import { PHONE } from './theme/mediaQueries.ts';

export interface AppServices {
  /** The root element of the document that the app is rendered in. */
  readonly root: HTMLElement;
  readonly settings: SettingsStore;
  readonly selection: SelectionStore;
  readonly toasts: ToastStore;
  readonly stageTool: StageToolStore;
  readonly pageState: PageStateStore;
  readonly runs: RunStore;
  readonly scheduler: Scheduler;
  readonly tokens: Tokens;
  readonly actions: AppActions;
  /** The registry of console sessions by run. The console is lazy-loaded and passes `make` once its chunk has arrived. */
  readonly consoles: (make: () => ConsoleRegistry) => ConsoleRegistry;
  /** A run's console sessions. Until its consoles exist, those that were attached to it. */
  readonly sessions: (run: Run) => Sessions | undefined;
  /** Attaches stored or imported sessions to a run, before its consoles are created. */
  readonly attachSessions: (attachment: { readonly run: Run; readonly sessions: Sessions | undefined }) => void;
  /** The branches of the current run. */
  readonly branches: BranchStore;
  /** Starts a branch at the displayed moment, and runs the action there. */
  readonly runInNewBranch: (act: () => void) => void;
  /** Which runs hold the user's work, and how to restore those that were replaced. */
  readonly recent: RecentStore;
  /** Which dialogs and banners are open. */
  readonly overlay: OverlayStore;
  /** Which panels are open, and which member they show. */
  readonly panels: PanelStore;
  /** Whether the Store replaces the log, and what is chosen in it. */
  readonly storeView: StoreViewStore;
  /** Shows the Store or the log, which share a place, or its tab on a phone. */
  readonly showRegion: (region: 'log' | 'store') => void;
  /** The workbench store: the active dock tab and the maximized region. */
  readonly workbench: WorkbenchStore;
  /** Opens a panel, or its tab on a phone. */
  readonly showPanel: (panel: PanelId) => void;
  /** Selects an item and shows the inspector, which takes the focus if it was closed. Without an item, the selection stays. */
  readonly inspect: (item?: Selectable) => void;
  /** Like `inspect`, but leaves a message or event to the Rules panel if that is open. */
  readonly showDetails: (item?: Selectable) => void;
  /** The range and filter of the sequence diagram and the event list. */
  readonly sequence: SequenceStore;
  /** `matchMedia` of the window that contains the page. */
  readonly media: (query: string) => MediaQueryList;
}

/** Creates and wires the stores of one page around its first run. */
export function createAppServices(root: HTMLElement, settings: SettingsStore, first: Run, start: StartRun): AppServices {
  const runs = createRuns(first, start);
  const toasts = createToasts();
  const stageTool = createStageToolStore();
  const pageState = createPageState();
  followViewMode(runs, pageState, settings);
  const scheduler = createScheduler();
  scheduler.attach(first);
  runs.subscribe(({ run }, before) => run !== before.run && scheduler.attach(run));
  runs.subscribe(({ run, activity }) => run.setHasTask(hasTask(activity)));
  const selection = createSelection();
  const panels = createPanels();
  const storeView = createStoreView();
  syncSelectedBar(storeView, selection, runs);
  const sequence = createSequenceStore();
  runs.subscribe((now, before) => {
    if (now.run === before.run) return;
    stageTool.getState().leaveSides();
    if (isContinuation(now, before)) now.run.setSpeed(before.run.state().chosenSpeed);
    else pageState.getState().followKey('');
  });
  // Selection, tool and editor refer to the cluster that was replaced.
  runs.subscribe(({ clusterKey }, before) => {
    if (clusterKey === before.clusterKey) return;
    selection.getState().clear();
    sequence.getState().setRange(undefined, 'activity');
    sequence.getState().setListFilter({ member: 0, text: '' });
    stageTool.getState().leave();
    panels.getState().showMember(0);
    storeView.getState().clearChoices();
    pageState.getState().setEditedAnnotation(undefined);
    // Its Undo would apply to the wrong run.
    const toast = toasts.getState().current;
    if (toast?.undo !== undefined && toast.button === undefined) toasts.getState().dismiss(toast.id);
  });
  const workbench = createWorkbench(settings);
  const branches = createBranches();
  revealOpenedContent(workbench, { runs, panels, storeView, pageState, branches, settings, selection });
  const runInNewBranch = (act: () => void) => {
    // Later actions belong to the branch, even the one that would advance the lesson.
    pageState.setState({ stepAction: undefined });
    void branches
      .getState()
      .loadManager()
      .then((manager) => manager?.startBranch(act));
  };
  let registry: ConsoleRegistry | undefined;
  const attached = new WeakMap<Run, Sessions>();
  // While a run replays its journal, its consoles have not resumed yet.
  const sessions = (run: Run) => (run.state().phase === 'starting' ? undefined : registry?.sessionsOf(run)) ?? attached.get(run);
  const recent = createRecent(runs, sessions);
  const actions = createAppActions({ runs, toasts, pageState, settings, scheduler, stageTool, runInNewBranch });
  const media = (query: string) => (root.ownerDocument.defaultView ?? window).matchMedia(query);
  const showPanel = (panel: PanelId) => {
    if (!media(PHONE).matches) return panels.getState().show(panel);
    if (!hasOwnTab(panel)) panels.getState().inspect(panel);
    pageState.getState().setTab(hasOwnTab(panel) ? panel : 'inspect');
  };
  const showRegion = (region: 'log' | 'store') => {
    if (media(PHONE).matches) return pageState.getState().setTab(region);
    storeView.getState().setShown(region === 'store');
    if (workbench.getState().maximized !== region) workbench.getState().restore();
  };
  const inspect = (item?: Selectable) => {
    if (item !== undefined) selection.getState().select(item);
    showPanel('inspector');
  };
  const showDetails = (item?: Selectable) => {
    if (item !== undefined) selection.getState().select(item);
    const type = selection.getState().selected?.type;
    const hasRules = !media(PHONE).matches && shownPanels(panels.getState()).includes('rules');
    if (!hasRules || (type !== 'flight' && type !== 'event')) inspect();
  };
  return {
    root,
    settings,
    selection,
    toasts,
    stageTool,
    pageState,
    runs,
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
    },
    branches,
    runInNewBranch,
    recent,
    overlay: createOverlayStore(),
    panels,
    storeView,
    showRegion,
    workbench,
    sequence,
    showPanel,
    inspect,
    showDetails,
    media,
  };
}

const AppContext = createContext<AppServices | undefined>(undefined);
const MessagesContext = createContext<Messages | undefined>(undefined);

export function AppProvider({ app, children }: { readonly app: AppServices; readonly children: ReactNode }) {
  return <AppContext value={app}>{children}</AppContext>;
}

export function MessagesProvider({ messages, children }: { readonly messages: Messages; readonly children?: ReactNode }) {
  return <MessagesContext value={messages}>{children}</MessagesContext>;
}

export function useApp(): AppServices {
  const app = useContext(AppContext);
  assert(app !== undefined, 'components are rendered inside the app context provider', {});
  return app;
}

/** The translations in the user's language: `useMessages().stage.leader`. */
export function useMessages(): Messages {
  const messages = useContext(MessagesContext);
  assert(messages !== undefined, 'components are rendered inside the messages provider', {});
  return messages;
}

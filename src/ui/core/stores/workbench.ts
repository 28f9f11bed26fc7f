/** The workbench store: what the dock shows, which region is maximized, and whether the log has progress markers. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import { DOCK_VIEWS, type DockView, type SettingsStore } from './settings.ts';

export const DOCK_TABS = ['console', ...DOCK_VIEWS] as const;
export type DockTab = (typeof DOCK_TABS)[number];

export const MAXIMIZABLE_REGIONS = ['stage', 'log', 'store', 'quorum', 'panel', 'dock'] as const;
export type MaximizableRegion = (typeof MAXIMIZABLE_REGIONS)[number];

export interface Workbench {
  /** The open tab other than the console. An open console hides it, unless `canStack` holds. */
  readonly dockView: DockView | undefined;
  /** Mirrors `open` of the current run's console store, which is lazy-loaded. The dock synchronizes the two. */
  readonly isConsoleOpen: boolean;
  /** Mirrors whether that store has two panes. */
  readonly isConsoleSplit: boolean;
  /** The steps to recover a cluster are shown. */
  readonly showsRecovery: boolean;
  /** The window is tall enough for the console above a view. */
  readonly canStack: boolean;
  readonly maximized: MaximizableRegion | undefined;
  /** The log marks the leader's nextIndex and matchIndex for each follower. */
  readonly showsProgress: boolean;
  /** Opens a tab, and restores the layout if another region is maximized. */
  showDockTab(tab: DockTab): void;
  /** Closes a visible tab; opens any other. */
  toggleDockTab(tab: DockTab): void;
  closeDock(): void;
  /** Opens a view on the page's initiative: an open console stays, and the choice is not persisted. Undefined: back to the user's choice. */
  revealDockView(view: DockView | undefined): void;
  setConsoleOpen(isOpen: boolean): void;
  setCanStack(canStack: boolean): void;
  setShowsProgress(showsProgress: boolean): void;
  /** Maximizing a closed dock opens its console. */
  toggleMaximized(region: MaximizableRegion): void;
  /** @returns whether a region was maximized */
  restore(): boolean;
}

export type WorkbenchStore = StoreApi<Workbench>;

/** The view that the dock shows, if any. */
export function visibleDockView({ dockView, isConsoleOpen, canStack }: Workbench): DockView | undefined {
  return isConsoleOpen && !canStack ? undefined : dockView;
}

/** The same, unless another region is maximized. */
export function uncoveredDockView(state: Workbench): DockView | undefined {
  return (state.maximized ?? 'dock') === 'dock' ? visibleDockView(state) : undefined;
}

export function isDockTabVisible(state: Workbench, tab: DockTab): boolean {
  return tab === 'console' ? state.isConsoleOpen : visibleDockView(state) === tab;
}

export function createWorkbench(settings: SettingsStore): WorkbenchStore {
  return createStore<Workbench>()((set, get) => {
    /** A dock that closes is no longer maximized. */
    const setTabs = (isConsoleOpen: boolean, dockView: DockView | undefined) => {
      const { maximized } = get();
      const isClosed = !isConsoleOpen && dockView === undefined;
      set({ isConsoleOpen, dockView, maximized: isClosed && maximized === 'dock' ? undefined : maximized });
    };
    const chooseTabs = (isConsoleOpen: boolean, dockView: DockView | undefined) => {
      if (dockView !== settings.getState().dockView) settings.getState().setDockView(dockView);
      setTabs(isConsoleOpen, dockView);
    };
    return {
      dockView: settings.getState().dockView,
      isConsoleOpen: false,
      isConsoleSplit: false,
      showsRecovery: false,
      canStack: false,
      maximized: undefined,
      showsProgress: false,
      showDockTab: (tab) => {
        const { canStack, dockView, isConsoleOpen, maximized, restore } = get();
        if (maximized !== 'dock') restore();
        if (tab === 'console') chooseTabs(true, canStack ? dockView : undefined);
        else chooseTabs(canStack && isConsoleOpen, tab);
      },
      toggleDockTab: (tab) => {
        const state = get();
        const isCovered = state.maximized !== undefined && state.maximized !== 'dock';
        if (isCovered || !isDockTabVisible(state, tab)) state.showDockTab(tab);
        else if (tab === 'console') chooseTabs(false, visibleDockView(state));
        else chooseTabs(state.isConsoleOpen, undefined);
      },
      closeDock: () => chooseTabs(false, undefined),
      revealDockView: (view) => setTabs(get().isConsoleOpen, view ?? settings.getState().dockView),
      setConsoleOpen: (isOpen) => setTabs(isOpen, get().dockView),
      setCanStack: (canStack) => set({ canStack }),
      setShowsProgress: (showsProgress) => set({ showsProgress }),
      toggleMaximized: (region) => {
        const { maximized, dockView, isConsoleOpen } = get();
        if (maximized === region) set({ maximized: undefined });
        else set({ maximized: region, isConsoleOpen: isConsoleOpen || (region === 'dock' && dockView === undefined) });
      },
      restore: () => {
        if (get().maximized === undefined) return false;
        set({ maximized: undefined });
        return true;
      },
    };
  });
}

/** The reducer of what the user has opened. An action is interpreted against the arrangement that the user sees. Pure. */

import { unreachable } from '../../../base/index.ts';
import type { Selectable } from '../stores/selection.ts';
import type { ViewMode } from '../views/drawnParts.ts';
import {
  type DockTab,
  type DockView,
  hasOwnTab,
  type MaximizableRegion,
  type PanelId,
  type StoreDetailsId,
} from '../views/viewIds.ts';
import { type Arrangement, isDockTabShown, isStoreShown } from './arrange.ts';
import { NEW_CLUSTER, NO_DETAILS, NO_STORE_CHOICES, NO_VIEWS, type Opened, type OpenedState, type SelectedBar } from './opened.ts';
import type { ViewRequest } from './requests.ts';

export type OpenedAction =
  | ({ readonly type: 'set' } & Partial<Opened>)
  /** @param dockView the stored one, which returns with Detailed */
  | { readonly type: 'chooseView'; readonly viewMode: ViewMode; readonly dockView: DockView | undefined }
  /** Chooses Simple for the user's own cluster, whatever is on the page. */
  | { readonly type: 'preferSimple' }
  | { readonly type: 'showRegion'; readonly region: 'stage' | 'log' | 'store' }
  | { readonly type: 'showPanel' | 'togglePanel' | 'closePanel'; readonly panel: PanelId }
  | { readonly type: 'toggleStoreDetails'; readonly details: StoreDetailsId }
  | { readonly type: 'showDockTab' | 'toggleDockTab'; readonly tab: DockTab }
  /** Unlike the console's tab, the prompt only covers a dock view. */
  | { readonly type: 'setConsoleOpen'; readonly isOpen: boolean }
  | { readonly type: 'toggleMaximized'; readonly region: MaximizableRegion }
  /** @param revision that of the item, if it is a revision or a log entry */
  | { readonly type: 'select'; readonly item: Selectable | undefined; readonly revision?: number | undefined }
  | { readonly type: 'selectBar'; readonly bar: SelectedBar | undefined }
  | { readonly type: 'toggleStore' | 'closeAll' };

const SIMPLE = { viewMode: 'simple', ...NO_DETAILS, ...NO_STORE_CHOICES } as const;

/** Writes the change to each request's override, from the innermost one up to the first that isolates, or else also to `own`. */
export function reduce(
  state: OpenedState,
  action: OpenedAction,
  shown: Arrangement,
  requests: readonly ViewRequest[],
): OpenedState {
  const change = changeOf(action, shown);
  if (action.type === 'preferSimple') return { ...state, own: { ...state.own, ...change } };
  const isolating = requests.findLastIndex(({ isolates }) => isolates);
  const overridden = requests.slice(Math.max(0, isolating)).map(({ key }) => [key, { ...state.overrides[key], ...change }]);
  // The console is stored with its run, which is then the activity's.
  const { isConsoleOpen = state.own.isConsoleOpen } = change;
  const own = { ...state.own, ...(isolating === -1 && change), isConsoleOpen };
  return { ...state, own, overrides: { ...state.overrides, ...Object.fromEntries(overridden) } };
}

/** Drops the overrides of the requests that have ended, and the choices that refer to another run than the user's. */
export function followRequests(state: OpenedState, requests: readonly ViewRequest[], runId: string): OpenedState {
  const overrides = Object.entries(state.overrides).filter(([key]) => requests.some((request) => request.key === key));
  const hasOtherRun = runId !== state.runId && !requests.some(({ isolates }) => isolates);
  if (!hasOtherRun && overrides.length === Object.keys(state.overrides).length) return state;
  return {
    ...state,
    overrides: Object.fromEntries(overrides),
    ...(hasOtherRun && { own: { ...state.own, ...NEW_CLUSTER }, runId }),
  };
}

/** A request may outlast a cluster, as a challenge does its attempts. @param isConsoleOpen as stored with the new run */
export function replaceCluster({ own, overrides, runId }: OpenedState, isConsoleOpen: boolean): OpenedState {
  const lasting = (changes: Partial<Opened>) =>
    Object.fromEntries(Object.entries(changes).filter(([field]) => !(field in NEW_CLUSTER) && field !== 'isConsoleOpen'));
  const kept = Object.entries(overrides).map(([key, changes]) => [key, lasting(changes)]);
  return { own: { ...own, isConsoleOpen }, overrides: Object.fromEntries(kept), runId };
}

function changeOf(action: OpenedAction, shown: Arrangement): Partial<Opened> {
  switch (action.type) {
    case 'set': {
      const { type: _, ...change } = action;
      return change;
    }
    case 'chooseView':
      return action.viewMode === 'simple' ? SIMPLE : { viewMode: 'detailed', dockView: shown.dockView ?? action.dockView };
    case 'preferSimple':
      return SIMPLE;
    case 'showRegion':
      return showRegion(action.region, shown);
    case 'toggleStore':
      return showRegion(isStoreShown(shown) ? 'log' : 'store', shown);
    case 'toggleStoreDetails':
      return isStoreShown(shown) && action.details === shown.storeDetails
        ? { storeDetails: undefined }
        : { ...(!isStoreShown(shown) && showRegion('store', shown)), storeDetails: action.details, focusTarget: 'details' };
    case 'showPanel':
      return showPanel(action.panel, shown);
    case 'togglePanel':
      return shown.panels.includes(action.panel) ? closePanel(action.panel, shown) : showPanel(action.panel, shown);
    case 'closePanel':
      return closePanel(action.panel, shown);
    case 'showDockTab':
      return showDockTab(action.tab, shown);
    case 'toggleDockTab':
      return isDockTabShown(shown, action.tab) ? closeDockTab(action.tab, shown) : showDockTab(action.tab, shown);
    case 'setConsoleOpen': {
      const closesDock = !action.isOpen && shown.maximized === 'dock' && shown.dockView === undefined;
      return { isConsoleOpen: action.isOpen, ...(closesDock && { maximized: undefined }) };
    }
    case 'toggleMaximized':
      return action.region === shown.maximized ? { maximized: undefined } : maximize(action.region, shown);
    case 'select':
      // A bar stays selected with its revision and with its log entry.
      return { selected: action.item, ...(action.revision !== shown.selectedBar?.modRevision && { selectedBar: undefined }) };
    case 'selectBar': {
      const selected = action.bar && ({ type: 'revision', revision: action.bar.modRevision } as const);
      // A selected request stays drawn while its bars are examined.
      return { selectedBar: action.bar, ...(shown.selected?.type !== 'call' && { selected }) };
    }
    case 'closeAll':
      return { ...NO_VIEWS, isConsoleOpen: false };
    default:
      return unreachable(action);
  }
}

function showRegion(region: 'stage' | 'log' | 'store', { isPhone, maximized }: Arrangement): Partial<Opened> {
  if (isPhone) return { phoneTab: region };
  if (region === 'stage') return maximized === 'stage' ? {} : { maximized: undefined };
  // The Store and the log share a place, which stays maximized when they are switched.
  return { showsStore: region === 'store', maximized: maximized === 'log' || maximized === 'store' ? region : undefined };
}

function showPanel(panel: PanelId, shown: Arrangement): Partial<Opened> {
  if (shown.isPhone) return hasOwnTab(panel) ? { phoneTab: panel } : { phoneTab: 'inspect', phonePanel: panel };
  const maximized = shown.maximized === 'panel' ? 'panel' : undefined;
  if (shown.panels.includes(panel)) return { maximized };
  // Below the log of a short window, a panel takes the place of the console's output, unless it inspects a command there.
  const hasRoom = shown.canStack || shown.maxPanels > 1 || shown.showsStore;
  const keepsConsole = hasRoom || (panel === 'inspector' && shown.selected?.type === 'call');
  const panels = [...shown.panels, panel].slice(-shown.maxPanels);
  return { panels, maximized, focusTarget: panel, ...(!keepsConsole && { isConsoleOpen: false }) };
}

function closePanel(panel: PanelId, { panels, maximized }: Arrangement): Partial<Opened> {
  const others = panels.filter((other) => other !== panel);
  return { panels: others, focusTarget: undefined, ...(maximized === 'panel' && others.length === 0 && { maximized: undefined }) };
}

/** Unless the window can stack them, the console and a view replace each other. */
function showDockTab(tab: DockTab, { isPhone, canStack, maximized }: Arrangement): Partial<Opened> {
  if (isPhone) return tab === 'console' ? { phoneTab: 'stage', isConsoleOpen: true } : { phoneTab: 'time', dockView: tab };
  const restored = maximized === 'dock' ? {} : { maximized: undefined };
  if (tab === 'console') return { ...restored, isConsoleOpen: true, ...(!canStack && { dockView: undefined }) };
  return { ...restored, dockView: tab, ...(!canStack && { isConsoleOpen: false }) };
}

function closeDockTab(tab: DockTab, { isPhone, isConsoleOpen, dockView }: Arrangement): Partial<Opened> {
  if (isPhone) return tab === 'console' ? { isConsoleOpen: false } : { phoneTab: 'stage' };
  if (tab === 'console' && dockView !== undefined) return { isConsoleOpen: false };
  if (tab !== 'console' && isConsoleOpen) return { dockView: undefined };
  return { dockView: undefined, isConsoleOpen: false, maximized: undefined };
}

/** Maximizing a closed dock opens its console. */
function maximize(region: MaximizableRegion, { dockView }: Arrangement): Partial<Opened> {
  if (region === 'dock') return { maximized: region, ...(dockView === undefined && { isConsoleOpen: true }) };
  return region === 'stage' || region === 'panel' ? { maximized: region } : { maximized: region, showsStore: region === 'store' };
}

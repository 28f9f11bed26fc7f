/** The reducer of what the user has opened. An action is interpreted against the arrangement that the user sees. Pure. */

import { unreachable } from '../../../base/index.ts';
import type { Selectable } from '../stores/selection.ts';
import type { ViewMode } from '../views/drawnParts.ts';
import {
  hasOwnTab,
  isTimeView,
  type MaximizableRegion,
  type PanelId,
  type StoreDetailsId,
  type TimeView,
  type ViewId,
} from '../views/viewIds.ts';
import { type Arrangement, isViewShown } from './arrange.ts';
import {
  closeDetails,
  NEW_CLUSTER,
  NO_CONSOLE_CHOICE,
  NO_STORE_CHOICES,
  NO_VIEWS,
  type Opened,
  type OpenedState,
  type SelectedBar,
} from './opened.ts';
import type { ViewRequest } from './requests.ts';
import { followWhy } from './why.ts';

export type OpenedAction =
  | ({ readonly type: 'set' } & Partial<Opened>)
  /** @param timeView the stored one, which returns with Detailed */
  | { readonly type: 'chooseView'; readonly viewMode: ViewMode; readonly timeView: TimeView | undefined }
  /** Chooses Simple for the user's own cluster, whatever is on the page. */
  | { readonly type: 'preferSimple' }
  /** The page has started with a stored run whose console was closed. An activity may still open it. */
  | { readonly type: 'restoreClosedConsole' }
  /** The user has returned to a run, which they left in this state. */
  | { readonly type: 'restore'; readonly state: OpenedState }
  /** The user's changes to the current requests, from before a reload. */
  | { readonly type: 'restoreOverrides'; readonly overrides: OpenedState['overrides'] }
  | { readonly type: 'showRegion'; readonly region: 'stage' | ViewId }
  /** Shows a view, or returns from it to the log. */
  | { readonly type: 'toggleView'; readonly view: ViewId }
  | { readonly type: 'showPanel' | 'togglePanel' | 'closePanel'; readonly panel: PanelId }
  | { readonly type: 'toggleStoreDetails'; readonly details: StoreDetailsId }
  | { readonly type: 'setConsoleOpen'; readonly isOpen: boolean }
  | { readonly type: 'toggleMaximized'; readonly region: MaximizableRegion }
  | {
      readonly type: 'select';
      readonly item: Selectable | undefined;
      /** That of the item, if it is a revision or a log entry. */
      readonly revision?: number | undefined;
      /** The item is selected only for the inspector to show it, as by a link in an answer. */
      readonly isForInspector?: boolean;
    }
  | { readonly type: 'selectBar'; readonly bar: SelectedBar | undefined }
  | { readonly type: 'closeAll' };

/** Writes the change to each request's override, from the innermost one up to the first that isolates, or else also to `own`. */
export function reduce(
  state: OpenedState,
  action: OpenedAction,
  shown: Arrangement,
  requests: readonly ViewRequest[],
): OpenedState {
  if (action.type === 'preferSimple') return { ...state, own: { ...state.own, ...chooseSimple(state.own) } };
  if (action.type === 'restoreClosedConsole') return { ...state, hasConsoleChoice: true, prefersClosedConsole: true };
  if (action.type === 'restore') return { ...action.state, overrides: state.overrides };
  if (action.type === 'restoreOverrides') return { ...state, overrides: mergeOverrides(action.overrides, state.overrides) };
  // A console that fills its column stays open when a view joins it.
  const keptConsole = shown.desktop.column === 'console' && shown.isConsoleFixed && !shown.isPhone && { isConsoleOpen: true };
  const change = { ...keptConsole, ...followWhy(changeOf(action, shown), action, shown) };
  const isolating = requests.findLastIndex(({ isolates }) => isolates);
  const overridden = requests.slice(Math.max(0, isolating)).map(({ key }) => [key, { ...state.overrides[key], ...change }]);
  // The console is stored with its run, which is then the activity's.
  const { isConsoleOpen = state.own.isConsoleOpen } = change;
  const own = { ...state.own, ...(isolating === -1 && change), isConsoleOpen };
  const choice = action.type === 'closeAll' ? NO_CONSOLE_CHOICE : consoleChoiceOf(change, isolating !== -1);
  return { ...state, ...choice, own, overrides: { ...state.overrides, ...Object.fromEntries(overridden) } };
}

function mergeOverrides(older: OpenedState['overrides'], newer: OpenedState['overrides']): OpenedState['overrides'] {
  return Object.fromEntries(Object.keys({ ...older, ...newer }).map((key) => [key, { ...older[key], ...newer[key] }]));
}

function consoleChoiceOf({ isConsoleOpen }: Partial<Opened>, isIsolated: boolean): Partial<OpenedState> {
  if (isConsoleOpen === undefined) return {};
  return { hasConsoleChoice: true, ...(!isIsolated && { prefersClosedConsole: !isConsoleOpen }) };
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

/**
 * A request may outlast a cluster, as a challenge does its attempts.
 * @param isConsoleOpen as stored with the new run
 */
export function replaceCluster(state: OpenedState, isConsoleOpen: boolean | undefined): OpenedState {
  const lasting = (changes: Partial<Opened>) =>
    Object.fromEntries(Object.entries(changes).filter(([field]) => !(field in NEW_CLUSTER) && field !== 'isConsoleOpen'));
  const kept = Object.entries(state.overrides).map(([key, changes]) => [key, lasting(changes)]);
  return {
    ...state,
    own: { ...state.own, isConsoleOpen: isConsoleOpen ?? false },
    hasConsoleChoice: isConsoleOpen !== undefined || state.prefersClosedConsole,
    overrides: Object.fromEntries(kept),
  };
}

function changeOf(
  action: Exclude<OpenedAction, { type: 'preferSimple' | 'restoreClosedConsole' | 'restore' | 'restoreOverrides' }>,
  shown: Arrangement,
): Partial<Opened> {
  switch (action.type) {
    case 'set': {
      const { type: _, ...change } = action;
      return change;
    }
    case 'chooseView':
      if (action.viewMode === 'simple') return chooseSimple(shown);
      return { viewMode: 'detailed', ...(shown.view === 'log' && action.timeView && { view: action.timeView }) };
    case 'showRegion':
      return showRegion(action.region, shown);
    case 'toggleView':
      if (!isViewShown(shown, action.view)) return showRegion(action.view, shown);
      return showRegion(shown.isPhone && isTimeView(action.view) ? 'stage' : 'log', shown);
    case 'toggleStoreDetails':
      return isViewShown(shown, 'store') && action.details === shown.storeDetails
        ? { storeDetails: undefined }
        : { ...showRegion('store', shown), storeDetails: action.details, focusTarget: 'details' };
    case 'showPanel':
      return showPanel(action.panel, shown);
    case 'togglePanel':
      return shown.panels.includes(action.panel) ? closePanel(action.panel, shown) : showPanel(action.panel, shown);
    case 'closePanel':
      return closePanel(action.panel, shown);
    case 'setConsoleOpen':
      return { isConsoleOpen: action.isOpen, ...(!action.isOpen && shown.maximized === 'console' && { maximized: undefined }) };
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

function chooseSimple(opened: Opened): Partial<Opened> {
  return { viewMode: 'simple', ...closeDetails(opened), ...NO_STORE_CHOICES };
}

function showRegion(region: 'stage' | ViewId, { isPhone, maximized, desktop }: Arrangement): Partial<Opened> {
  if (isPhone) return isTimeView(region) ? { phoneTab: 'time', view: region } : { phoneTab: region };
  if (region === 'stage') return maximized === 'stage' ? {} : { maximized: undefined };
  // The tabs share a place, which stays maximized when they are switched.
  const isPanelTab = desktop.panels === 'instead';
  const staysMaximized = maximized === (isPanelTab ? 'panel' : 'view');
  const wouldBeCovered = isPanelTab || (desktop.isLowForAnswer && region !== 'log');
  return { view: region, maximized: staysMaximized ? 'view' : undefined, ...(wouldBeCovered && { panels: [] }) };
}

function showPanel(panel: PanelId, shown: Arrangement): Partial<Opened> {
  if (shown.isPhone) return hasOwnTab(panel) ? { phoneTab: panel } : { phoneTab: 'inspect', phonePanel: panel };
  const maximized = shown.maximized === 'panel' ? 'panel' : undefined;
  if (shown.panels.includes(panel)) return { maximized };
  const panels = [...shown.panels, panel].slice(-shown.maxPanels);
  return { panels, maximized, focusTarget: panel };
}

function closePanel(panel: PanelId, { panels, maximized }: Arrangement): Partial<Opened> {
  const others = panels.filter((other) => other !== panel);
  return { panels: others, focusTarget: undefined, ...(maximized === 'panel' && others.length === 0 && { maximized: undefined }) };
}

/** A region that is not shown is opened first. */
function maximize(region: MaximizableRegion, shown: Arrangement): Partial<Opened> {
  if (region === 'console') return { maximized: region, isConsoleOpen: true };
  if (region === 'quorum') return { maximized: region, view: 'log' };
  return { maximized: region === 'view' && shown.desktop.panels === 'instead' ? 'panel' : region };
}

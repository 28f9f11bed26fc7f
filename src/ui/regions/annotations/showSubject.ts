/** Brings a subject into view, without moving the focus. The layout gives it room, and `subject.css` outlines it. */
import type { ShownView } from '../../../workers/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import { PHONE } from '../../core/hooks.ts';
import { isPanel, type PanelId } from '../../core/stores/panels.ts';
import { isSameSelectable, type Selectable } from '../../core/stores/selection.ts';
import { isStoreDetails, type StoreView } from '../../core/stores/storeView.ts';
import { isTallView, type Subject } from '../../core/stores/subject.ts';
import type { DockTab } from '../../core/stores/workbench.ts';

type Stores = Pick<AppServices, 'pageState' | 'panels' | 'selection' | 'sequence' | 'settings' | 'storeView' | 'workbench'> & {
  readonly media: (query: string) => { readonly matches: boolean };
};

/** The function that undoes the subject which is shown now. */
const currentUndo = new WeakMap<Stores['pageState'], () => void>();

/**
 * On a phone, its view takes the place of the cluster diagram, because the text is not visible on another tab. An earlier subject is
 * undone first: a caption of a replaced run unmounts only after the next run has shown its own.
 *
 * @returns a function that undoes it, except for what the user has changed since
 */
export function showSubject(app: Stores, subject: Subject): () => void {
  const { pageState, panels, selection, sequence } = app;
  const { region, show } = subject;
  const member = show?.member ?? 0;
  const selected = show && selectableOf(show);
  currentUndo.get(pageState)?.();
  const memberBefore = panels.getState().member;
  selection.getState().select(selected);
  panels.setState({ member, highlightedLine: show?.line });
  if (region === 'sequence') sequence.getState().setRange(undefined, 'activity');
  pageState.setState({ subject, tab: 'stage' });
  const isPhone = app.media(PHONE).matches;
  // The chart shows watches and leases, but only the table names a key's create_revision.
  const details = isPhone && subject.details === 'keys' && app.media('(min-height: 600px)').matches ? subject.details : undefined;
  const storeChoices = { member, details, revision: undefined, selectedBar: undefined };
  const resetStore = region === 'store' ? setStoreView(app, storeChoices) : undefined;
  const close = isPhone ? undefined : open(app, subject);
  const undo = () => {
    if (currentUndo.get(pageState) !== undo) return;
    currentUndo.delete(pageState);
    close?.();
    resetStore?.();
    pageState.setState({ subject: undefined });
    panels.setState((now) => ({ member: now.member === member ? memberBefore : now.member, highlightedLine: undefined }));
    if (isSameSelectable(selection.getState().selected, selected)) selection.getState().select(undefined);
  };
  currentUndo.set(pageState, undo);
  return undo;
}

function open(app: Stores, { region, details, needsLog }: Subject): (() => void) | undefined {
  const { maximized, restore, canStack, isConsoleOpen } = app.workbench.getState();
  if (maximized !== region) restore();
  if (region === 'stage') return undefined;
  if (region === 'log') return setStoreView(app, { isShown: false });
  // The Store or a panel would take their place in the right column.
  if (region === 'needed' || isTallView(region)) return undoAll(setStoreView(app, { isShown: false }), setPanels(app, []));
  if (region !== 'store') return openView(app, region);
  // A table must leave the chart its height.
  const hasTallControls = app.pageState.getState().drawn.prompt && (isConsoleOpen || app.settings.getState().isPresentationMode);
  const hasRoom = !needsLog && (canStack || !hasTallControls);
  return openStore(app, hasRoom ? details : undefined);
}

/** Opens the Store, a panel or a tab of the dock. @returns a function that closes it, unless the user has changed them since */
export function openView(app: Stores, view: ShownView['view']): () => void {
  if (view === 'store' || isStoreDetails(view)) return openStore(app);
  if (!isPanel(view)) return openDockTab(app, view);
  const { open, maxShown } = app.panels.getState();
  return setPanels(app, [...open.filter((other) => other !== view), view].slice(-maxShown));
}

function openStore(app: Stores, details?: StoreView['details']): () => void {
  return undoAll(setStoreView(app, { isShown: true, details }), setPanels(app, []));
}

function undoAll(...undos: readonly (() => void)[]): () => void {
  return () => {
    for (const undo of undos) undo();
  };
}

function setStoreView({ storeView }: Stores, change: Partial<StoreView>): () => void {
  const before = storeView.getState();
  storeView.setState(change);
  return () => {
    const fields = Object.keys(change) as (keyof StoreView)[]; // `change` has no other keys
    for (const field of fields) if (storeView.getState()[field] === change[field]) storeView.setState({ [field]: before[field] });
  };
}

function setPanels({ panels }: Stores, open: readonly PanelId[]): () => void {
  const before = panels.getState().open;
  panels.setState({ open });
  return () => {
    if (panels.getState().open === open) panels.setState({ open: before });
  };
}

function openDockTab({ workbench }: Stores, tab: DockTab): () => void {
  const { isConsoleOpen, dockView, canStack } = workbench.getState();
  const opened =
    tab === 'console' ? { isConsoleOpen: true, dockView } : { isConsoleOpen: isConsoleOpen && canStack, dockView: tab };
  workbench.setState(opened);
  return () => {
    const now = workbench.getState();
    if (now.isConsoleOpen !== opened.isConsoleOpen || now.dockView !== opened.dockView || now.maximized === 'dock') return;
    workbench.setState({ isConsoleOpen, dockView });
  };
}

function selectableOf({ view, member, entry, call, message }: ShownView): Selectable | undefined {
  if (entry !== undefined) return { type: 'entry', ...entry };
  if (call !== undefined) return { type: 'call', call };
  if (message !== undefined) return { type: 'flight', flight: message.id, sentAt: message.sentAt };
  return view === 'inspector' && member !== undefined ? { type: 'member', member } : undefined;
}

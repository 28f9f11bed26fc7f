/** Changes the workbench so that it shows a panel, Store, editor, lesson or branch that has just opened. */

import type { BranchStore } from './branches.ts';
import type { PageStateStore } from './pageState.ts';
import type { PanelStore } from './panels.ts';
import type { RunStore } from './runs.ts';
import type { SelectionStore } from './selection.ts';
import type { SettingsStore } from './settings.ts';
import type { StoreViewStore } from './storeView.ts';
import type { WorkbenchStore } from './workbench.ts';

interface ContentStores {
  readonly settings: SettingsStore;
  readonly selection: SelectionStore;
  readonly runs: RunStore;
  readonly panels: PanelStore;
  readonly storeView: StoreViewStore;
  readonly pageState: PageStateStore;
  readonly branches: BranchStore;
}

export function revealOpenedContent(
  workbench: WorkbenchStore,
  { runs, panels, storeView, pageState, branches, settings, selection }: ContentStores,
): void {
  panels.subscribe(({ open, focusTarget, maxShown }, before) => {
    const hasOpened = open.some((panel) => !before.open.includes(panel));
    if (workbench.getState().maximized === 'panel' ? open.length === 0 : hasOpened) workbench.getState().restore();
    // Below the log of a short window, a panel that the user opens takes the place of the console's output.
    const hasRoom = workbench.getState().canStack || maxShown > 1 || storeView.getState().isShown;
    const inspectsCommand = focusTarget === 'inspector' && selection.getState().selected?.type === 'call';
    if (hasOpened && focusTarget !== undefined && !hasRoom && !inspectsCommand) workbench.getState().setConsoleOpen(false);
  });
  // The Store and the log share a place, which stays maximized when they are switched.
  storeView.subscribe(({ isShown }) => {
    const [shown, hidden] = isShown ? (['store', 'log'] as const) : (['log', 'store'] as const);
    if (workbench.getState().maximized === hidden) workbench.setState({ maximized: shown });
  });
  workbench.subscribe(({ maximized }) => {
    if (maximized === 'store' || maximized === 'log' || maximized === 'quorum')
      storeView.getState().setShown(maximized === 'store');
  });
  const revealHeadline = () => workbench.getState().maximized !== 'stage' && workbench.getState().restore();
  pageState.subscribe(({ editedAnnotation }, before) => editedAnnotation && !before.editedAnnotation && revealHeadline());
  runs.subscribe(({ activity }, before) => activity.type === 'lesson' && before.activity.type !== 'lesson' && revealHeadline());
  branches.subscribe(({ pending, tree }, before) => {
    const { drawn } = pageState.getState();
    const hasStarted = pending === undefined && before.pending?.run.state().phase === 'ready';
    // In a lesson every action starts a branch, and on a projector the cluster needs the height.
    const opensTimeline = drawn.timeline && runs.getState().activity.type !== 'lesson' && !settings.getState().isPresentationMode;
    if (hasStarted && opensTimeline) workbench.getState().revealDockView('timeline');
    else if (drawn.panels && tree === undefined && before.tree !== undefined) workbench.getState().revealDockView(undefined);
  });

  /** A picture without the Panels button starts without panels and views, except its subject. The stored view returns with the button. */
  function followPanelsButton(): void {
    const { drawn, subject } = pageState.getState();
    const { dockView, revealDockView, restore } = workbench.getState();
    if (drawn.panels) revealDockView(dockView);
    else {
      restore();
      if (dockView !== subject?.region) workbench.setState({ dockView: undefined });
      // A lesson closes and reopens the user's panels itself.
      if (subject === undefined && runs.getState().activity.type !== 'lesson') panels.setState({ open: [] });
    }
  }
  pageState.subscribe(({ drawn }, before) => drawn.panels !== before.drawn.panels && followPanelsButton());
  followPanelsButton();
}

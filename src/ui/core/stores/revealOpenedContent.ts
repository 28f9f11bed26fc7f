/** Changes the workbench so that it shows a panel, Store, editor, lesson or branch that has just opened. */

import type { BranchStore } from './branches.ts';
import type { PageStateStore } from './pageState.ts';
import type { PanelStore } from './panels.ts';
import type { RunStore } from './runs.ts';
import type { StoreViewStore } from './storeView.ts';
import type { WorkbenchStore } from './workbench.ts';

interface ContentStores {
  readonly runs: RunStore;
  readonly panels: PanelStore;
  readonly storeView: StoreViewStore;
  readonly pageState: PageStateStore;
  readonly branches: BranchStore;
}

export function revealOpenedContent(
  workbench: WorkbenchStore,
  { runs, panels, storeView, pageState, branches }: ContentStores,
): void {
  panels.subscribe(({ open }, before) => {
    const hasOpened = open.some((panel) => !before.open.includes(panel));
    if (workbench.getState().maximized === 'panel' ? open.length === 0 : hasOpened) workbench.getState().restore();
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
    // In a lesson every action starts a branch, so the badge on the dock's tab has to do.
    const hasStarted = pending === undefined && before.pending?.run.state().phase === 'ready';
    if (hasStarted && runs.getState().activity.type !== 'lesson') workbench.getState().revealDockView('timeline');
    else if (tree === undefined && before.tree !== undefined) workbench.getState().revealDockView(undefined);
  });
}

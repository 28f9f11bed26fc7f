/** Changes the workbench so that it shows a panel, editor, lesson or branch that has just opened. */
import type { BranchStore } from './branches.ts';
import type { PageStateStore } from './pageState.ts';
import type { PanelStore } from './panels.ts';
import type { WorkbenchStore } from './workbench.ts';

interface ContentStores {
  readonly panels: PanelStore;
  readonly pageState: PageStateStore;
  readonly branches: BranchStore;
}

export function revealOpenedContent(workbench: WorkbenchStore, { panels, pageState, branches }: ContentStores): void {
  panels.subscribe(({ open }, before) => {
    const hasOpened = open.some((panel) => !before.open.includes(panel));
    if (workbench.getState().maximized === 'panel' ? open.length === 0 : hasOpened) workbench.getState().restore();
  });
  pageState.subscribe(({ editedAnnotation, guide }, before) => {
    const hasOpened = (editedAnnotation && !before.editedAnnotation) || (guide && !before.guide);
    if (hasOpened && workbench.getState().maximized !== 'stage') workbench.getState().restore();
  });
  branches.subscribe(({ pending, tree }, before) => {
    // In a lesson every action starts a branch, so the badge on the dock's tab has to do.
    const hasStarted = pending === undefined && before.pending?.run.state().phase === 'ready';
    if (hasStarted && pageState.getState().guide === undefined) workbench.getState().revealDockView('timeline');
    else if (tree === undefined && before.tree !== undefined) workbench.getState().revealDockView(undefined);
  });
}

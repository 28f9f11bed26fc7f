/** Shows and hides the Store, in the desktop's layout or the phone's. */
import { isWorkloadCall } from '../../view/index.ts';
import type { AppServices } from './appContext.tsx';
import { PHONE } from './theme/mediaQueries.ts';

export function isStoreVisible({ media, pageState, storeView, workbench }: AppServices): boolean {
  if (media(PHONE).matches) return pageState.getState().tab === 'store';
  return storeView.getState().isShown && (workbench.getState().maximized ?? 'store') === 'store';
}

export function toggleStore(app: AppServices): void {
  app.showRegion(isStoreVisible(app) ? 'log' : 'store');
}

export function showCallInStore({ selection, showRegion, storeView }: AppServices, call: number): void {
  storeView.getState().clearChoices();
  selection.getState().select({ type: 'call', call });
  showRegion('store');
}

/** Keeps the current selection only until the next command is sent, so that the chart goes on to draw that. */
export function deselectAtNextCommand({ runs, selection }: AppServices): void {
  const { run } = runs.getState();
  const { selected } = selection.getState();
  const newestCall = () =>
    run.publishedFrame().calls.findLast(({ id, isBackground }) => !isWorkloadCall(id) && !isBackground)?.id ?? 0;
  const before = Math.max(selected?.type === 'call' ? selected.call : 0, newestCall());
  const unsubscribe = run.subscribe(() => {
    const isSelected = selection.getState().selected === selected;
    if (isSelected && newestCall() <= before) return;
    unsubscribe();
    if (isSelected) selection.getState().select(undefined);
  });
}

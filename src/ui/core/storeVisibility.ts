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

/** The request stays selected only until the next one is sent, so that the chart goes on to draw that. */
export function showCallInStore({ runs, selection, showRegion, storeView }: AppServices, call: number): void {
  const { run } = runs.getState();
  storeView.getState().clearChoices();
  selection.getState().select({ type: 'call', call });
  showRegion('store');
  const { selected } = selection.getState();
  const newestCall = () => run.publishedFrame().calls.findLast(({ id }) => !isWorkloadCall(id))?.id ?? 0;
  const before = Math.max(call, newestCall());
  const unsubscribe = run.subscribe(() => {
    if (newestCall() <= before) return;
    unsubscribe();
    if (selection.getState().selected === selected) selection.getState().select(undefined);
  });
}

/** Whether the Store is on screen, in the desktop's layout or the phone's. */
import type { AppServices } from './appContext.tsx';
import { PHONE } from './theme/mediaQueries.ts';

export function isStoreVisible({ media, pageState, storeView, workbench }: AppServices): boolean {
  if (media(PHONE).matches) return pageState.getState().tab === 'store';
  return storeView.getState().isShown && (workbench.getState().maximized ?? 'store') === 'store';
}

export function toggleStore(app: AppServices): void {
  app.showRegion(isStoreVisible(app) ? 'log' : 'store');
}

/** The user's panels and Store, which a lesson closes at its start and reopens at its end. */
import type { AppServices } from '../../core/appContext.tsx';
import type { PanelId } from '../../core/stores/panels.ts';

type Stores = Pick<AppServices, 'panels' | 'storeView'>;

interface OpenViews {
  readonly panels: readonly PanelId[];
  readonly showsStore: boolean;
}

export const NO_VIEWS: OpenViews = { panels: [], showsStore: false };

export function openViewsOf({ panels, storeView }: Stores): OpenViews {
  return { panels: panels.getState().open, showsStore: storeView.getState().isShown };
}

export function setOpenViews({ panels, storeView }: Stores, views: OpenViews): void {
  panels.setState({ open: views.panels, focusTarget: undefined });
  storeView.getState().setShown(views.showsStore);
}

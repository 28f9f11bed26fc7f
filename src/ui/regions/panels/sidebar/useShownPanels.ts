/** Hooks that decide where open panels go at the current window width, and which of them fit. */

import { shallow } from 'zustand/vanilla/shallow';
import { useMedia, usePanels, useSettings } from '../../../core/hooks.ts';
import type { PanelId } from '../../../core/stores/panels.ts';

/** Where open panels go in the desktop layout. */
export type SidebarLayout =
  /** In place of the log's column, with a compact log below. */
  | 'instead'
  /** In the log's column, below the log. */
  | 'under'
  /** In a column of their own. */
  | 'beside';

/** Chooses the layout by the window's width. */
export function useSidebarLayout(): SidebarLayout {
  const isPresenting = useSettings((settings) => settings.hall);
  // Presentation mode enlarges everything, so its breakpoints are larger too.
  const beside = useMedia(isPresenting ? '(min-width: 2400px)' : '(min-width: 1600px)');
  const under = useMedia(isPresenting ? '(min-width: 2160px)' : '(min-width: 1440px)');
  return beside ? 'beside' : under ? 'under' : 'instead';
}

/** The open panels that fit, the most recently opened last. */
export function useShownPanels(): readonly PanelId[] {
  return usePanels((state) => state.open.slice(-state.maxShown), shallow);
}

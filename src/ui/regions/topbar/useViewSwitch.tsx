/** The switch "Simple | Detailed", as an item of a bar. A stop chooses its own parts, and has none. */
import type { BarItem } from '../../components/bar/Bar.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useIsOperatorView } from '../../core/disclosureContext.tsx';
import { useArrangement } from '../../core/hooks.ts';
import { VIEW_MODES, type ViewMode } from '../../core/views/drawnParts.ts';
import { removeUrlParams } from '../../persistence/removeUrlParams.ts';
import { priorityOf } from './priorities.ts';
import styles from './ViewSwitch.module.css';

export function useViewSwitch(): BarItem | undefined {
  const { topbar } = useMessages();
  const { arrangement, settings } = useApp();
  const current = useArrangement(({ isStop, viewMode }) => (isStop ? undefined : viewMode));
  if (useIsOperatorView() || current === undefined) return undefined;

  function choose(viewMode: ViewMode): void {
    arrangement.dispatch({ type: 'chooseView', viewMode, timeView: settings.getState().timeView });
    if (arrangement.getState().isIsolated) return;
    // A reload would bring the link's view back.
    if (settings.getState().linkedViewMode !== undefined) removeUrlParams(['view']);
    settings.getState().setViewMode(viewMode);
  }

  return {
    id: 'viewSwitch',
    shortenAt: priorityOf('padding'),
    hideAt: priorityOf('viewSwitch'),
    menuItems: () => VIEW_MODES.map((id) => ({ id, text: topbar.viewModes[id], chosen: id === current, choose: () => choose(id) })),
    content: (
      <fieldset className={styles.switch} aria-label={topbar.viewSwitch}>
        {VIEW_MODES.map((mode) => (
          <button key={mode} type="button" data-view-mode={mode} aria-pressed={mode === current} onClick={() => choose(mode)}>
            {topbar.viewModes[mode]}
          </button>
        ))}
      </fieldset>
    ),
  };
}

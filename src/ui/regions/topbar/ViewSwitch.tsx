/** The switch "Simple | Detailed". A stop chooses its own parts, and has none. */
import styles from '../../components/RegionSwitch.module.css';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useIsOperatorView } from '../../core/disclosureContext.tsx';
import { useArrangement } from '../../core/hooks.ts';
import { VIEW_MODES, type ViewMode } from '../../core/views/drawnParts.ts';
import { removeUrlParams } from '../../persistence/removeUrlParams.ts';

export function ViewSwitch({ className }: { readonly className: string | undefined }) {
  const { topbar } = useMessages();
  const { arrangement, settings } = useApp();
  const current = useArrangement(({ isStop, viewMode }) => (isStop ? undefined : viewMode));
  if (useIsOperatorView() || current === undefined) return undefined;

  function choose(viewMode: ViewMode): void {
    arrangement.dispatch({ type: 'chooseView', viewMode, dockView: settings.getState().dockView });
    if (arrangement.getState().isIsolated) return;
    // A reload would bring the link's view back.
    if (settings.getState().linkedViewMode !== undefined) removeUrlParams(['view']);
    settings.getState().setViewMode(viewMode);
  }

  return (
    <fieldset className={`${styles.switch} ${className}`} aria-label={topbar.viewSwitch}>
      {VIEW_MODES.map((mode) => (
        <button key={mode} type="button" data-view-mode={mode} aria-pressed={mode === current} onClick={() => choose(mode)}>
          {topbar.viewModes[mode]}
        </button>
      ))}
    </fieldset>
  );
}

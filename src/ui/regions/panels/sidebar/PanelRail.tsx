/**
 * The rail at the right edge: a toggle button for each panel, with its name and keyboard shortcut. A new user sees one
 * button that expands it, and presentation mode has no rail. The invariants are shown regardless while they have something to report.
 */

import { shallow } from 'zustand/vanilla/shallow';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { usePanels, useSettings } from '../../../core/hooks.ts';
import { PANEL_KEYS, PANELS, shownPanels } from '../../../core/stores/panels.ts';
import { useIsUsed, useShowControls } from '../../../core/useIsUsed.ts';
import { InvariantIndicator, useHasInvariantReport } from '../InvariantIndicator.tsx';
import { PANEL_TABLE } from '../panelTable.ts';
import { OutlineIcon } from '../shared/OutlineIcon.tsx';
import styles from './PanelRail.module.css';

const PANELS_ICON = 'M3 4h14v12h-14z M12 4v12';

/** Presentation mode has the rail only for a report of the invariants. */
export function useHasRail(): boolean {
  const isPresentationMode = useSettings((current) => current.isPresentationMode);
  return useHasInvariantReport() || !isPresentationMode;
}

export function PanelRail() {
  const messages = useMessages().panels;
  const { panels } = useApp();
  const shown = usePanels(shownPanels, shallow);
  const isPresentationMode = useSettings((current) => current.isPresentationMode);
  const isExpanded = useIsUsed('panels', shown.length > 0) && !isPresentationMode;
  const showPanels = useShowControls('panels');
  const hasReport = useHasInvariantReport();

  return (
    <nav className={styles.rail} aria-label={messages.rail} data-region="rail">
      {!isExpanded && !isPresentationMode && (
        <button type="button" className={styles.panel} data-action="showPanels" onClick={showPanels}>
          <OutlineIcon path={PANELS_ICON} />
          <span className={styles.name}>{messages.rail}</span>
        </button>
      )}
      {PANELS.filter((panel) => isExpanded || (panel === 'invariants' && hasReport)).map((panel) => (
        <button
          key={panel}
          type="button"
          className={styles.panel}
          data-panel={panel}
          aria-expanded={shown.includes(panel)}
          aria-keyshortcuts={PANEL_KEYS[panel]}
          title={messages.open(messages.names[panel], PANEL_KEYS[panel])}
          onClick={(event) => {
            panels.getState().toggle(panel);
            // Drops the focus after a pointer click closes the panel, so that Space toggles playback instead of reopening it.
            if (event.detail > 0 && !panels.getState().open.includes(panel)) event.currentTarget.blur();
          }}
        >
          {panel === 'invariants' ? (
            <InvariantIndicator />
          ) : (
            <>
              <OutlineIcon path={PANEL_TABLE[panel].icon} />
              <span className={styles.name}>{messages.short[panel]}</span>
            </>
          )}
          {isExpanded && <kbd translate="no">{PANEL_KEYS[panel]}</kbd>}
        </button>
      ))}
    </nav>
  );
}

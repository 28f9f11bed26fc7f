/** The rail at the right edge: a toggle button for each panel, with its name and keyboard shortcut. */

import { shallow } from 'zustand/vanilla/shallow';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { usePanels } from '../../../core/hooks.ts';
import { PANEL_KEYS, PANELS, shownPanels } from '../../../core/stores/panels.ts';
import { InvariantIndicator } from '../InvariantIndicator.tsx';
import { PANEL_TABLE } from '../panelTable.ts';
import { OutlineIcon } from '../shared/OutlineIcon.tsx';
import styles from './PanelRail.module.css';

export function PanelRail() {
  const messages = useMessages().panels;
  const { panels } = useApp();
  const shown = usePanels(shownPanels, shallow);

  return (
    <nav className={styles.rail} aria-label={messages.rail} data-region="rail">
      {PANELS.map((panel) => (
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
          <kbd>{PANEL_KEYS[panel]}</kbd>
        </button>
      ))}
    </nav>
  );
}

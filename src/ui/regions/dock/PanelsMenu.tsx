/** The menu of the panels and the dock's views, and beside it the invariants' indicator while they have something to report. */

import { Icon } from '../../components/Icon.tsx';
import { Menu } from '../../components/popups/Menu.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useArrangement, useBranchCount } from '../../core/hooks.ts';
import { DOCK_VIEWS, PANEL_KEYS, PANELS } from '../../core/views/viewIds.ts';
import { InvariantIndicator, useHasInvariantReport } from '../panels/InvariantIndicator.tsx';
import styles from './Dock.module.css';

export function PanelsMenu() {
  const messages = useMessages();
  const { dispatch } = useApp().arrangement;
  const panels = useArrangement((shown) => shown.panels);
  const view = useArrangement((shown) => shown.dockView);
  const branchCount = useBranchCount();
  const hasReport = useHasInvariantReport();
  const choices = [
    ...PANELS.map((id) => ({
      id,
      text: messages.panels.names[id],
      keys: PANEL_KEYS[id],
      chosen: panels.includes(id),
      choose: () => dispatch({ type: 'togglePanel', panel: id }),
    })),
    ...DOCK_VIEWS.map((id) => ({
      id,
      text: messages.workbench.tabs[id],
      ...(id === 'timeline' && {
        heading: '',
        keys: 'T',
        note: branchCount ? messages.workbench.branches(branchCount) : undefined,
      }),
      chosen: id === view,
      choose: () => dispatch({ type: 'toggleDockTab', tab: id }),
    })),
  ].map((item) => ({ ...item, isToggle: true }));
  const label = messages.panels.menu;
  return (
    <>
      {hasReport && (
        <button type="button" className={styles.tab} onClick={() => dispatch({ type: 'togglePanel', panel: 'invariants' })}>
          <InvariantIndicator />
        </button>
      )}
      <Menu
        name="panels"
        label={label}
        button={
          <>
            {label} <Icon name="down" />
          </>
        }
        buttonClass={styles.tab}
        align="end"
        choices={choices}
      />
    </>
  );
}

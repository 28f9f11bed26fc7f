/** The menu of the panels and the dock's views, and beside it the invariants' indicator while they have something to report. */
import { Icon } from '../../components/Icon.tsx';
import { Menu } from '../../components/popups/Menu.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useBranches, usePanels, useWorkbench } from '../../core/hooks.ts';
import { PANEL_KEYS, PANELS, shownPanels } from '../../core/stores/panels.ts';
import { DOCK_VIEWS } from '../../core/stores/settings.ts';
import { visibleDockView } from '../../core/stores/workbench.ts';
import { InvariantIndicator, useHasInvariantReport } from '../panels/InvariantIndicator.tsx';
import styles from './Dock.module.css';

export function PanelsMenu() {
  const messages = useMessages();
  const { workbench } = useApp();
  const panels = usePanels((state) => state);
  const view = useWorkbench(visibleDockView);
  const branchCount = useBranches(({ tree }) => tree?.branches.length);
  const hasReport = useHasInvariantReport();
  const choices = [
    ...PANELS.map((id) => ({
      id,
      text: messages.panels.names[id],
      keys: PANEL_KEYS[id],
      chosen: shownPanels(panels).includes(id),
      choose: () => panels.toggle(id),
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
      choose: () => workbench.getState().toggleDockTab(id),
    })),
  ].map((item) => ({ ...item, isToggle: true }));
  const label = messages.panels.menu;
  return (
    <>
      {hasReport && (
        <button type="button" className={styles.tab} onClick={() => panels.toggle('invariants')}>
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

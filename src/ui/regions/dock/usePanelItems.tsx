/** The dock's items in the console's toolbar: the invariants' indicator while they have something to report, the Panels menu, and Maximize. */

import { Button } from '../../components/Button.tsx';
import { type BarItem, FullForm } from '../../components/bar/Bar.tsx';
import { Icon } from '../../components/Icon.tsx';
import { MaximizeButton, useCanMaximize } from '../../components/MaximizeButton.tsx';
import { Menu } from '../../components/popups/Menu.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useArrangement, useBranchCount } from '../../core/hooks.ts';
import { plainItem } from '../../core/menuItem.ts';
import { useDrawn } from '../../core/views/drawnContext.ts';
import { DOCK_VIEWS, PANEL_KEYS, PANELS } from '../../core/views/viewIds.ts';
import { InvariantIndicator, useHasInvariantReport } from '../panels/InvariantIndicator.tsx';

export function usePanelItems(): readonly BarItem[] {
  const messages = useMessages();
  const { dispatch } = useApp().arrangement;
  const panels = useArrangement((shown) => shown.panels);
  const view = useArrangement((shown) => shown.dockView);
  const branchCount = useBranchCount();
  const hasReport = useHasInvariantReport();
  const isProjected = useArrangement((shown) => shown.isProjected);
  const hasPanels = useDrawn().panels && !isProjected;
  const isOpen = useArrangement((shown) => shown.isConsoleOpen);
  const isAlone = useArrangement(({ desktop }) => desktop.dockView === undefined) && isOpen;
  const canMaximize = useCanMaximize('dock') && isAlone;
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
  const showInvariants = () => dispatch({ type: 'togglePanel', panel: 'invariants' });
  const toggleMaximized = () => dispatch({ type: 'toggleMaximized', region: 'dock' });
  const invariants = {
    id: 'invariants',
    hideAt: 6,
    menuItems: () => [plainItem('report', messages.panels.names.invariants, showInvariants)],
    content: (
      <Button kind="quiet" onClick={showInvariants}>
        <InvariantIndicator />
      </Button>
    ),
  };
  const button = (
    <>
      {label}
      <FullForm>
        <Icon name="down" />
      </FullForm>
    </>
  );
  const menu = {
    id: 'panels',
    shortenAt: 1,
    // An open console's tabs can scroll instead.
    hideAt: isOpen ? undefined : 5,
    menuItems: () => choices.map((item, i) => (i === 0 ? { ...item, heading: label } : item)),
    content: <Menu name="panels" label={label} button={button} align="end" choices={choices} />,
  };
  const maximize = {
    id: 'maximize',
    hideAt: 3,
    menuItems: () => [plainItem('maximize', messages.workbench.maximize.dock, toggleMaximized)],
    content: <MaximizeButton region="dock" className="" />,
  };
  return [hasPanels && hasReport && invariants, hasPanels && menu, canMaximize && maximize].flatMap((item) => item || []);
}

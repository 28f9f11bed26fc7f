/**
 * The row of tabs above the desktop's view: the frequent views, a menu of the others, the view's own tools, Maximize, and a
 * panel's Close. The tabs are toggle buttons, because a tablist would take the arrow keys from playback.
 */

import { memo, type Ref } from 'react';
import { Button, CloseButton } from '../../components/Button.tsx';
import { Icon } from '../../components/Icon.tsx';
import { MaximizeButton } from '../../components/MaximizeButton.tsx';
import { Menu, type MenuItem } from '../../components/popups/Menu.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useIsOperatorView } from '../../core/disclosureContext.tsx';
import { useArrangement, useBranchCount } from '../../core/hooks.ts';
import { useKeyHints } from '../../core/keyboard/singleKeyShortcuts.ts';
import { useDrawn } from '../../core/views/drawnContext.ts';
import { isPanel, PANEL_KEYS, PANELS, type PanelId, TIME_VIEWS, VIEW_KEYS, VIEWS, type ViewId } from '../../core/views/viewIds.ts';
import { viewNamesOf } from '../../core/views/viewNames.ts';
import { InvariantIndicator, useHasInvariantReport } from '../panels/InvariantIndicator.tsx';
import styles from './ViewTabs.module.css';

type TabId = ViewId | PanelId;

/** @param toolsRef receives the element for `ToolsSlot` */
export const ViewTabs = memo(function ViewTabs({ toolsRef }: { readonly toolsRef: Ref<HTMLDivElement> }) {
  const { keysOf } = useKeyHints();
  const messages = useMessages();
  const { dispatch } = useApp().arrangement;
  const drawn = useDrawn();
  const selected = useArrangement(({ desktop, panels, view }) => (desktop.panels === 'instead' && panels.at(-1)) || view);
  const requested = useArrangement((shown) => shown.requested);
  const hasMore = useArrangement(({ isProjected }) => !isProjected) && drawn.panels;
  const hasBranches = useBranchCount() !== undefined;
  const isIsolated = useArrangement((shown) => shown.isIsolated);
  const region = isPanel(selected) ? 'panel' : 'view';

  function hasTab(id: TabId): boolean {
    if (id === 'log') return drawn.log === true || drawn.card === true;
    if (id === 'store') return true;
    if (hasMore) return id === 'sequence';
    // Without the menu, a view that an activity or a shortcut has opened needs a tab. So do the branches of the user's own run.
    return id === selected || id === requested || (id === 'timeline' && hasBranches && !isIsolated);
  }

  function choose(id: TabId): void {
    if (isPanel(id)) dispatch({ type: 'showPanel', panel: id });
    else if (hasTab('log') || id === requested) dispatch({ type: 'showRegion', region: id });
    // Without the log's tab to return to, a second press closes a view that the user has opened.
    else dispatch({ type: 'toggleView', view: id });
  }

  return (
    <div className={styles.row} data-region="viewTabs" data-maximizable={region}>
      <div className={styles.wrapping}>
        <fieldset className={styles.tabs} aria-label={messages.workbench.chooseView}>
          {[...VIEWS, ...PANELS].filter(hasTab).map((id) => (
            <button
              key={id}
              type="button"
              className={styles.tab}
              data-switch-to={id}
              aria-pressed={id === selected}
              aria-keyshortcuts={keysOf(isPanel(id) ? PANEL_KEYS[id] : VIEW_KEYS[id])}
              onClick={() => choose(id)}
            >
              {id === 'sequence' ? messages.workbench.sequenceTab : viewNamesOf(messages)[id]}
            </button>
          ))}
          {hasMore && <MoreViews selected={selected} />}
        </fieldset>
        {hasMore && <InvariantsButton />}
        <div ref={toolsRef} className={styles.slot} />
      </div>
      <MaximizeButton region={region} />
      {isPanel(selected) && <ClosePanelButton panel={selected} />}
    </div>
  );
});

/** While one of its views is selected, the menu's button is that view's tab. */
function MoreViews({ selected }: { readonly selected: TabId }) {
  const { keysOf } = useKeyHints();
  const messages = useMessages();
  const { workbench } = messages;
  const { dispatch } = useApp().arrangement;
  const openPanels = useArrangement((shown) => shown.panels);
  const branchCount = useBranchCount();
  const labels = viewNamesOf(messages);
  const views = TIME_VIEWS.filter((id) => id !== 'sequence').map(
    (id): MenuItem => ({
      id,
      text: labels[id],
      keys: keysOf(VIEW_KEYS[id]),
      note: id === 'timeline' && branchCount ? workbench.branches(branchCount) : undefined,
      chosen: id === selected,
      choose: () => dispatch({ type: 'showRegion', region: id }),
    }),
  );
  const panels = PANELS.map(
    (id, index): MenuItem => ({
      id,
      text: labels[id],
      ...(index === 0 && { heading: '' }),
      keys: keysOf(PANEL_KEYS[id]),
      note: id === 'rules' ? messages.commands.rulesNote : undefined,
      chosen: openPanels.includes(id),
      isToggle: true,
      choose: () => dispatch({ type: 'togglePanel', panel: id }),
    }),
  );
  const choices = [...views, ...panels];
  const name = choices.find(({ id }) => id === selected)?.text;
  return (
    <Menu
      name="views"
      label={workbench.moreViews(name)}
      buttonClass={name === undefined ? styles.tab : styles.selected}
      button={
        <>
          {name ?? messages.chrome.more}
          <Icon name="down" />
        </>
      }
      choices={choices}
    />
  );
}

/** It is shown only while the invariants have something to report. */
function InvariantsButton() {
  const { dispatch } = useApp().arrangement;
  if (!useHasInvariantReport()) return undefined;
  return (
    <Button kind="quiet" onClick={() => dispatch({ type: 'togglePanel', panel: 'invariants' })}>
      <InvariantIndicator />
    </Button>
  );
}

function ClosePanelButton({ panel }: { readonly panel: PanelId }) {
  const messages = useMessages().panels;
  const { dispatch } = useApp().arrangement;
  if (useIsOperatorView()) return undefined;
  return <CloseButton label={messages.close(messages.names[panel])} onClick={() => dispatch({ type: 'closePanel', panel })} />;
}

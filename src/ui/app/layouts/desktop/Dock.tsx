/** The dock: the console under the right column, and one view across the window. Both are items of the desktop's grid. */

import { CloseButton } from '../../../components/Button.tsx';
import { MaximizeButton } from '../../../components/MaximizeButton.tsx';
import { ResizeHandle } from '../../../components/ResizeHandle.tsx';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { useArrangement, useBranchCount, useHasChallenge } from '../../../core/hooks.ts';
import { useIsUsed } from '../../../core/useIsUsed.ts';
import { useDrawn } from '../../../core/views/drawnContext.ts';
import { DOCK_VIEWS, type DockView } from '../../../core/views/viewIds.ts';
import { LazyView } from '../../../regions/dock/LazyView.tsx';
import { Area, Console } from '../parts/areas.tsx';
import styles from './Dock.module.css';

export function Dock({ view }: { readonly view: DockView | undefined }) {
  const { panels, workbench: messages } = useMessages();
  const { arrangement } = useApp();
  const toggleDockTab = (tab: DockView) => arrangement.dispatch({ type: 'toggleDockTab', tab });
  const isConsoleOpen = useArrangement((shown) => shown.isConsoleOpen);
  const isCovered = useArrangement(({ maximized = 'dock' }) => maximized !== 'dock');
  const isProjected = useArrangement((shown) => shown.isProjected);
  const fillsColumn = useArrangement(
    ({ desktop }) => ['columns', 'wideColumn'].includes(desktop.grid) && desktop.column === 'console',
  );
  // A projector shows the closed console only in a challenge. Pressing / opens it, for the whole class to see.
  const isUnseen = !useHasChallenge() && isProjected && !isConsoleOpen;
  const branchCount = useBranchCount();
  const drawn = useDrawn();
  useIsUsed('views', view !== undefined || branchCount !== undefined);
  return (
    <>
      <Area
        region="console"
        className={styles.console}
        data-unseen={isUnseen || undefined}
        data-maximizable="dock"
        hidden={!drawn.prompt && !isConsoleOpen}
        // A maximized region hides the console, but the prompt can still be given the focus.
        onFocusCapture={() => isCovered && arrangement.dispatch({ type: 'set', maximized: undefined })}
      >
        {isConsoleOpen && view === undefined && !fillsColumn && <ResizeHandle region="console" side="top" />}
        <Console form="docked" />
      </Area>
      {view !== undefined && (
        <section className={styles.view} aria-label={messages.dock} data-maximizable="dock">
          <ResizeHandle region="console" side="top" />
          <div className={styles.tabs} hidden={isProjected}>
            {DOCK_VIEWS.map((tab) => (
              <button
                key={tab}
                type="button"
                className={styles.tab}
                data-dock-tab={tab}
                aria-expanded={tab === view}
                onClick={() => toggleDockTab(tab)}
              >
                {messages.tabs[tab]}
                {tab === 'timeline' && branchCount !== undefined && (
                  <span className={styles.badge}>{messages.branches(branchCount)}</span>
                )}
              </button>
            ))}
            <MaximizeButton region="dock" className="" />
            <CloseButton label={panels.close(messages.tabs[view])} onClick={() => toggleDockTab(view)} />
          </div>
          <Area region={view} className={styles.content}>
            <LazyView view={view} />
          </Area>
        </section>
      )}
    </>
  );
}

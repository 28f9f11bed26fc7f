/** The dock: the console under the right column, and one view across the window. Both are items of the desktop's grid. */

import { type ComponentType, createElement } from 'react';
import { CloseButton } from '../../components/Button.tsx';
import { ChunkError } from '../../components/ChunkError.tsx';
import { ErrorBoundary } from '../../components/ErrorBoundary.tsx';
import { MaximizeButton } from '../../components/MaximizeButton.tsx';
import { ResizeHandle } from '../../components/ResizeHandle.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { Disclosed } from '../../core/disclosureContext.tsx';
import { useArrangement, useBranchCount } from '../../core/hooks.ts';
import { lazyComponent } from '../../core/lazy/lazyComponent.tsx';
import { useIsUsed } from '../../core/useIsUsed.ts';
import { useDrawn } from '../../core/views/drawnContext.ts';
import { DOCK_VIEWS, type DockView } from '../../core/views/viewIds.ts';
import styles from './Dock.module.css';
import { DOCK_TABLE } from './dockTable.ts';

/** Lazy-loaded: the shell and etcdctl are large, and are not needed until the cluster is on screen. */
const DockConsole = lazyComponent(() => import('./DockConsole.tsx').then((module) => module.DockConsole), ChunkError);

/** Cached, because React remounts a component whose identity changes. */
const views: Partial<Record<DockView, ComponentType>> = {};

export function Dock({ view }: { readonly view: DockView | undefined }) {
  const { panels, workbench: messages } = useMessages();
  const { arrangement } = useApp();
  const toggleDockTab = (tab: DockView) => arrangement.dispatch({ type: 'toggleDockTab', tab });
  const isConsoleOpen = useArrangement((shown) => shown.isConsoleOpen);
  const isCovered = useArrangement(({ maximized = 'dock' }) => maximized !== 'dock');
  const branchCount = useBranchCount();
  const drawn = useDrawn();
  useIsUsed('views', view !== undefined || branchCount !== undefined);
  return (
    <>
      <div
        className={styles.console}
        data-maximizable="dock"
        hidden={!drawn.prompt && !isConsoleOpen}
        // A maximized region hides the console, but the prompt can still be given the focus.
        onFocusCapture={() => isCovered && arrangement.dispatch({ type: 'set', maximized: undefined })}
      >
        {isConsoleOpen && view === undefined && <ResizeHandle region="console" side="top" />}
        <ErrorBoundary>
          <DockConsole canMaximize={isConsoleOpen && view === undefined} />
        </ErrorBoundary>
      </div>
      {view !== undefined && (
        <section className={styles.view} aria-label={messages.dock} data-maximizable="dock">
          <ResizeHandle region="console" side="top" />
          <div className={styles.tabs} data-dock-tabs>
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
          <LazyView view={view} />
        </section>
      )}
    </>
  );
}

export function LazyView({ view }: { readonly view: DockView }) {
  views[view] ??= lazyComponent(DOCK_TABLE[view].load, ChunkError);
  const content = <Disclosed reveals={DOCK_TABLE[view].reveals}>{createElement(views[view])}</Disclosed>;
  return <ErrorBoundary key={view}>{content}</ErrorBoundary>;
}

/** The bottom dock: a tab for the console and for each view. While the console is closed, its prompt stands beside the tabs. */
import { type ComponentType, createElement, useLayoutEffect, useState } from 'react';
import { ChunkError } from '../../components/ChunkError.tsx';
import { ErrorBoundary } from '../../components/ErrorBoundary.tsx';
import { MaximizeButton } from '../../components/MaximizeButton.tsx';
import { ResizeHandle } from '../../components/ResizeHandle.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useBranches, useMedia, useSettings, useWorkbench } from '../../core/hooks.ts';
import { lazyComponent } from '../../core/lazy/lazyComponent.tsx';
import type { DockView } from '../../core/stores/settings.ts';
import { DOCK_TABS, type DockTab, isDockTabVisible, visibleDockView } from '../../core/stores/workbench.ts';
import { useIsUsed, useShowControls } from '../../core/useIsUsed.ts';
import styles from './Dock.module.css';
import { DOCK_TABLE } from './dockTable.ts';

/** The window has room for the console above a view. In a shorter one, an open console hides the view. */
const TALL = '(min-height: 850px)';

/** Lazy-loaded: the shell and etcdctl are large, and are not needed until the cluster is on screen. */
const DockConsole = lazyComponent(() => import('./DockConsole.tsx').then((module) => module.DockConsole), ChunkError);

/** Cached, because React remounts a component whose identity changes. */
const views: Partial<Record<DockView, ComponentType>> = {};

/** @param isNarrow the right column extends beside it */
export function Dock({ isNarrow = false }: { readonly isNarrow?: boolean }) {
  const messages = useMessages().workbench;
  const { workbench } = useApp();
  const isConsoleOpen = useWorkbench((state) => state.isConsoleOpen);
  const view = useWorkbench(visibleDockView);
  const isTall = useMedia(TALL);
  useLayoutEffect(() => workbench.getState().setCanStack(isTall), [workbench, isTall]);
  const hasBranches = useBranches(({ tree }) => tree !== undefined);
  const hasTabs = useIsUsed('views', view !== undefined || hasBranches);
  const showViews = useShowControls('views');
  const [isResizing, setResizing] = useState(false);
  const isOpen = isConsoleOpen || view !== undefined;
  return (
    <section
      className={styles.dock}
      aria-label={messages.dock}
      data-maximizable="dock"
      data-console={isConsoleOpen || undefined}
      data-view={view}
      data-resizing={isResizing || undefined}
      onFocus={({ target }) => {
        setResizing(target.matches('[data-edge]'));
        // A maximized region hides the dock, but the prompt can still be given the focus.
        if (workbench.getState().maximized !== 'dock') workbench.getState().restore();
      }}
      onBlur={() => setResizing(false)}
    >
      {isOpen && <ResizeHandle region="console" side="top" />}
      <div className={styles.tabs} data-dock-tabs>
        {hasTabs ? (
          DOCK_TABS.map((tab) => <Tab key={tab} tab={tab} isNarrow={isNarrow} />)
        ) : (
          <button type="button" className={styles.tab} data-action="showViews" onClick={showViews}>
            {messages.moreViews}
          </button>
        )}
      </div>
      <div className={styles.console}>
        <ErrorBoundary>
          <DockConsole />
        </ErrorBoundary>
      </div>
      {isOpen && <MaximizeButton region="dock" className={styles.maximize} />}
      {view !== undefined && (
        <div className={styles.view}>
          <LazyView view={view} />
        </div>
      )}
    </section>
  );
}

/** A toggle button rather than an ARIA tab, because none or two of the tabs may be open. */
function Tab({ tab, isNarrow }: { readonly tab: DockTab; readonly isNarrow: boolean }) {
  const messages = useMessages().workbench;
  const { pageState, workbench } = useApp();
  const isVisible = useWorkbench((state) => isDockTabVisible(state, tab));
  const branchCount = useBranches(({ tree }) => (tab === 'timeline' ? tree?.branches.length : undefined));
  const isPresentationMode = useSettings((settings) => settings.isPresentationMode);
  const isCramped = useMedia(isPresentationMode ? '(max-width: 1919px)' : '(max-width: 1279px)') || isNarrow;
  const short = isCramped && (tab === 'sequence' || tab === 'history') ? messages.shortTabs[tab] : undefined;
  return (
    <button
      type="button"
      className={styles.tab}
      data-dock-tab={tab}
      aria-label={short && messages.tabs[tab]}
      aria-expanded={isVisible}
      onClick={() => {
        workbench.getState().toggleDockTab(tab);
        if (tab === 'console' && !isVisible) pageState.getState().prompt?.focus();
      }}
    >
      {short ?? messages.tabs[tab]}
      {branchCount !== undefined && <span className={styles.badge}>{messages.branches(branchCount)}</span>}
    </button>
  );
}

export function LazyView({ view }: { readonly view: DockView }) {
  views[view] ??= lazyComponent(DOCK_TABLE[view], ChunkError);
  return <ErrorBoundary key={view}>{createElement(views[view])}</ErrorBoundary>;
}

/** The sidebar right of the stage: the log, the quorum region and the open panels, arranged according to the window's width. */
import { useLayoutEffect } from 'react';
import { ResizeHandle } from '../../../components/ResizeHandle.tsx';
import { useApp } from '../../../core/appContext.tsx';
import { useAfterFirstPaint } from '../../../core/lazy/afterFirstPaint.ts';
import type { PanelId } from '../../../core/stores/panels.ts';
import { Legend } from '../../log/Legend.tsx';
import { ReplicatedLog } from '../../log/ReplicatedLog.tsx';
import { QuorumStatus } from '../../quorum/QuorumStatus.tsx';
import { LazyPanel } from '../LazyPanel.tsx';
import { CompactLog } from './CompactLog.tsx';
import styles from './Sidebar.module.css';
import { type SidebarLayout, useShownPanels, useSidebarLayout } from './useShownPanels.ts';

export function Sidebar() {
  const layout = useSidebarLayout();
  const shown = useShownPanels();
  const isAfterFirstPaint = useAfterFirstPaint();
  const { panels: store } = useApp();
  useLayoutEffect(() => store.getState().setWide(layout === 'beside'), [store, layout]);
  const panels = shown.length > 0 && <PanelStack panels={shown} />;
  return (
    <>
      <aside className={styles.column}>
        <ResizeHandle region={layout === 'instead' && panels !== false ? 'panels' : 'column'} side="left" />
        {isAfterFirstPaint && <Column layout={layout} panels={panels} />}
      </aside>
      {layout === 'beside' && panels !== false && (
        <div className={styles.column}>
          <ResizeHandle region="panels" side="left" />
          {panels}
        </div>
      )}
    </>
  );
}

function Column({ layout, panels }: { readonly layout: SidebarLayout; readonly panels: React.ReactNode }) {
  if (layout === 'beside' || panels === false) {
    return (
      <>
        <ReplicatedLog />
        <QuorumStatus />
        <Legend />
      </>
    );
  }
  return layout === 'under' ? (
    <>
      <ReplicatedLog />
      <div className={styles.under}>{panels}</div>
    </>
  ) : (
    <>
      {panels}
      <CompactLog />
    </>
  );
}

function PanelStack({ panels }: { readonly panels: readonly PanelId[] }) {
  return (
    <div className={styles.stack}>
      {panels.map((panel) => (
        <LazyPanel key={panel} panel={panel} />
      ))}
    </div>
  );
}

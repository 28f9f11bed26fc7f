/** The sidebar right of the stage: the log, the quorum region and the open panels, arranged according to the window's width. */
import { useLayoutEffect } from 'react';
import { useBehindPicture } from '../../../core/lazy/afterFirstPaint.ts';
import { useHouse } from '../../../core/appContext.tsx';
import { Edge } from '../../../components/ResizeHandle.tsx';
import { Legend } from '../../log/Legend.tsx';
import { ReplicatedLog } from '../../log/ReplicatedLog.tsx';
import { NeededNow } from '../../quorum/QuorumStatus.tsx';
import { LazyPanel } from '../LazyPanel.tsx';
import type { PanelId } from '../../../core/stores/panels.ts';
import { FoldedLog } from './CompactLog.tsx';
import styles from './Sidebar.module.css';
import { type SideLayout, useShownPanels, useSideLayout } from './useShownPanels.ts';

export function Side() {
  const layout = useSideLayout();
  const shown = useShownPanels();
  const isAfterFirstPaint = useBehindPicture();
  const { panels: store } = useHouse();
  useLayoutEffect(() => store.getState().setWide(layout === 'beside'), [store, layout]);
  const panels = shown.length > 0 && <PanelStack panels={shown} />;
  return (
    <>
      <aside className={styles.column}>
        <Edge region={layout === 'instead' && panels !== false ? 'panels' : 'column'} side="left" />
        {isAfterFirstPaint && <Column layout={layout} panels={panels} />}
      </aside>
      {layout === 'beside' && panels !== false && (
        <div className={styles.column}>
          <Edge region="panels" side="left" />
          {panels}
        </div>
      )}
    </>
  );
}

function Column({ layout, panels }: { readonly layout: SideLayout; readonly panels: React.ReactNode }) {
  if (layout === 'beside' || panels === false) {
    return (
      <>
        <ReplicatedLog />
        <NeededNow />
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
      <FoldedLog />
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

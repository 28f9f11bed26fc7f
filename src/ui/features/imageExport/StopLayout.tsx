/** The picture of a lesson's stop, with the regions that the page would choose for it in a window of the image's size. */
import type { CSSProperties } from 'react';
import { useDrawn } from '../../core/drawn/drawnContext.ts';
import { useFrame, usePageState, usePanels, useStoreView } from '../../core/hooks.ts';
import { HasInspector } from '../../core/inspectorContext.ts';
import { chooseLayout } from '../../core/stores/desktopLayout.ts';
import { ReplicatedLog } from '../../regions/log/ReplicatedLog.tsx';
import { Sidebar } from '../../regions/panels/sidebar/Sidebar.tsx';
import type { Box } from '../../regions/stage/geometry/primitives.ts';
import { Stage } from '../../regions/stage/Stage.tsx';
import styles from './StopLayout.module.css';

export function StopLayout({ size }: { readonly size: Box }) {
  const memberCount = useFrame(({ members }) => members.length);
  const hasTable = useStoreView(({ details }) => details !== undefined);
  const layout = chooseLayout({
    ...size,
    isPresentationMode: false,
    text: 'task',
    drawn: useDrawn(),
    subject: usePageState((page) => page.subject),
    memberCount,
    showsStore: useStoreView((view) => view.isShown),
    panel: usePanels(({ open }) => open.at(-1)),
    console: 'closed',
    hasDockView: false,
    maximized: undefined,
  });
  const { column, panels, isLogBelowStage } = layout;
  const style = { '--rows': memberCount } as CSSProperties; // the type omits custom properties
  return (
    <div className={styles.picture} style={style} data-column={column} data-panels={panels} data-hides-controls>
      <div className={styles.stage} data-has-log={isLogBelowStage || undefined}>
        <Stage hasRevisions={column === 'store' || column === 'largeStore'} />
        {isLogBelowStage && <ReplicatedLog />}
      </div>
      {/* The Store draws its tables only in the full page. */}
      <HasInspector value={hasTable}>{column !== undefined && <Sidebar layout={layout} />}</HasInspector>
    </div>
  );
}

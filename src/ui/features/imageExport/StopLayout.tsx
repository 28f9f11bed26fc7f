/** The picture of a lesson's stop, with the regions that the page would choose for it in a window of the image's size. */
import type { CSSProperties } from 'react';
import { chooseLayout, isStoreColumn } from '../../core/arrangement/desktopLayout.ts';
import { useArrangement, useFrame, usePageState } from '../../core/hooks.ts';
import { HasInspector } from '../../core/selection/inspectorContext.ts';
import { useSlots } from '../../core/slots.ts';
import { useDrawn } from '../../core/views/drawnContext.ts';
import { ReplicatedLog } from '../../regions/log/ReplicatedLog.tsx';
import type { Box } from '../../regions/stage/geometry/primitives.ts';
import { Stage } from '../../regions/stage/Stage.tsx';
import styles from './StopLayout.module.css';

export function StopLayout({ size }: { readonly size: Box }) {
  const memberCount = useFrame(({ members }) => members.length);
  const shown = useArrangement((arrangement) => arrangement);
  const { Sidebar } = useSlots();
  const layout = chooseLayout({
    ...size,
    isPresentationMode: false,
    text: 'task',
    drawn: useDrawn(),
    subject: shown.subject,
    memberCount,
    view: shown.view === 'timeline' ? 'log' : shown.view,
    storeNeeds: usePageState((page) => page.lessonView?.storeNeeds),
    panel: shown.panels.at(-1),
    isConsoleOpen: false,
    maximized: undefined,
  });
  const { column, panels, isLogBelowStage } = layout;
  // CSSProperties omits custom properties.
  const style = { '--rows': memberCount, '--store-height': `${layout.storeHeight ?? 0}px` } as CSSProperties;
  return (
    <div className={styles.picture} style={style} data-grid={layout.grid} data-column={column} data-panels={panels}>
      <div className={styles.stage}>
        <Stage hasRevisions={isStoreColumn(column)} />
        {isLogBelowStage && <ReplicatedLog form="belowStage" />}
      </div>
      {/* The Store draws its tables only in the full page. */}
      <HasInspector value={shown.storeDetails !== undefined}>{column !== undefined && <Sidebar layout={layout} />}</HasInspector>
    </div>
  );
}

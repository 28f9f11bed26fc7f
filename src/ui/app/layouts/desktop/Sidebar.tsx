/** The right column above the console: the log with the list of changes or the quorum card, or the Store, and the open panels below or beside them. */
import { MaximizeButton } from '../../../components/MaximizeButton.tsx';
import { RegionSwitch } from '../../../components/RegionSwitch.tsx';
import { ResizeHandle } from '../../../components/ResizeHandle.tsx';
import type { DesktopLayout } from '../../../core/arrangement/desktopLayout.ts';
import { useArrangement, usePageState } from '../../../core/hooks.ts';
import { useAfterFirstPaint } from '../../../core/lazy/afterFirstPaint.ts';
import { useIsUsed } from '../../../core/useIsUsed.ts';
import { useDrawn } from '../../../core/views/drawnContext.ts';
import { isSimplified } from '../../../core/views/drawnParts.ts';
import { isTallView } from '../../../core/views/subject.ts';
import { Changes } from '../../../regions/changes/Changes.tsx';
import { Legend } from '../../../regions/log/Legend.tsx';
import { ReplicatedLog } from '../../../regions/log/ReplicatedLog.tsx';
import { LazyPanel } from '../../../regions/panels/LazyPanel.tsx';
import { QuorumStatus } from '../../../regions/quorum/QuorumStatus.tsx';
import { LazyStore } from '../../../regions/store/LazyStore.tsx';
import { Area } from '../parts/areas.tsx';
import styles from './Sidebar.module.css';
import { SubjectView } from './SubjectView.tsx';

export function Sidebar({ layout }: { readonly layout: DesktopLayout }) {
  const { column, panels: place } = layout;
  const shown = useArrangement(({ panels }) => panels);
  const showsProgress = usePageState((page) => page.showsProgress);
  const subject = useArrangement((arrangement) => arrangement.subject);
  const hasChanges = useArrangement((arrangement) => arrangement.hasChanges);
  const drawn = useDrawn();
  const card = hasChanges ? 'changes' : !drawn.card ? 'none' : layout.isCardFolded ? 'folded' : undefined;
  const hasLog = useAfterFirstPaint() && (column === 'log' || column === 'largeLog');
  const hasRoomToSpare = useArrangement(({ isStop, maximized }) => isStop || maximized === 'log') || column === 'largeLog';
  const hasStore = column === 'store' || column === 'largeStore';
  useIsUsed('panels', shown.length > 0);
  const panels = (
    <div className={styles.panels} data-maximizable="panel">
      {shown.map((panel) => (
        <Area key={panel} region={panel === 'rules' ? undefined : panel} className={styles.panel}>
          <LazyPanel panel={panel} />
        </Area>
      ))}
    </div>
  );
  return (
    <>
      <div className={styles.column} data-card={card}>
        {(hasLog || column === 'panel') && <ResizeHandle region={place === 'below' ? 'panels' : 'column'} side="left" />}
        {column === 'view' && isTallView(subject?.region) && <SubjectView view={subject.region} />}
        {hasStore && (
          <Area region="store" className={styles.store} data-maximizable="store">
            <LazyStore regionSwitch={drawn.prompt && drawn.log && <RegionSwitch current="store" />} />
            {subject?.region === 'store' && subject.needsLog && <ReplicatedLog />}
            <MaximizeButton region="store" />
          </Area>
        )}
        {hasLog && drawn.log && (
          <Area region="log" className={styles.log} data-maximizable="log" data-tall={showsProgress || undefined}>
            <ReplicatedLog
              regionSwitch={drawn.prompt && <RegionSwitch current="log" />}
              isEnlarged={column === 'largeLog'}
              form={hasRoomToSpare ? undefined : 'compact'}
            />
            <MaximizeButton region="log" />
          </Area>
        )}
        {hasLog && card !== 'none' && place !== 'below' && (
          <Area region="quorumCard" className={styles.quorum} data-maximizable="quorum">
            {!hasChanges && <QuorumStatus />}
            <div className={styles.legend}>{!isSimplified(drawn) && <Legend />}</div>
            {hasChanges && <Changes />}
            <MaximizeButton region="quorum" />
          </Area>
        )}
        {place === 'below' && panels}
      </div>
      {place === 'beside' && (
        <div className={`${styles.column} ${styles.second}`}>
          <ResizeHandle region="panels" side="left" />
          {panels}
        </div>
      )}
    </>
  );
}

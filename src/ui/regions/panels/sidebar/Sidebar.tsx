/** The right column above the console: the log with the quorum card, or the Store, and the open panels below or beside them. */
import { ErrorBoundary } from '../../../components/ErrorBoundary.tsx';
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
import { Legend } from '../../log/Legend.tsx';
import { ReplicatedLog } from '../../log/ReplicatedLog.tsx';
import { QuorumStatus } from '../../quorum/QuorumStatus.tsx';
import { LazyStore } from '../../store/LazyStore.tsx';
import { LazyPanel } from '../LazyPanel.tsx';
import styles from './Sidebar.module.css';
import { SubjectView } from './SubjectView.tsx';

export function Sidebar({ layout }: { readonly layout: DesktopLayout }) {
  const { column, panels: place } = layout;
  const shown = useArrangement(({ panels }) => panels);
  const showsProgress = usePageState((page) => page.showsProgress);
  const subject = useArrangement((arrangement) => arrangement.subject);
  const drawn = useDrawn();
  const hasLog = useAfterFirstPaint() && (column === 'log' || column === 'largeLog');
  const hasStore = column === 'store' || column === 'largeStore';
  useIsUsed('panels', shown.length > 0);
  const panels = (
    <div className={styles.panels} data-maximizable="panel">
      {shown.map((panel) => (
        <LazyPanel key={panel} panel={panel} />
      ))}
    </div>
  );
  return (
    <>
      <div className={styles.column} data-card={!drawn.card ? 'none' : layout.isCardFolded ? 'folded' : undefined}>
        {(hasLog || column === 'panel') && <ResizeHandle region={place === 'below' ? 'panels' : 'column'} side="left" />}
        {column === 'view' && isTallView(subject?.region) && <SubjectView view={subject.region} />}
        {hasStore && (
          <div className={styles.store} data-maximizable="store">
            <ErrorBoundary>
              <LazyStore regionSwitch={drawn.prompt && drawn.log && <RegionSwitch current="store" />} />
              {subject?.region === 'store' && subject.needsLog && <ReplicatedLog />}
            </ErrorBoundary>
            <MaximizeButton region="store" />
          </div>
        )}
        {hasLog && drawn.log && (
          <div className={styles.log} data-maximizable="log" data-tall={showsProgress || undefined}>
            <ErrorBoundary>
              <ReplicatedLog regionSwitch={drawn.prompt && <RegionSwitch current="log" />} isEnlarged={column === 'largeLog'} />
            </ErrorBoundary>
            <MaximizeButton region="log" />
          </div>
        )}
        {hasLog && drawn.card && place !== 'below' && (
          <div className={styles.quorum} data-maximizable="quorum">
            <ErrorBoundary>
              <QuorumStatus />
            </ErrorBoundary>
            <div className={styles.legend}>{!isSimplified(drawn) && <Legend />}</div>
            <MaximizeButton region="quorum" />
          </div>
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

/**
 * The right column: the log above, and the quorum card or the open panel below. In a wide window, panels get their own column.
 * Beside the Store it has only the panels.
 */
import { type CSSProperties, useLayoutEffect } from 'react';
import { shallow } from 'zustand/vanilla/shallow';
import { ErrorBoundary } from '../../../components/ErrorBoundary.tsx';
import { MaximizeButton } from '../../../components/MaximizeButton.tsx';
import { RegionSwitch } from '../../../components/RegionSwitch.tsx';
import { ResizeHandle } from '../../../components/ResizeHandle.tsx';
import { useApp } from '../../../core/appContext.tsx';
import { useFrame, useMedia, usePageState, usePanels, useSettings, useStoreView, useWorkbench } from '../../../core/hooks.ts';
import { useAfterFirstPaint } from '../../../core/lazy/afterFirstPaint.ts';
import { shownPanels } from '../../../core/stores/panels.ts';
import { isTallView } from '../../../core/stores/subject.ts';
import { Legend } from '../../log/Legend.tsx';
import { ReplicatedLog } from '../../log/ReplicatedLog.tsx';
import { QuorumStatus } from '../../quorum/QuorumStatus.tsx';
import { LazyPanel } from '../LazyPanel.tsx';
import styles from './Sidebar.module.css';
import { SubjectView } from './SubjectView.tsx';

export function Sidebar() {
  const { panels: store } = useApp();
  // Presentation mode enlarges everything, so its breakpoint is larger too.
  const isWide = useMedia(useSettings((settings) => settings.isPresentationMode) ? '(min-width: 2400px)' : '(min-width: 1600px)');
  useLayoutEffect(() => store.getState().setWide(isWide), [store, isWide]);
  const shown = usePanels(shownPanels, shallow);
  const rows = useFrame((frame) => frame.members.length);
  const showsProgress = useWorkbench((state) => state.showsProgress);
  const isAfterFirstPaint = useAfterFirstPaint();
  const subject = usePageState((page) => page.subject);
  const showsStore = useStoreView((view) => view.isShown);
  if (showsStore && shown.length === 0) return undefined;
  const place = shown.length === 0 ? undefined : isWide && !showsStore ? 'beside' : 'below';
  const region = subject?.region;
  const tallView = shown.length === 0 && isTallView(region) ? region : undefined;
  const isPanelSubject = place === 'below' && shown[0] === region && !subject?.needsLog;
  const panels = (
    <div className={styles.panels} data-maximizable="panel">
      {shown.map((panel) => (
        <LazyPanel key={panel} panel={panel} />
      ))}
    </div>
  );
  const style = { '--rows': rows } as CSSProperties; // the type omits custom properties
  return (
    <>
      <aside
        className={styles.column}
        data-panels={place}
        data-has-subject={isPanelSubject || undefined}
        data-has-subject-view={tallView !== undefined || undefined}
        style={style}
      >
        <ResizeHandle region={place === 'below' ? 'panels' : 'column'} side="left" />
        {tallView !== undefined && (
          <ErrorBoundary>
            <SubjectView view={tallView} />
          </ErrorBoundary>
        )}
        {isAfterFirstPaint && tallView === undefined && (
          <>
            {!showsStore && (
              <div className={styles.log} data-maximizable="log" data-tall={showsProgress || undefined}>
                <ErrorBoundary>
                  <ReplicatedLog regionSwitch={<RegionSwitch current="log" />} />
                </ErrorBoundary>
                <MaximizeButton region="log" />
              </div>
            )}
            {place === 'below' ? (
              panels
            ) : (
              <div className={styles.quorum} data-maximizable="quorum">
                <ErrorBoundary>
                  <QuorumStatus />
                </ErrorBoundary>
                <div className={styles.legend}>
                  <Legend />
                </div>
                <MaximizeButton region="quorum" />
              </div>
            )}
          </>
        )}
      </aside>
      {place === 'beside' && (
        <div className={`${styles.column} ${styles.second}`}>
          <ResizeHandle region="panels" side="left" />
          {panels}
        </div>
      )}
    </>
  );
}

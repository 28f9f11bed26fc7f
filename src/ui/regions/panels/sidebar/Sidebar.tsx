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
import { useDrawn } from '../../../core/drawn/drawnContext.ts';
import { isSimplified } from '../../../core/drawn/drawnParts.ts';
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

/** A log of a few rows that would be alone in the column goes below the stage, where it is wider. */
export function useIsLogBelowStage(): boolean {
  const { log, card, prompt } = useDrawn();
  const hasFewRows = useFrame(({ members }) => members.length <= 3);
  const showsStore = useStoreView((view) => view.isShown);
  return log === true && !card && !prompt && hasFewRows && !showsStore;
}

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
  const drawn = useDrawn();
  const hasLog = !useIsLogBelowStage() && drawn.log && !showsStore;
  if (shown.length === 0 && (showsStore || !(hasLog || drawn.card || isTallView(subject?.region)))) return undefined;
  const place = shown.length === 0 ? undefined : isWide && !showsStore ? 'beside' : 'below';
  const region = subject?.region;
  const tallView = shown.length === 0 && isTallView(region) ? region : undefined;
  const isPanelSubject = place === 'below' && shown[0] === region && !subject?.needsLog;
  const isLogAlone = !drawn.card && !drawn.prompt && place === undefined && tallView === undefined;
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
        data-log-alone={isLogAlone || undefined}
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
            {hasLog && (
              <div className={styles.log} data-maximizable="log" data-tall={showsProgress || undefined}>
                <ErrorBoundary>
                  <ReplicatedLog regionSwitch={drawn.prompt && <RegionSwitch current="log" />} isEnlarged={isLogAlone} />
                </ErrorBoundary>
                <MaximizeButton region="log" />
              </div>
            )}
            {place === 'below'
              ? panels
              : drawn.card && (
                  <div className={styles.quorum} data-maximizable="quorum">
                    <ErrorBoundary>
                      <QuorumStatus />
                    </ErrorBoundary>
                    <div className={styles.legend}>{!isSimplified(drawn) && <Legend />}</div>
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

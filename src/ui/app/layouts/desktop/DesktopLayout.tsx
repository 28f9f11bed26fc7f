/** The desktop: the top bar, a grid of all regions, and the scrubber. The regions are the same elements in every grid. */
import { type CSSProperties, memo } from 'react';
import { ErrorBoundary } from '../../../components/ErrorBoundary.tsx';
import { MaximizeButton } from '../../../components/MaximizeButton.tsx';
import { useArrangement, useFrame, useIsStarting, usePageState } from '../../../core/hooks.ts';
import { useDrawn } from '../../../core/views/drawnContext.ts';
import { TextFormContext } from '../../../core/views/textForm.ts';
import { Headline } from '../../../regions/headline/Headline.tsx';
import { QuickActions } from '../../../regions/headline/QuickActions.tsx';
import { ReplicatedLog } from '../../../regions/log/ReplicatedLog.tsx';
import { Stage } from '../../../regions/stage/Stage.tsx';
import { TimelineBar } from '../../../regions/timeline/TimelineBar.tsx';
import { SharedTimelineScale } from '../../../regions/timeline/timelineScale.tsx';
import { TopBar } from '../../../regions/topbar/TopBar.tsx';
import { Area, StageArea } from '../parts/areas.tsx';
import { LessonHeader, LessonNavigation, TaskText, useHeadlineParts } from '../parts/texts.tsx';
import styles from './Desktop.module.css';
import { Dock } from './Dock.tsx';
import { Sidebar } from './Sidebar.tsx';

export const DesktopLayout = memo(function DesktopLayout() {
  const isStarting = useIsStarting();
  const maximized = useArrangement((shown) => shown.maximized);
  const isProjected = useArrangement((shown) => shown.isProjected);
  const isConsoleOpen = useArrangement((shown) => shown.isConsoleOpen);
  const layout = useArrangement((shown) => shown.desktop);
  const hasList = useArrangement(({ hasChanges, desktop }) => hasChanges && desktop.column === 'log' && desktop.panels !== 'below');
  const isStop = useArrangement((shown) => shown.isStop);
  const drawn = useDrawn();
  const memberCount = useFrame(({ members }) => members.length);
  const { column, dockView: view } = layout;
  const style = { '--rows': memberCount, '--store-height': `${layout.storeHeight ?? 0}px` } as CSSProperties; // the type omits custom properties
  return (
    <SharedTimelineScale>
      <div className={styles.desktop} data-starting={isStarting} data-maximized={maximized}>
        <ErrorBoundary>{!isProjected && <TopBar />}</ErrorBoundary>
        <main
          className={styles.grid}
          style={style}
          data-grid={layout.grid}
          data-text={layout.text}
          data-column={column}
          data-panels={layout.panels}
          data-small-stage={layout.isStageSmall || undefined}
          data-changes={hasList || undefined}
          data-stop={(isStop && !drawn.prompt) || undefined}
          data-console={isConsoleOpen || undefined}
          data-view={view}
        >
          <Texts hasList={hasList} />
          <div className={styles.stage} data-maximizable="stage">
            <StageArea>
              <Stage
                animatesResize={isStop}
                hasMiniLogs={maximized === 'stage'}
                hasRevisions={column === 'store' || column === 'largeStore'}
              />
            </StageArea>
            {layout.isLogBelowStage && (
              <Area region="log" className={styles.logBelow}>
                <ReplicatedLog form="belowStage" />
              </Area>
            )}
            <MaximizeButton region="stage" />
          </div>
          <ErrorBoundary>{column !== undefined && <Sidebar layout={layout} />}</ErrorBoundary>
          <ErrorBoundary>
            <Dock view={view} />
          </ErrorBoundary>
        </main>
        {/* The annotations move from the scrubber to the lanes while those are visible. */}
        <ErrorBoundary>
          {(drawn.timeline || view === 'timeline') && <TimelineBar form="scrubber" hidesAnnotations={view === 'timeline'} />}
        </ErrorBoundary>
      </div>
    </SharedTimelineScale>
  );
});

/** The task is above the headline, or in a column of its own. Without quick actions, the headline joins it there. */
function Texts({ hasList }: { readonly hasList: boolean }) {
  const { text, grid, isHeadlineStacked } = useArrangement((shown) => shown.desktop);
  const hasTask = useArrangement((shown) => shown.hasTask);
  const isShort = usePageState((page) => page.lessonView?.hasShortCaptions);
  const parts = { ...useHeadlineParts(), hasList };
  const hasSentences = useDrawn().headline && parts.sentences !== 'none';
  const isCovered = grid === 'maximized';
  const isColumn = text !== undefined;
  const isInColumn = isColumn && !parts.hasActions && !isCovered;
  const isStacked = isHeadlineStacked && hasSentences;
  const actions = parts.hasActions && <QuickActions form={isStacked || !hasSentences ? 'start' : 'end'} />;
  return (
    <>
      <TextFormContext value={text === 'task' ? 'column' : 'wide'}>
        <section className={styles.task} data-has-task={hasTask || undefined} data-short={isShort || undefined} hidden={isCovered}>
          <LessonHeader>{text !== 'task' && <LessonNavigation />}</LessonHeader>
          <div className={styles.taskText} data-region="task">
            <TaskText />
          </div>
          <ErrorBoundary>{isInColumn && <Headline form="column" {...parts} />}</ErrorBoundary>
          {text === 'task' && <LessonNavigation />}
        </section>
      </TextFormContext>
      {!isInColumn && (
        <Area className={styles.status}>
          {isCovered ? (
            <Headline form="row" sentences="none" hasToast={parts.hasToast} />
          ) : (
            <Headline form={isStacked ? 'stack' : 'row'} {...parts} actions={actions} />
          )}
        </Area>
      )}
    </>
  );
}

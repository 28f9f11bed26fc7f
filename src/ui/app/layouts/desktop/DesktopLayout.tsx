/**
 * The desktop: the top bar, and the columns of the task, the cluster and its data. The regions are the same elements in every grid.
 */
import { type CSSProperties, memo, type ReactNode } from 'react';
import { ErrorBoundary } from '../../../components/ErrorBoundary.tsx';
import { ResizeHandle } from '../../../components/ResizeHandle.tsx';
import { useActivity, useArrangement, useFrame, useHasChallenge, useIsStarting } from '../../../core/hooks.ts';
import { REM } from '../../../core/theme/pageScale.ts';
import { useDrawn } from '../../../core/views/drawnContext.ts';
import { TextFormContext } from '../../../core/views/textForm.ts';
import { TopBar } from '../../../regions/topbar/TopBar.tsx';
import { LessonHeader, LessonNavigation, TaskText } from '../parts/texts.tsx';
import { ClusterColumn, HeadlineArea } from './ClusterColumn.tsx';
import { DataColumn } from './DataColumn.tsx';
import styles from './Desktop.module.css';
import { OpenPanels } from './Sidebar.tsx';

export const DesktopLayout = memo(function DesktopLayout() {
  const isStarting = useIsStarting();
  const maximized = useArrangement((shown) => shown.maximized);
  const isProjected = useArrangement((shown) => shown.isProjected);
  const isHeadlineInText = useArrangement(({ desktop }) => desktop.text !== undefined && desktop.grid !== 'maximized');
  return (
    <div className={styles.desktop} data-starting={isStarting} data-maximized={maximized}>
      <ErrorBoundary>{!isProjected && <TopBar />}</ErrorBoundary>
      <DesktopColumns hasHeadline={!isHeadlineInText} task={<Task hasHeadline={isHeadlineInText} />} />
    </div>
  );
});

/** The grid below the top bar. An exported image draws it too, without the task. */
export function DesktopColumns({ hasHeadline, task }: { readonly hasHeadline: boolean; readonly task?: ReactNode }) {
  const layout = useArrangement((shown) => shown.desktop);
  const requested = useArrangement((shown) => shown.requested);
  // A note hides the table, but must not change the console's height.
  const dataRows = useArrangement(({ hasData, isFreePlay, desktop }) => (hasData || isFreePlay ? desktop.dataRows : 0));
  const hasGivenLogs = useArrangement(({ givenLength }) => givenLength !== undefined);
  const { quickActions } = useDrawn();
  const memberCount = useFrame(({ members }) => members.length);
  // CSSProperties omits custom properties.
  const style = {
    '--rows': memberCount,
    '--data-rows': dataRows,
    '--store-height': `${(layout.storeHeight ?? 0) / REM}rem`,
  } as CSSProperties;
  return (
    <main
      className={styles.grid}
      style={style}
      data-grid={layout.grid}
      data-text={layout.text}
      data-column={layout.column}
      data-panels={layout.panels}
      data-fits-answer={layout.fitsAnswer || undefined}
      data-requested={requested}
      data-has-table={dataRows > 0 || undefined}
      data-has-given-logs={hasGivenLogs || undefined}
      data-single={memberCount === 1 || undefined}
      data-stop={!quickActions || undefined}
    >
      {task}
      <ClusterColumn hasHeadline={hasHeadline} />
      <DataColumn />
      {layout.panels === 'beside' && (
        <div className={styles.panels}>
          <ResizeHandle region="panels" side="left" />
          <OpenPanels />
        </div>
      )}
    </main>
  );
}

/**
 * The task has a column of its own, or in a narrow window a row above the other columns. In the column, the editor of a note
 * replaces a step's text and its buttons.
 */
const Task = memo(function Task({ hasHeadline }: { readonly hasHeadline: boolean }) {
  const text = useArrangement(({ desktop }) => desktop.text);
  const isColumn = text === 'task';
  const hasTask = useArrangement((shown) => shown.hasTask);
  const steps = useSteps();
  return (
    <TextFormContext value={isColumn ? 'column' : 'wide'}>
      <section className={styles.task} data-has-task={hasTask || undefined} data-steps={steps}>
        <LessonHeader>{text === undefined && <LessonNavigation />}</LessonHeader>
        <div className={styles.taskText} data-region="task">
          <TaskText />
        </div>
        {isColumn && <LessonNavigation />}
        {hasHeadline && <HeadlineArea form="column" />}
      </section>
    </TextFormContext>
  );
});

/** Whose steps the user goes through with Next. A challenge has none, and neither has a cluster that the user has taken over. */
function useSteps(): 'lesson' | 'companion' | undefined {
  const type = useActivity((activity) => activity.type);
  const hasChallenge = useHasChallenge();
  const { quickActions } = useDrawn();
  if (type === 'tutorial') return 'companion';
  return type === 'lesson' && !hasChallenge && !quickActions ? 'lesson' : undefined;
}

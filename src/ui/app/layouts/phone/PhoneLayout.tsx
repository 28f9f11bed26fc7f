/**
 * The phone, in portrait and in landscape: one tab at a time. All grids have the same elements, which keep their focus and state.
 */

import { memo, useState } from 'react';
import { ErrorBoundary } from '../../../components/ErrorBoundary.tsx';
import { RegionHeading } from '../../../components/outline/RegionHeading.tsx';
import { Toasts } from '../../../components/Toasts.tsx';
import { useDisclosure } from '../../../core/disclosureContext.tsx';
import { useActivity, useArrangement, useHasChallenge, useIsStarting, usePageState } from '../../../core/hooks.ts';
import { useIsStepping } from '../../../core/playhead/useStep.ts';
import { useDrawn } from '../../../core/views/drawnContext.ts';
import { isSimplified } from '../../../core/views/drawnParts.ts';
import type { PhoneTab } from '../../../core/views/viewIds.ts';
import { Changes } from '../../../regions/changes/Changes.tsx';
import { DataTable } from '../../../regions/data/DataTable.tsx';
import { useHasData } from '../../../regions/data/useHasData.ts';
import { Headline } from '../../../regions/headline/Headline.tsx';
import { QuickActions } from '../../../regions/headline/QuickActions.tsx';
import { Legend } from '../../../regions/log/Legend.tsx';
import { ReplicatedLog } from '../../../regions/log/ReplicatedLog.tsx';
import { LazyPanel } from '../../../regions/panels/LazyPanel.tsx';
import { InspectTab } from '../../../regions/panels/PhoneTabs.tsx';
import { PhoneTabBar, PlaybackBar } from '../../../regions/phone/PhoneBars.tsx';
import { LazyStore } from '../../../regions/store/LazyStore.tsx';
import { TopBar } from '../../../regions/topbar/TopBar.tsx';
import { PhoneTimeTab } from '../../../regions/views/PhoneTimeTab.tsx';
import { Area, Console } from '../parts/areas.tsx';
import { LessonHeader, LessonNavigation, TaskText, useHeadlineParts } from '../parts/texts.tsx';
import { ControlsButton } from './ControlsButton.tsx';
import styles from './Phone.module.css';
import { PhonePicture } from './PhonePicture.tsx';
import { useTaskFold } from './useTaskFold.ts';

/** `tab`: any but the first. `step`: a lesson's stop. `task`: a text with a cluster to act on. `typing`: the console is open. */
type PhoneGrid = 'tab' | 'stage' | 'step' | 'task' | 'typing';

export const PhoneLayout = memo(function PhoneLayout() {
  const tab = useArrangement((shown) => shown.phoneTab);
  const isStarting = useIsStarting();
  const { grid, hasControls } = usePhoneGrid();
  const isProjected = useArrangement((shown) => shown.isProjected);
  const hasTask = useArrangement((shown) => shown.hasTask);
  const isLongStep = usePageState((page) => page.lessonView?.isLongStep === true);
  const isEditing = usePageState((page) => page.editedAnnotation !== undefined);
  const hasConsole = grid === 'step' ? hasControls && !isLongStep : grid === 'typing' || !isEditing;
  return (
    <div
      className={styles.phone}
      data-grid={grid}
      data-starting={isStarting}
      data-has-task={hasTask || undefined}
      data-has-tabs={hasControls || undefined}
      data-long-step={isLongStep || undefined}
    >
      <Area className={styles.top}>{hasControls && grid !== 'typing' && !isProjected && <TopBar isCompact />}</Area>
      <main className={styles.contents}>
        <div className={styles.contents} role="tabpanel" id="tab-panel" aria-labelledby={`tab-${tab}`}>
          {tab === 'stage' ? (
            <StageTab grid={grid} hasControls={hasControls} hasConsole={hasConsole} />
          ) : (
            <>
              <Area key={tab} className={styles.picture} data-view={tab}>
                <OtherTab tab={tab} />
              </Area>
              <Toasts className={styles.status} />
            </>
          )}
        </div>
      </main>
      <Area className={styles.playback}>{(hasControls || grid !== 'step') && <PlaybackBar />}</Area>
      <Area className={styles.tabs}>{hasControls && <PhoneTabBar />}</Area>
    </div>
  );
});

/** A lesson hides the menus and the tabs until the user asks for them. */
function usePhoneGrid(): { readonly grid: PhoneGrid; readonly hasControls: boolean } {
  const isOnStage = useArrangement(({ phoneTab }) => phoneTab === 'stage');
  const isTyping = useArrangement(({ isConsoleOpen, inlineView }) => isConsoleOpen && inlineView !== 'console');
  const hasTask = useArrangement((shown) => shown.hasTask);
  const isInCompanion = useActivity(({ type }) => type === 'tutorial');
  const isInLesson = useActivity(({ type }) => type === 'lesson') || isInCompanion;
  const isLessonShown = usePageState((page) => page.editedAnnotation === undefined) && isInLesson && isOnStage;
  const isAtStop =
    usePageState(({ lessonView }) => lessonView?.phase === 'stop' || lessonView?.phase === 'playing') || isInCompanion;
  const hasControls = usePageState((page) => page.showsControls) || !isLessonShown;
  if (!isOnStage) return { grid: 'tab', hasControls };
  if (isTyping) return { grid: 'typing', hasControls };
  if (isLessonShown && isAtStop) return { grid: 'step', hasControls };
  return { grid: hasTask ? 'task' : 'stage', hasControls };
}

interface StageTabProps {
  readonly grid: PhoneGrid;
  readonly hasControls: boolean;
  readonly hasConsole: boolean;
}

function StageTab({ grid, hasControls, hasConsole }: StageTabProps) {
  const view = useArrangement((shown) => shown.inlineView);
  const parts = useHeadlineParts();
  const isInLesson = useActivity(({ type }) => type === 'lesson');
  // The companion's text takes the headline's place, as a lesson's step does.
  const isInCompanion = useActivity(({ type }) => type === 'tutorial');
  const { explanations } = useDisclosure();
  const isStep = grid === 'step';
  const isTyping = grid === 'typing';
  const hasChallenge = useHasChallenge();
  const [picture, setPicture] = useState<HTMLElement | null>(null);
  const fold = useTaskFold(hasChallenge && grid === 'task' ? picture : null);
  const hasActions = parts.hasActions && !isTyping && !isStep;
  const isBrief = isTyping || (grid === 'task' && (isInLesson || !explanations));
  const isOmitted = parts.sentences === 'blank' || (isInCompanion && isStep) || fold?.isFolded;
  const sentences = isOmitted ? 'none' : parts.sentences === 'shown' && grid === 'task' && isBrief ? 'statement' : parts.sentences;
  return (
    <>
      <div className={styles.title} hidden={isTyping}>
        <LessonHeader>
          {!isStep && <LessonNavigation />}
          <ControlsButton />
        </LessonHeader>
      </div>
      <div className={styles.task} data-region="task">
        <TaskText isBrief={isTyping} fold={fold} />
        <ErrorBoundary>{isStep && <Headline form="column" sentences={sentences} />}</ErrorBoundary>
      </div>
      <Area className={styles.status}>
        {isStep ? (
          parts.hasToast && <Toasts />
        ) : (
          <Headline
            form={isBrief || sentences === 'none' ? 'brief' : 'compact'}
            {...parts}
            sentences={sentences}
            hasUndo={hasActions}
          />
        )}
      </Area>
      <Area className={styles.actions}>
        {hasActions && <RegionHeading region="quickActions" />}
        {hasActions && <QuickActions form="tiles" />}
        {isStep && <LessonNavigation />}
      </Area>
      <div ref={setPicture} className={styles.picture} data-picture>
        <PhonePicture hasTabs={hasControls} hasChoice={hasControls || !isStep} />
      </div>
      {view !== 'console' && (
        <Area className={styles.console} hidden={!hasConsole}>
          <RegionHeading region="console" />
          <Console form="touch" />
        </Area>
      )}
    </>
  );
}

/** A step's marks need its sentences beside them. */
function StepHeadline() {
  return (
    <div className={styles.stepHeadline}>
      <Headline form="compact" sentences="shown" hasList />
    </div>
  );
}

function OtherTab({ tab }: { readonly tab: Exclude<PhoneTab, 'stage'> }) {
  const drawn = useDrawn();
  const hasChanges = useArrangement((shown) => shown.hasChanges);
  const isUnguided = useArrangement((shown) => shown.isUnguided);
  const givenLength = useArrangement((shown) => shown.givenLength);
  const hasData = useHasData();
  const isStepping = useIsStepping();
  if (tab === 'time') return <PhoneTimeTab />;
  if (tab === 'store') return <LazyStore />;
  if (tab === 'inspect') return <InspectTab />;
  if (tab === 'invariants') return <LazyPanel panel={tab} />;
  return (
    <section className={styles.logTab}>
      <ErrorBoundary>{isStepping && <StepHeadline />}</ErrorBoundary>
      <ErrorBoundary>
        <ReplicatedLog form="touch" isFreePlay={isUnguided} givenLength={givenLength} />
      </ErrorBoundary>
      {hasData && (
        <Area className={styles.data}>
          <RegionHeading region="data" />
          <DataTable isTouch />
        </Area>
      )}
      <ErrorBoundary>{hasChanges && <Changes />}</ErrorBoundary>
      {!isUnguided && !isSimplified(drawn) && <Legend />}
    </section>
  );
}

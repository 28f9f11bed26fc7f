/** Renders each activity's banner at the top of the page. */
import type { ReactNode } from 'react';
import { ChunkError } from '../components/ChunkError.tsx';
import { ErrorBoundary } from '../components/ErrorBoundary.tsx';
import { useActivity, useArrangement, useBranches, useHasChallenge, usePageState, useRuns } from '../core/hooks.ts';
import { lazyComponent } from '../core/lazy/lazyComponent.tsx';
import { useLessonViews } from '../learn/lessons/useLessonViews.ts';

const GradingBar = lazyComponent(() => import('../learn/assignments/grading/GradingBar.tsx').then((m) => m.GradingBar), ChunkError);
const AssignmentBar = lazyComponent(
  () => import('../learn/assignments/AssignmentBar.tsx').then((m) => m.AssignmentBar),
  ChunkError,
);
const SceneTaskBar = lazyComponent(() => import('../learn/scenes/SceneTaskBar.tsx').then((m) => m.SceneTaskBar), ChunkError);
const PracticeBar = lazyComponent(() => import('../learn/practice/PracticeBar.tsx').then((m) => m.PracticeBar), ChunkError);
const PausedPracticeBar = lazyComponent(
  () => import('../learn/practice/PracticeBar.tsx').then((m) => m.PausedPracticeBar),
  ChunkError,
);
const MysteryBar = lazyComponent(() => import('../learn/lab/MysteryBar.tsx').then((m) => m.MysteryBar), ChunkError);
const BackToNotesBanner = lazyComponent(
  () => import('../regions/annotations/BackToNotesBanner.tsx').then((m) => m.BackToNotesBanner),
  () => undefined,
);
const ChallengeTitle = lazyComponent(
  () => import('../learn/challenge/ChallengeTitle.ts').then((m) => m.ChallengeTitle),
  () => undefined,
);

export function ActivityBanners() {
  const activity = useActivity((current) => current);
  const isInAssignment = useRuns((runs) => runs.isInAssignment);
  const isPracticePaused = usePageState((page) => page.isPracticePaused);
  const hasBranchWithNotes = useBranches(({ marksByBranch }) => [...marksByBranch.values()].some((marks) => marks.length > 0));
  const views = useLessonViews();
  const hasChallenge = useHasChallenge();
  return (
    <>
      {views && <views.LessonTitle />}
      {hasChallenge && <ChallengeTitle />}
      {activity.type === 'grading' && (
        <ErrorBoundary isBanner>
          <GradingBar submission={activity.submission} item={activity.item} />
        </ErrorBoundary>
      )}
      {isInAssignment && (
        <WhileNotTyping>
          <AssignmentBar />
        </WhileNotTyping>
      )}
      {(activity.type === 'practice' || isPracticePaused) && (
        <WhileNotTyping>{activity.type === 'practice' ? <PracticeBar /> : <PausedPracticeBar />}</WhileNotTyping>
      )}
      {activity.type === 'mystery' && (
        <ErrorBoundary isBanner>
          <MysteryBar mystery={activity} />
        </ErrorBoundary>
      )}
      {activity.type === 'scene' && activity.task !== undefined && (
        <ErrorBoundary isBanner>
          <SceneTaskBar id={activity.task} isHidden={activity.isTaskHidden === true} />
        </ErrorBoundary>
      )}
      {hasBranchWithNotes && (
        <ErrorBoundary isBanner>
          <BackToNotesBanner />
        </ErrorBoundary>
      )}
    </>
  );
}

/** On a phone, the open console needs this banner's height. */
function WhileNotTyping({ children }: { readonly children: ReactNode }) {
  const isTyping = useArrangement(({ isPhone, isConsoleOpen, phoneTab }) => isPhone && isConsoleOpen && phoneTab === 'stage');
  return (
    <div style={{ display: isTyping ? 'none' : 'contents' }}>
      <ErrorBoundary isBanner>{children}</ErrorBoundary>
    </div>
  );
}

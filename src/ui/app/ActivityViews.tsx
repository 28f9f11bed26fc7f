/** Renders each activity's parts of the page: a banner at the top, and a header and a step in the headline. */
import { useLayoutEffect } from 'react';
import { ChunkError } from '../components/ChunkError.tsx';
import { ErrorBoundary } from '../components/ErrorBoundary.tsx';
import { useActivity, useArrangement, useBranches, usePageState, useRunState, useRuns } from '../core/hooks.ts';
import { lazyComponent } from '../core/lazy/lazyComponent.tsx';
import type { StepProps } from '../core/slots.ts';
import { tutorialRowOf } from '../core/stores/activity.ts';
import { loadedLessonViews } from '../learn/lessons/openLesson.ts';

const GradingBar = lazyComponent(() => import('../learn/assignments/grading/GradingBar.tsx').then((m) => m.GradingBar), ChunkError);
const AssignmentBar = lazyComponent(
  () => import('../learn/assignments/AssignmentBar.tsx').then((m) => m.AssignmentBar),
  ChunkError,
);
const TutorialBar = lazyComponent(() => import('../learn/tutorial/TutorialBar.tsx').then((m) => m.TutorialBar), ChunkError);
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
const ChallengeBar = lazyComponent(
  () => import('../learn/challenge/ChallengeBar.tsx').then((m) => m.ChallengeBar),
  () => undefined,
);
const ChallengeTitle = lazyComponent(
  () => import('../learn/challenge/ChallengeTitle.ts').then((m) => m.ChallengeTitle),
  () => undefined,
);

export function ActivityBanners() {
  useSubjectOutline();
  const activity = useActivity((current) => current);
  const isInAssignment = useRuns((runs) => runs.isInAssignment);
  const opening = usePageState((page) => page.openingRow);
  const isPracticePaused = usePageState((page) => page.isPracticePaused);
  const hasBranchWithNotes = useBranches(({ marksByBranch }) => [...marksByBranch.values()].some((marks) => marks.length > 0));
  const row = opening?.row ?? tutorialRowOf(activity);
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
        <ErrorBoundary isBanner>
          <AssignmentBar />
        </ErrorBoundary>
      )}
      {(activity.type === 'practice' || isPracticePaused) && (
        <ErrorBoundary isBanner>{activity.type === 'practice' ? <PracticeBar /> : <PausedPracticeBar />}</ErrorBoundary>
      )}
      {activity.type === 'mystery' && (
        <ErrorBoundary isBanner>
          <MysteryBar mystery={activity} />
        </ErrorBoundary>
      )}
      {row !== undefined && (
        <ErrorBoundary isBanner>
          <TutorialBar />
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

/** Names the outlined region for `subject.css`. A member's corners take the place of the stage's outline. */
function useSubjectOutline(): void {
  const isTakenOver = usePageState(({ lessonView }) => lessonView?.phase === 'takenOver' || lessonView?.phase === 'branch');
  const region = useArrangement(({ subject }) =>
    isTakenOver || (subject?.region === 'stage' && subject.member) ? undefined : subject?.region,
  );
  useLayoutEffect(() => {
    if (region === undefined) return;
    document.documentElement.dataset.subject = region;
    return () => {
      delete document.documentElement.dataset.subject;
    };
  }, [region]);
}

/** After a reload the views load later than the activity, which the player then sets again. */
function useLessonViews(): ReturnType<typeof loadedLessonViews> {
  return useActivity((activity) => activity.type === 'lesson' && activity) ? loadedLessonViews() : undefined;
}

/** A challenge belongs to the run, so a file or a link can have one in any activity. */
function useHasChallenge(): boolean {
  return useRunState(({ annotations }) => annotations.challenge !== undefined);
}

export function ActivityHeader() {
  const views = useLessonViews();
  const hasChallenge = useHasChallenge();
  return (
    <>
      {views && (
        <ErrorBoundary>
          <views.LessonHeader />
        </ErrorBoundary>
      )}
      {hasChallenge && (
        <ErrorBoundary>
          <ChallengeBar />
        </ErrorBoundary>
      )}
    </>
  );
}

export function LessonStep(props: StepProps) {
  const views = useLessonViews();
  return (
    views && (
      <ErrorBoundary>
        <views.StepContent {...props} />
      </ErrorBoundary>
    )
  );
}

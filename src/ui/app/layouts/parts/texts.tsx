/**
 * The parts of a task, which the layouts place around the headline: a lesson's header, text and buttons, a challenge, and alerts.
 */
import type { ReactNode } from 'react';
import { ChunkError } from '../../../components/ChunkError.tsx';
import { ErrorBoundary } from '../../../components/ErrorBoundary.tsx';
import {
  useActivity,
  useArrangement,
  useFrame,
  useHasChallenge,
  useIsStarting,
  usePageState,
  useRunState,
} from '../../../core/hooks.ts';
import { lazyComponent } from '../../../core/lazy/lazyComponent.tsx';
import { useDrawn } from '../../../core/views/drawnContext.ts';
import type { TaskFold } from '../../../learn/challenge/ChallengeBar.tsx';
import { useLessonViews } from '../../../learn/lessons/useLessonViews.ts';
import { FailureAlerts } from '../../../regions/headline/FailureAlerts.tsx';
import { Headline, type HeadlineProps, LazyAnnotations } from '../../../regions/headline/Headline.tsx';
import { QuickActions } from '../../../regions/headline/QuickActions.tsx';

const ChallengeBar = lazyComponent(
  () => import('../../../learn/challenge/ChallengeBar.tsx').then((module) => module.ChallengeBar),
  () => undefined,
);

const ChallengeHeader = lazyComponent(
  () => import('../../../learn/challenge/ChallengeHeader.tsx').then((module) => module.ChallengeHeader),
  () => undefined,
);

const RecoveryNotice = lazyComponent(
  () => import('../../../regions/headline/RecoveryNotice.tsx').then((module) => module.RecoveryNotice),
  () => undefined,
);

const loadCompanion = () => import('../../../learn/tutorial/Companion.tsx');
const COMPANION = {
  LessonHeader: lazyComponent(
    async () => (await loadCompanion()).CompanionHeader,
    () => undefined,
  ),
  StepContent: lazyComponent(async () => (await loadCompanion()).CompanionText, ChunkError),
  LessonNavigation: lazyComponent(
    async () => (await loadCompanion()).CompanionNavigation,
    () => undefined,
  ),
};

/** The article's companion has the same parts as a lesson. */
function useStepViews(): typeof COMPANION | ReturnType<typeof useLessonViews> {
  const lessonViews = useLessonViews();
  return useActivity(({ type }) => type === 'tutorial') ? COMPANION : lessonViews;
}

/**
 * A challenge outside a lesson has a header of the same form.
 * @param children buttons before the one that leaves the lesson
 */
export function LessonHeader({ children }: { readonly children?: ReactNode }) {
  const views = useStepViews();
  const hasChallenge = useHasChallenge();
  const header = views ? <views.LessonHeader>{children}</views.LessonHeader> : hasChallenge && <ChallengeHeader />;
  return <ErrorBoundary>{!useIsStarting() && header}</ErrorBoundary>;
}

export function LessonNavigation() {
  const views = useStepViews();
  return <ErrorBoundary>{!useIsStarting() && views && <views.LessonNavigation />}</ErrorBoundary>;
}

interface TaskTextProps {
  /** Only what the user needs while typing. */
  readonly isBrief?: boolean;
  readonly fold?: TaskFold | undefined;
}

export function TaskText({ isBrief = false, fold }: TaskTextProps) {
  const views = useStepViews();
  const hasChallenge = useHasChallenge();
  const edited = usePageState((page) => page.editedAnnotation);
  const notes = useArrangement((shown) => shown.notes);
  const hasQuestion = useHasQuestion();
  const isReady = !useIsStarting();
  const hasFailed = useRunState(({ phase }) => phase === 'failed');
  const hasLostData = useFrame(
    ({ newCluster, members }) => newCluster !== undefined || members.some(({ isWiped, ending }) => isWiped || ending === 'panic'),
  );
  const { headline } = useDrawn();
  return (
    <>
      <ErrorBoundary>{isReady && views && edited === undefined && <views.StepContent isBrief={isBrief} />}</ErrorBoundary>
      <ErrorBoundary>{isReady && hasChallenge && <ChallengeBar isBrief={isBrief} fold={fold} />}</ErrorBoundary>
      <ErrorBoundary>
        {isReady && (edited !== undefined || hasQuestion) && <LazyAnnotations marks={notes} edited={edited} />}
        <FailureAlerts />
        {/* In a challenge, the steps to recover would give the solution away. */}
        {hasLostData && headline && !hasChallenge && !hasFailed && <RecoveryNotice />}
      </ErrorBoundary>
    </>
  );
}

/** A lesson's player shows its own questions. */
function useHasQuestion(): boolean {
  const isInLesson = useActivity(({ type }) => type === 'lesson');
  return useArrangement(({ notes }) => !isInLesson && notes.some(({ type }) => type === 'question'));
}

/** A question or the annotation editor replaces the sentences and the quick actions. A lesson's step has its own text. */
export function useHeadlineParts(): Pick<HeadlineProps, 'sentences'> & Readonly<Record<'hasActions' | 'hasToast', boolean>> {
  const isAtStep = useActivity((activity) => activity.type === 'lesson' && activity.where === 'step');
  const isEditing = usePageState((page) => page.editedAnnotation !== undefined);
  const isStarting = useIsStarting();
  const hasFailed = useRunState(({ phase }) => phase === 'failed');
  const isProjected = useArrangement((shown) => shown.isProjected);
  const isImage = useArrangement((shown) => shown.isImage);
  const hasChallenge = useHasChallenge();
  const { quickActions = false } = useDrawn();
  const isReplaced = useHasQuestion() || isEditing || (isStarting && hasFailed);
  const hasActions = quickActions && !isReplaced && !hasFailed && !isImage && (!isProjected || hasChallenge);
  const parts = { hasActions, hasToast: !isProjected };
  if (isReplaced) return { sentences: 'none', ...parts };
  if (!isAtStep || isStarting) return { sentences: 'shown', ...parts };
  return { sentences: hasActions ? 'blank' : 'none', ...parts };
}

const ACTIONS_FORMS = { row: 'end', stack: 'start', compact: 'tiles', brief: undefined } as const;

/** The task above the headline, without a toast. */
export function PageText({ form, hasList = false }: { readonly form: keyof typeof ACTIONS_FORMS; readonly hasList?: boolean }) {
  const { sentences, hasActions } = useHeadlineParts();
  const actionsForm = ACTIONS_FORMS[form];
  const actions = hasActions && actionsForm && <QuickActions form={actionsForm} />;
  return (
    <>
      <div data-region="task">
        <LessonHeader>
          <LessonNavigation />
        </LessonHeader>
        <TaskText isBrief={form === 'brief'} />
      </div>
      <Headline form={form} sentences={sentences} hasActions={Boolean(actions)} actions={actions} hasList={hasList} />
    </>
  );
}

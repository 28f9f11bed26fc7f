/**
 * The headline above the stage: one sentence on the cluster's state, its explanation and the action bar. Captions and lessons
 * replace it.
 */

import { m } from 'framer-motion';
import { type ReactNode, useRef } from 'react';
import { type Explanation, headlineQuestions } from '../../../view/index.ts';
import { GlossaryText } from '../../components/glossary/GlossaryText.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useDisclosure } from '../../core/disclosureContext.tsx';
import { estimateTextWidth } from '../../core/format/estimateTextWidth.ts';
import {
  hasVisibleFrame,
  PHONE,
  useActivity,
  useArrangement,
  useFrame,
  useMedia,
  usePageState,
  useRun,
  useRunState,
  useStageTool,
} from '../../core/hooks.ts';
import { useHasInspector } from '../../core/inspectorContext.ts';
import { lazyComponent } from '../../core/lazy/lazyComponent.tsx';
import { useSlots } from '../../core/slots.ts';
import { showCallInStore } from '../../core/storeNavigation.ts';
import { useDrawn } from '../../core/views/drawnContext.ts';
import { ActionBar } from './ActionBar.tsx';
import { FailureAlerts } from './FailureAlerts.tsx';
import styles from './Headline.module.css';
import { useExplanation } from './useExplanation.ts';
import { useFitText } from './useFitText.ts';
import { useStepCaption } from './useStepCaption.ts';

/** The captions and questions at the playhead. Lazy-loaded when a run has annotations. */
const LazyCaption = lazyComponent(
  () => import('../annotations/Annotations.tsx').then((module) => module.Annotations),
  DefaultHeadline,
  CaptionPlaceholder,
);

const LazyRecoveryNotice = lazyComponent(
  () => import('./RecoveryNotice.tsx').then((module) => module.RecoveryNotice),
  () => undefined,
);

/** The start of the fade-in. It is already readable, in case the animation chunk fails to load. */
const FADE_FROM = { opacity: 0.3, y: 4 };

/** A result of more characters may not fit two lines of a phone. */
const LONG_RESULT = 75;

/** The reasons that give a command's result or say why it waits. The others describe the mechanism, and go with the quorum card. */
const OUTCOMES: readonly Explanation['why']['type'][] = [
  ...(['result', 'neverCommitted', 'revoked', 'leasesRestarted', 'breach', 'splitBrain'] as const),
  ...(['request', 'tooFew', 'hearsNoQuorum', 'stepsDown', 'waitsForSync', 'alarm', 'faults'] as const),
];

/** @param isColumn it is the text column, so the status and the quick actions get a bar of their own, over the cluster */
export function Headline({ isColumn = false }: { readonly isColumn?: boolean }) {
  const messages = useMessages();
  const explanation = useExplanation();
  const mode = useStageTool((tool) => tool.mode);
  const phone = useMedia(PHONE);
  const phase = useRunState((state) => state.phase);
  const run = useRun();
  const drawn = useDrawn();
  const first = useRef<string>(undefined);
  const [headline, reason] = [useRef<HTMLHeadingElement>(null), useRef<HTMLParagraphElement>(null)];
  const { status: revealsStatus, explanations } = useDisclosure();
  const sentence = revealsStatus ? messages.headline.statement(explanation) : messages.chrome.withheld;
  const stepCaption = useStepCaption();
  const isFree = useActivity(({ type }) => type === 'free');
  const isUnplayed = useRunState(({ playing }) => !playing && run.live() <= 1);
  const rationale = drawn.card || OUTCOMES.includes(explanation.why.type) ? messages.headline.why(explanation.why) : '';
  // A withheld line keeps its height.
  const reasonText = explanations
    ? (stepCaption ?? (isFree && isUnplayed ? messages.chrome.pressPlay(rationale) : rationale))
    : '\u00a0';
  const why = mode === 'none' ? reasonText : (phone ? messages.chrome.modesByTouch : messages.chrome.modes)[mode];
  const isDrawn = useRunState(() => hasVisibleFrame(run));
  const hasAnnotations = useRunState(({ annotations }) => annotations.marks.length > 0);
  const hasChallenge = useRunState(({ annotations }) => annotations.challenge !== undefined);
  const hasLostData = useFrame(
    ({ newCluster, members }) => newCluster !== undefined || members.some(({ isWiped, ending }) => isWiped || ending === 'panic'),
  );
  const currentAnnotations = useArrangement(({ notes }) => notes);
  const isEditingAnnotation = usePageState((state) => state.editedAnnotation !== undefined);
  const { ActivityHeader, LessonStep } = useSlots();
  const lessonAt = useActivity((activity) => (activity.type === 'lesson' ? activity.where : undefined));
  const showsDefault =
    isDrawn && !isEditingAnnotation && (lessonAt === undefined ? currentAnnotations.length === 0 : lessonAt !== 'step');
  const showsRationale = showsDefault && mode === 'none' && stepCaption === undefined && !hasChallenge && explanations;
  const outcome = showsRationale && explanation.why.type === 'result' ? explanation.why : undefined;
  // On a phone, the Store's tab has no headline. They are together only where the Store takes the place of the stage.
  const isStoreShown = useArrangement((shown) => (shown.isPhone ? shown.inlineView === 'store' : shown.showsStore));
  const storeCall = useHasInspector() && (phone || !isStoreShown) ? outcome?.result.call : undefined;
  const isResultLarge = isStoreShown && outcome?.isHealthy === true;
  const hasQuestion = lessonAt === undefined && currentAnnotations.some(({ type }) => type === 'question');
  const hasStatusBar = isColumn && drawn.quickActions && !isEditingAnnotation && !hasQuestion;
  const place = `${hasStatusBar} ${drawn.headline} ${isResultLarge}`;
  useFitText(headline, showsDefault ? sentence : '', phone ? 0.83 : 0.7, place);
  useFitText(
    reason,
    showsDefault ? why + (storeCall === undefined ? '' : messages.workbench.showInStore) : '',
    isResultLarge ? 0.6 : 0.89,
    place,
  );
  if (phase === 'starting' && !isDrawn) {
    return (
      <header className={styles.headline} data-region="statement" data-headline="starting" data-summary-first>
        <div className={styles.summary} data-summary>
          <div className={styles.text}>
            <h2 className={styles.statement}>{run.isReopened ? messages.chrome.restoring : messages.chrome.starting}</h2>
            <p className={styles.why}>{run.isReopened ? messages.chrome.restoringDetail : messages.chrome.startingDetail}</p>
          </div>
          <div className={styles.actionBar} />
        </div>
        {/* Preloads the chunk, so that a caption at the opening playhead appears without delay. */}
        {hasAnnotations && (
          <div hidden>
            <LazyCaption marks={[]} defaultHeadline="" actionBar={undefined} fallback={undefined} />
          </div>
        )}
      </header>
    );
  }
  if (!isDrawn) {
    return (
      <header className={styles.headline} data-region="statement" data-headline="failed">
        <FailureAlerts />
      </header>
    );
  }
  const { leaderStatus, activity } = explanation;
  // A change of leadership fades in. Activity changes at once, because the stage already animates its cause.
  const key = JSON.stringify(leaderStatus);
  first.current ??= key; // the first headline is not animated
  const actionBar = phase !== 'failed' && drawn.quickActions && <ActionBar />;
  const defaultHeadline = mode !== 'none' ? why : drawn.headline ? sentence : '';
  // Beside a step or a caption the sentences only keep their space, so that the buttons stay in place.
  const hasSentences = showsDefault || !hasStatusBar;
  const status =
    defaultHeadline === '' || (hasStatusBar && !drawn.headline) ? (
      <>
        {actionBar}
        {mode !== 'none' && (
          <p className={styles.why} data-mode={mode}>
            {why}
          </p>
        )}
      </>
    ) : (
      <div
        className={styles.summary}
        data-summary
        data-large-result={isResultLarge || undefined}
        data-long-result={(outcome?.isHealthy && estimateTextWidth(why) > LONG_RESULT) || undefined}
      >
        <div className={hasSentences ? styles.text : `${styles.text} ${styles.placeholder}`}>
          <div>
            {showsDefault && drawn.panels && explanations && <WhyButton explanation={explanation} />}
            <m.h2
              ref={headline}
              key={key}
              className={styles.statement}
              initial={key === first.current ? false : FADE_FROM}
              animate={{ opacity: 1, y: 0 }}
              transition={{ duration: 0.18, ease: 'easeOut' }}
            >
              {hasSentences && <Sentence text={sentence} />}
            </m.h2>
          </div>
          <div className={styles.secondLine}>
            {storeCall !== undefined && <ShowInStoreButton call={storeCall} />}
            <p
              ref={reason}
              className={styles.why}
              data-mode={mode}
              data-withheld={!explanations || undefined}
              data-step-caption={(mode === 'none' && stepCaption !== undefined) || undefined}
            >
              {mode === 'none' ? hasSentences && <Sentence text={why} /> : why}
            </p>
          </div>
        </div>
        {actionBar}
      </div>
    );
  const [fallback, inlineActions] = hasStatusBar ? [] : [status, actionBar];
  return (
    <>
      <header
        className={styles.headline}
        data-region="statement"
        data-headline={leaderStatus.type}
        data-activity={activity?.type}
        data-why={explanation.why.type}
        data-summary-first={(showsDefault && lessonAt === undefined && !hasChallenge) || undefined}
      >
        <ActivityHeader />
        {showsDefault ? (
          fallback
        ) : lessonAt !== 'step' || isEditingAnnotation ? (
          <LazyCaption marks={currentAnnotations} defaultHeadline={defaultHeadline} actionBar={inlineActions} fallback={fallback} />
        ) : (
          <>
            <LessonStep page={defaultHeadline} />
            {inlineActions}
          </>
        )}
        <FailureAlerts />
        {/* In a challenge, the steps to recover would give the solution away. */}
        {hasLostData && drawn.headline && !hasChallenge && phase !== 'failed' && <LazyRecoveryNotice />}
        <p className="visually-hidden" aria-live="polite">
          {drawn.headline && revealsStatus && messages.headline.leaderStatus(leaderStatus)}
        </p>
        <p className="visually-hidden" aria-live="polite" data-step-announcement>
          {showsDefault &&
            drawn.headline &&
            explanations &&
            (stepCaption ?? (['overwrites', 'result'].includes(explanation.why.type) && rationale))}
        </p>
      </header>
      {hasStatusBar && (
        <div
          className={drawn.headline ? `${styles.headline} ${styles.status}` : `${styles.status} ${styles.actionsOnly}`}
          data-region="status"
        >
          {status}
        </div>
      )}
    </>
  );
}

/** Chinese may wrap between any two characters, so a short term in parentheses is kept on one line. */
function Sentence({ text }: { readonly text: string }) {
  return text.split(/(（[^（）]{1,10}）)/).map((part, i) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: the parts have no other identity
    <span key={i} className={i % 2 === 1 ? styles.unbroken : undefined}>
      <GlossaryText>{part}</GlossaryText>
    </span>
  ));
}

/** Opens the inspector on the headline, if it has something to add. */
function WhyButton({ explanation }: { readonly explanation: Explanation }) {
  const app = useApp();
  const messages = useMessages().panels;
  const run = useRun();
  const hasQuestions = useFrame((frame) => headlineQuestions(frame, explanation, run.journal()).length > 0);
  if (!useHasInspector() || !hasQuestions) return undefined;
  return (
    <button type="button" className={styles.whyButton} title={messages.whyTitle} onClick={() => app.inspect({ type: 'headline' })}>
      {messages.why}
    </button>
  );
}

function ShowInStoreButton({ call }: { readonly call: number }) {
  const app = useApp();
  return (
    <button
      type="button"
      className={`${styles.whyButton} ${styles.storeButton}`}
      data-action="showInStore"
      onClick={() => showCallInStore(app, call)}
    >
      {useMessages().workbench.showInStore}
    </button>
  );
}

interface CaptionFallbackProps {
  readonly fallback: ReactNode;
}

function DefaultHeadline({ fallback }: CaptionFallbackProps) {
  return fallback;
}

/** Reserves the space while the chunk loads. */
function CaptionPlaceholder({ fallback }: CaptionFallbackProps) {
  return <div className={styles.placeholder}>{fallback}</div>;
}

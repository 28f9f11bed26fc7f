/** The text of the current lesson step: a caption, a question, its explanation or the ending. */

import { unreachable } from '../../../base/index.ts';
import { Words } from '../../components/Words.tsx';
import { useMessages } from '../../core/appContext.tsx';
import { useLanguage, usePageState, useTimedFrame } from '../../core/hooks.ts';
import { useTextForm } from '../../core/views/textForm.ts';
import { localize } from '../../regions/annotations/annotationHelpers.ts';
import { useStatus } from '../../regions/headline/useStatus.ts';
import { ContinueOffer } from './ContinueOffer.tsx';
import { LessonEnd } from './LessonEnd.tsx';
import { SkipToExplanation } from './LessonNavigation.tsx';
import { isHandedOver, isInScene, type LessonState } from './player/lessonState.ts';
import { AnswerChoices, AnswerExplanation } from './Question.tsx';
import styles from './StepContent.module.css';
import { StepHeading } from './StepHeading.tsx';
import { useLessonState } from './useLessonPlayer.ts';

/** @param isBrief only the tasks of a lesson that has handed its cluster over */
export function StepContent({ isBrief }: { readonly isBrief: boolean }) {
  const current = useLessonState();
  const form = useTextForm();
  const view = usePageState((page) => page.lessonView);
  if (current === undefined || (isBrief && !isHandedOver(current))) return undefined;
  return (
    <div
      className={styles.step}
      data-form={form}
      data-short={view?.hasShortCaptions || undefined}
      data-long={view?.isLongStep || undefined}
    >
      <StepBody current={current} isBrief={isBrief} />
      <SkipToExplanation current={current} />
      {current.at === 0 && isInScene(current) && !current.isTakenOver && <ContinueOffer current={current} />}
    </div>
  );
}

function StepBody({ current, isBrief }: { readonly current: LessonState; readonly isBrief: boolean }) {
  const messages = useMessages().lessons;
  if (isHandedOver(current)) return <LessonEnd current={current} isBrief={isBrief} />;
  if (current.where === 'branch') return <p className={styles.note}>{messages.experimenting}</p>;
  if (current.where === 'between') return <EarlierText current={current} />;
  return current.where === 'step' && <Step current={current} />;
}

/** While the lesson plays on, the last sentence stays. Before the first stop, the lesson's title takes its place. */
function EarlierText({ current: { lesson, steps, at } }: { readonly current: LessonState }) {
  const language = useLanguage();
  const scene = steps[at]?.scene ?? 0;
  const lastReached = useTimedFrame(({ time }) =>
    steps.findLastIndex((each, i) => i <= at && each.type !== 'end' && (each.scene < scene || each.at <= time + 1)),
  );
  const step = steps[lastReached];
  const mark = step?.type === 'end' ? undefined : step?.mark;
  const explanation = step?.type === 'explain' && localize(language, step.mark.answers.find(({ isRight }) => isRight)?.why ?? '');
  return (
    <div data-earlier={step?.type ?? 'caption'}>
      <StepHeading>{explanation || localize(language, mark?.text ?? lesson.title)}</StepHeading>
    </div>
  );
}

/** The headline's statement, below a caption that has taken its place. */
function StatusText() {
  return <Words>{useStatus().statement}</Words>;
}

function Step({ current }: { readonly current: LessonState }) {
  const language = useLanguage();
  const step = current.steps[current.at];
  if (step === undefined) return undefined;
  // The first step says where to look.
  const lookHint = current.at === 0 && current.lesson.look !== undefined ? localize(language, current.lesson.look) : undefined;
  switch (step.type) {
    case 'caption':
      return (
        <div data-marked="caption">
          <StepHeading isMarked>{localize(language, step.mark.text)}</StepHeading>
          <p className={styles.note}>{lookHint === undefined ? <StatusText /> : <Words>{lookHint}</Words>}</p>
        </div>
      );
    case 'ask':
      return (
        <div data-marked="question">
          <StepHeading isMarked>{localize(language, step.mark.text)}</StepHeading>
          {lookHint !== undefined && (
            <p className={styles.note}>
              <Words>{lookHint}</Words>
            </p>
          )}
          <AnswerChoices key={current.at} current={current} question={step.mark} />
        </div>
      );
    case 'explain':
      return (
        <div className={styles.revealed} data-marked="question">
          <StepHeading>{localize(language, step.mark.text)}</StepHeading>
          <AnswerExplanation key={current.at} current={current} question={step.mark} />
        </div>
      );
    case 'end':
      return <LessonEnd current={current} isBrief={false} />;
    default:
      return unreachable(step);
  }
}

/** The lesson header: title, progress and navigation buttons. */

import { useEffect, useRef } from 'react';
import { lessonNumber } from '../../../lessons/index.ts';
import { Button, CloseButton, IconButton } from '../../components/Button.tsx';
import { focusConsole } from '../../core/actions/focusConsole.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { isFocusFree } from '../../core/focusRecovery.ts';
import { isShortText } from '../../core/format/estimateTextWidth.ts';
import { useLanguage } from '../../core/hooks.ts';
import { useTitlePart } from '../../core/rendering/useTitlePart.ts';
import { usePageFlag } from '../../core/usePageFlag.ts';
import { localize } from '../../regions/annotations/annotationHelpers.ts';
import { stripMarkup } from '../../regions/annotations/InlineMarkup.tsx';
import { ControlsButton } from '../../regions/phone/ControlsButton.tsx';
import { PointerIcon } from '../../regions/stage/ActionTarget.tsx';
import { ContinueOffer } from './ContinueOffer.tsx';
import { endingActions } from './endingActions.ts';
import { LessonEnd } from './LessonEnd.tsx';
import styles from './LessonHeader.module.css';
import { isHandedOver, isInScene, type LessonState } from './player/lessonState.ts';
import { buttonOf } from './player/steps.ts';
import { readingTime } from './readingTime.ts';
import { stepPlainText } from './stepPlainText.ts';
import { useLessonPlayer, useLessonState } from './useLessonPlayer.ts';

export function LessonHeader() {
  const current = useLessonState();
  return current && <HeaderContent current={current} />;
}

/** Names the lesson in the document's title, also on a phone's tabs that have no header. */
export function LessonTitle(): undefined {
  const current = useLessonState();
  const language = useLanguage();
  useTitlePart('activity', current && localize(language, current.lesson.title));
}

function HeaderContent({ current }: { readonly current: LessonState }) {
  const allMessages = useMessages();
  const messages = allMessages.lessons;
  const language = useLanguage();
  const player = useLessonPlayer();
  const { lesson, where, isTakenOver } = current;
  const number = current.assigned?.number ?? lessonNumber(lesson.id);
  const title = localize(language, lesson.title);
  const hasEnding = isHandedOver(current);
  const stepText = where === 'step' || hasEnding ? stripMarkup(stepPlainText(current, allMessages, language)) : '';
  useAutoplay(current, stepText);
  const container = useRef<HTMLElement>(null);
  useFocus(container, hasEnding, isTakenOver || where === 'branch');
  usePageFlag('lesson');
  usePageFlag('short-captions', where !== 'challenge' && !hasEnding && hasShortCaptions(current));
  usePageFlag('long-step', where === 'step' && current.steps[current.at]?.type !== 'caption');
  return (
    <section
      ref={container}
      className={styles.head}
      aria-label={messages.region(number, title)}
      data-lesson={lesson.id}
      data-step={current.at}
      data-where={where}
      data-handed-over={hasEnding || undefined}
    >
      <div className={styles.row} data-lesson-part="row">
        <div className={styles.position} data-lesson-part="position">
          <p className={styles.title}>
            {number > 0 && <b>{number}</b>} <span>{title}</span>
          </p>
          <Progress current={current} />
        </div>
        <div
          className={styles.navigation}
          data-lesson-part="navigation"
          data-names-action={namesAction(current) || isTakenOver || undefined}
        >
          <p className={styles.expected}>{where === 'between' && <Prediction current={current} />}</p>
          {hasEnding ? (
            <IconButton
              icon="previous"
              kind="quiet"
              data-action="comeBack"
              label={messages.backToLesson}
              title={messages.backToLesson}
              onClick={player.returnToLesson}
            />
          ) : !isInScene(current) || isTakenOver ? (
            <Button
              className={where === 'challenge' ? undefined : styles.next}
              kind={where === 'challenge' ? undefined : 'primary'}
              data-action="comeBack"
              onClick={player.returnToLesson}
            >
              {messages.backToLesson}
            </Button>
          ) : (
            <NavigationButtons current={current} />
          )}
        </div>
        <ControlsButton />
        <CloseButton data-action="leaveLesson" label={messages.leave} title={messages.leave} onClick={() => void player.leave()} />
      </div>
      {current.at === 0 && isInScene(current) && !isTakenOver && <ContinueOffer current={current} />}
      {hasEnding ? <LessonEnd current={current} /> : where === 'branch' && <p className={styles.note}>{messages.experimenting}</p>}
      <p className="visually-hidden" aria-live="polite">
        {stepText}
      </p>
    </section>
  );
}

/** Whether the primary button says more than Next. Only then does class mode show it. */
function namesAction({ steps, at, where }: LessonState): boolean {
  return where === 'step' && (steps[at]?.type === 'end' || buttonOf(steps[at]) !== undefined);
}

/** Decided for the whole lesson and by its English text, so that the type and the button do not change from step to step. */
function hasShortCaptions({ steps }: LessonState): boolean {
  return steps.every((step) => step.type !== 'caption' || isShortText(localize('en', step.mark.text)));
}

/** Replacing the run remounts the page and loses the focus. This moves it to the Next button for keyboard users. */
function useFocus(container: React.RefObject<HTMLElement | null>, hasEnding: boolean, isAway: boolean): void {
  // biome-ignore lint/correctness/useExhaustiveDependencies: the way back and Next replace each other
  useEffect(() => {
    const page = container.current?.ownerDocument;
    if (page !== undefined && isFocusFree(page))
      container.current
        ?.querySelector<HTMLElement>(
          hasEnding ? '[data-marked="end"]' : '[data-action="nextInLesson"], [data-action="comeBack"][data-kind="primary"]',
        )
        ?.focus({ preventScroll: true });
  }, [container, hasEnding, isAway]);
}

/** During autoplay, advances once there has been time to read the step. */
function useAutoplay({ isAutoplay, where, at, steps }: LessonState, stepText: string): void {
  const player = useLessonPlayer();
  const isAtEnd = steps[at]?.type === 'end';
  // biome-ignore lint/correctness/useExhaustiveDependencies: the timer restarts for each step, even if two have the same text
  useEffect(() => {
    if (!isAutoplay || where !== 'step' || isAtEnd) return;
    const timer = setTimeout(player.next, readingTime(stepText));
    return () => clearTimeout(timer);
  }, [isAutoplay, where, at, isAtEnd, stepText, player]);
}

function NavigationButtons({ current }: { readonly current: LessonState }) {
  const allMessages = useMessages();
  const messages = allMessages.lessons;
  const player = useLessonPlayer();
  const { at, steps, where, isAutoplay, chosen } = current;
  const step = steps[at];
  const needsAnswer = where === 'step' && step?.type === 'ask' && !chosen.has(at) && !isAutoplay;
  const [ending] = step?.type === 'end' && where === 'step' ? endingActions(current, player) : [];
  const language = useLanguage();
  const app = useApp();
  // A phone's keyboard would cover the picture.
  const takeOver = () =>
    app.arrangement.getState().isPhone ? app.pageState.getState().navigateLesson('takeOver') : focusConsole(app);
  const button = where === 'step' ? buttonOf(step) : undefined;
  const label =
    ending?.label(allMessages, language) ?? (button === undefined ? messages.next : stripMarkup(localize(language, button)));
  return (
    <>
      <Button
        className={styles.takeOver}
        kind="quiet"
        data-action="takeOver"
        aria-keyshortcuts="/"
        title={`${messages.takeOver} (/)`}
        onClick={takeOver}
      >
        {messages.takeOver}
      </Button>
      {current.assigned === undefined && (
        <Button
          className={styles.autoplay}
          kind="quiet"
          data-action="through"
          aria-pressed={isAutoplay}
          title={messages.autoplayTitle}
          onClick={() => player.setAutoplay(!isAutoplay)}
        >
          {isAutoplay ? messages.stop : messages.autoplay}
        </Button>
      )}
      <IconButton
        icon="previous"
        data-action="backInLesson"
        label={messages.back}
        title={`${messages.back} (←)`}
        aria-disabled={at === 0}
        onClick={player.back}
      />
      <Button
        className={styles.next}
        kind={needsAnswer ? undefined : 'primary'}
        data-action="nextInLesson"
        data-names-action={namesAction(current) || undefined}
        title={ending === undefined ? `${label} (→)` : undefined}
        aria-disabled={needsAnswer}
        onClick={ending?.run ?? player.next}
      >
        {button !== undefined && <PointerIcon />}
        <span>{where === 'between' ? messages.skip : label}</span>
      </Button>
    </>
  );
}

function Progress({ current: { at, steps } }: { readonly current: LessonState }) {
  const messages = useMessages().lessons;
  return (
    <span className={styles.progress} role="img" aria-label={messages.step(at + 1, steps.length)}>
      <span className={styles.track}>
        <i style={{ width: `${(100 * (at + 1)) / steps.length}%` }} />
      </span>
      {`${at + 1}/${steps.length}`}
    </span>
  );
}

/** Shows the user's prediction while its result plays. */
function Prediction({ current: { steps, at, chosen } }: { readonly current: LessonState }) {
  const messages = useMessages().lessons;
  const language = useLanguage();
  const step = steps[at];
  const answer = step?.type === 'ask' ? step.mark.answers[chosen.get(at) ?? -1] : undefined;
  if (answer === undefined) return undefined;
  return (
    <>
      {messages.expected} <b>{stripMarkup(localize(language, answer.text))}</b>
    </>
  );
}

/** The lesson header: its title, the progress and the button to leave. */

import { type ReactNode, useEffect, useRef } from 'react';
import { type BilingualText, INTRO_ID, INTRO_SECTIONS } from '../../../lessons/index.ts';
import { IconButton } from '../../components/Button.tsx';
import styles from '../../components/TaskHeader.module.css';
import { TaskHeader } from '../../components/TaskHeader.tsx';
import { useAnnouncement } from '../../core/announcer/useAnnouncement.ts';
import { useMessages } from '../../core/appContext.tsx';
import { isFocusFree } from '../../core/focus/focusRecovery.ts';
import { useArrangement, useLanguage } from '../../core/hooks.ts';
import { useTitlePart } from '../../core/rendering/useTitlePart.ts';
import { useTextForm } from '../../core/views/textForm.ts';
import { localize } from '../../regions/annotations/annotationHelpers.ts';
import { stripMarkup } from '../../regions/annotations/InlineMarkup.tsx';
import { ChallengeStatus } from '../challenge/ChallengeHeader.tsx';
import { isHandedOver, type LessonState } from './player/lessonState.ts';
import { readingTime } from './readingTime.ts';
import { stepPlainText } from './stepPlainText.ts';
import { useLessonPlayer, useLessonState } from './useLessonPlayer.ts';

/** @param children the layout's buttons */
export function LessonHeader({ children }: { readonly children: ReactNode }) {
  const current = useLessonState();
  return current && <HeaderContent current={current}>{children}</HeaderContent>;
}

/** Names the lesson in the document's title, also on a phone's tabs that have no header. */
export function LessonTitle(): undefined {
  const current = useLessonState();
  const language = useLanguage();
  useTitlePart('activity', current && localize(language, current.lesson.title));
}

function HeaderContent({ current, children }: { readonly current: LessonState; readonly children: ReactNode }) {
  const allMessages = useMessages();
  const messages = allMessages.lessons;
  const language = useLanguage();
  const player = useLessonPlayer();
  const { lesson, where, isTakenOver } = current;
  const title = localize(language, lesson.title);
  const hasEnding = isHandedOver(current);
  const sections = lesson.id === INTRO_ID && !hasEnding ? sectionsReached(current) : [];
  const section = sections.at(-1)?.[language];
  const isProjected = useArrangement((shown) => shown.isProjected);
  const stepText = where === 'step' || hasEnding ? stripMarkup(stepPlainText(current, allMessages, language, !isProjected)) : '';
  useAnnouncement(title);
  useAnnouncement(stepText);
  useAutoplay(current, stepText);
  const container = useRef<HTMLElement>(null);
  useFocus(container, hasEnding, isTakenOver || where === 'branch');
  const form = useTextForm();
  return (
    <TaskHeader
      ref={container}
      aria-label={messages.region(title)}
      data-lesson={lesson.id}
      data-step={current.at}
      data-where={where}
      data-handed-over={hasEnding || undefined}
      title={
        <>
          {section && form === 'compact' ? '' : `${title} `}
          {section && <b className={styles.section}>{messages.section(sections.length, section)}</b>}
        </>
      }
      state={where === 'challenge' ? <ChallengeStatus /> : <Progress at={current.at} count={current.steps.length} />}
      close={isProjected ? undefined : { label: messages.leave, action: 'leaveLesson', onClick: () => void player.leave() }}
    >
      {hasEnding && !isProjected && (
        <IconButton
          icon="previous"
          kind="quiet"
          data-action="comeBack"
          label={messages.backToLesson}
          title={messages.backToLesson}
          onClick={player.returnToLesson}
        />
      )}
      {children}
    </TaskHeader>
  );
}

/** The titles of the introduction's sections up to the current step. An assignment's copy of an older version has none. */
function sectionsReached({ steps, at }: LessonState): readonly BilingualText[] {
  return steps.slice(0, at + 1).flatMap((step) => (step.type === 'caption' && INTRO_SECTIONS[step.mark.id ?? '']) || []);
}

/** Replacing the run remounts the page and loses the focus. This moves it to the Next button for keyboard users. */
function useFocus(container: React.RefObject<HTMLElement | null>, hasEnding: boolean, isAway: boolean): void {
  // biome-ignore lint/correctness/useExhaustiveDependencies: the way back and Next replace each other
  useEffect(() => {
    const page = container.current?.ownerDocument;
    if (page !== undefined && isFocusFree(page))
      page
        .querySelector<HTMLElement>(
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

export function Progress({ at, count }: Readonly<Record<'at' | 'count', number>>) {
  const messages = useMessages().lessons;
  return (
    <span className={styles.progress} role="img" aria-label={messages.step(at + 1, count)}>
      <span className={styles.track}>
        <i style={{ width: `${(100 * (at + 1)) / count}%` }} />
      </span>
      {`${at + 1}/${count}`}
    </span>
  );
}

/**
 * The lesson's buttons: Try it yourself, Autoplay, Back and Next, or the way back from a branch. A projector shows only the story's
 * action.
 */

import { Button, IconButton } from '../../components/Button.tsx';
import styles from '../../components/TaskHeader.module.css';
import { focusConsole } from '../../core/actions/focusConsole.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useArrangement, useLanguage, useRunState } from '../../core/hooks.ts';
import { useKeyHints } from '../../core/keyboard/singleKeyShortcuts.ts';
import { useTextForm } from '../../core/views/textForm.ts';
import { localize } from '../../regions/annotations/annotationHelpers.ts';
import { stripMarkup } from '../../regions/annotations/InlineMarkup.tsx';
import { PointerIcon } from '../../regions/stage/ActionTarget.tsx';
import { endingActions } from './endingActions.ts';
import { buttonOf, isHandedOver, isInScene, type LessonState, returnsToEnding } from './player/lessonState.ts';
import { useLessonPlayer, useLessonState } from './useLessonPlayer.ts';

export function LessonNavigation() {
  const current = useLessonState();
  const messages = useMessages().lessons;
  const player = useLessonPlayer();
  const form = useTextForm();
  const isProjected = useArrangement((shown) => shown.isProjected);
  if (current === undefined || isHandedOver(current)) return undefined;
  const isChallenge = current.where === 'challenge';
  if (isProjected && isChallenge) return undefined;
  return (
    <div className={styles.navigation} data-form={form}>
      {current.where === 'between' && form !== 'compact' && <Prediction current={current} />}
      {isInScene(current) && !current.isTakenOver ? (
        <StepButtons current={current} />
      ) : (
        <Button
          className={isChallenge ? undefined : styles.next}
          kind={isChallenge ? undefined : 'primary'}
          data-action="comeBack"
          onClick={player.returnToLesson}
        >
          {messages.backToLesson}
        </Button>
      )}
    </div>
  );
}

function StepButtons({ current }: { readonly current: LessonState }) {
  const { keysOf, titleOf } = useKeyHints();
  const allMessages = useMessages();
  const messages = allMessages.lessons;
  const player = useLessonPlayer();
  const language = useLanguage();
  const app = useApp();
  const isCompact = useTextForm() === 'compact';
  const isProjected = useArrangement((shown) => shown.isProjected);
  const { at, steps, where, isAutoplay, chosen } = current;
  const step = where === 'step' ? steps[at] : undefined;
  const isRevealing = useIsRevealing(current);
  const needsAnswer = step?.type === 'ask' && !chosen.has(at) && !isAutoplay;
  const [ending] = step?.type === 'end' ? endingActions(current, player) : [];
  // A phone's keyboard would cover the picture.
  const takeOver = () => (isCompact ? app.pageState.getState().navigateLesson('takeOver') : focusConsole(app));
  const button = buttonOf(current);
  const plainLabel = returnsToEnding(current) ? messages.backToResult : messages.next;
  const label =
    ending?.label(allMessages, language) ?? (button === undefined ? plainLabel : stripMarkup(localize(language, button)));
  const goOn = () => player.takeLateSkip() || (ending?.run ?? player.next)();
  const next = (
    <Button
      className={styles.next}
      kind={needsAnswer || isRevealing ? undefined : 'primary'}
      data-action="nextInLesson"
      title={ending === undefined ? `${label} (→)` : undefined}
      aria-disabled={needsAnswer || isRevealing}
      onClick={isRevealing ? undefined : goOn}
    >
      {button !== undefined && <PointerIcon />}
      <span>{where === 'between' && !isRevealing ? messages.skip : label}</span>
    </Button>
  );
  if (isProjected) return (step?.type === 'end' || button !== undefined) && next;
  return (
    <>
      <Button
        className={styles.takeOver}
        kind="quiet"
        data-action="takeOver"
        aria-keyshortcuts={keysOf('/')}
        title={titleOf(messages.takeOver, '/')}
        onClick={takeOver}
      >
        {messages.takeOver}
      </Button>
      {current.assigned === undefined && !isCompact && (
        <Button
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
        className={styles.back}
        icon="previous"
        data-action="backInLesson"
        label={messages.back}
        title={`${messages.back} (←)`}
        aria-disabled={at === 0}
        onClick={player.back}
      />
      {next}
    </>
  );
}

function useIsRevealing({ where, steps, at }: LessonState): boolean {
  return useRunState(({ playing }) => playing) && where === 'between' && steps[at + 1]?.type === 'explain';
}

/** While a question's result plays, Skip stands apart from Next, so that a late click cannot skip the explanation. */
export function SkipToExplanation({ current }: { readonly current: LessonState }) {
  const { skip } = useMessages().lessons;
  const { next } = useLessonPlayer();
  const isProjected = useArrangement((shown) => shown.isProjected);
  return (
    useIsRevealing(current) &&
    !isProjected && (
      <p>
        <Button data-action="skipToExplanation" onClick={next}>
          {skip}
        </Button>
      </p>
    )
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
    <p className={styles.expected}>
      {messages.expected} <b>{stripMarkup(localize(language, answer.text))}</b>
    </p>
  );
}

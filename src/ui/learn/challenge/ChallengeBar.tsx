/** The current run's challenge: its task and rules, hints on request, feedback and the verdict. */

import { useEffect, useRef, useSyncExternalStore } from 'react';
import { isShortText } from '../../../base/index.ts';
import { type Challenge, isLittleLeft, isPassed, timeMatters } from '../../../lessons/index.ts';
import { ACTION_KINDS } from '../../../workers/index.ts';
import styles from '../../components/Banner.module.css';
import { Banner } from '../../components/Banner.tsx';
import { Button } from '../../components/Button.tsx';
import { Icon } from '../../components/Icon.tsx';
import { KeptDetails } from '../../components/KeptDetails.tsx';
import { joinSentences } from '../../core/announcer/announcer.ts';
import { useAnnouncedElement, useAnnouncement } from '../../core/announcer/useAnnouncement.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { revealChallenge, useDisclosure, useIsOperatorView } from '../../core/disclosureContext.tsx';
import { isFocusFree } from '../../core/focus/focusRecovery.ts';
import { formatClock } from '../../core/format/formatTime.ts';
import { useActivity, useArrangement, useLanguage, useTimedFrame } from '../../core/hooks.ts';
import { scrollToShow } from '../../core/rendering/scrollToShow.ts';
import type { ChallengeRemark } from '../../core/stores/pageState.ts';
import { useDrawn } from '../../core/views/drawnContext.ts';
import { useTextForm } from '../../core/views/textForm.ts';
import { InlineMarkup, stripMarkup } from '../../regions/annotations/InlineMarkup.tsx';
import type { ChallengeEntry } from './builtInChallenges.ts';
import { useIsWaitingToStart } from './ChallengeHeader.tsx';
import { useChallengeTitle } from './ChallengeTitle.ts';
import { ContinueButton } from './ContinueButton.tsx';
import { type ChallengeState, challengeSessionOf } from './challengeSession.ts';
import { NextChallengeButton } from './NextChallengeButton.tsx';
import { RunbookButton } from './RunbookButton.tsx';
import { SolutionButton } from './SolutionButton.tsx';
import { useBuiltInChallenge } from './useBuiltInChallenge.ts';
import { useIsDeadEnd } from './useIsDeadEnd.ts';

/** How a layout folds the card. Folded, it is brief, and a verdict takes the place of the task. */
export interface TaskFold {
  /** The layout lacks the room for the whole card, which gets a button to fold and unfold it. */
  readonly isFoldable: boolean;
  readonly isFolded: boolean;
  readonly setKeptOpen: (isKeptOpen: boolean) => void;
}

const NEVER_FOLDED: TaskFold = { isFoldable: false, isFolded: false, setKeptOpen() {} };

interface ChallengeBarProps {
  /** Only the task with the hint and a warning of the time limit, or with the verdict and its buttons. */
  readonly isBrief?: boolean;
  readonly fold?: TaskFold | undefined;
}

export function ChallengeBar({ isBrief: isAlwaysBrief = false, fold = NEVER_FOLDED }: ChallengeBarProps) {
  const app = useApp();
  const texts = useMessages().challenge;
  const language = useLanguage();
  const session = challengeSessionOf(app);
  const state = useSyncExternalStore(session.store.subscribe, session.store.getState);
  const { challenge, verdict, isMissEarlier, hint } = state;
  const { isFoldable, isFolded, setKeptOpen } = fold;
  const outcome = verdict?.outcome;
  useEffect(() => {
    if (outcome !== undefined) setKeptOpen(false);
  }, [outcome, setKeptOpen]);
  const isBrief = isAlwaysBrief || isFolded;
  const container = useRef<HTMLElement>(null);
  // Replacing the run remounts the page, which drops the keyboard focus.
  useEffect(() => {
    const page = container.current?.ownerDocument;
    if (page !== undefined && isFocusFree(page)) takeFocus(container.current);
  }, []);
  const hintElement = useRef<HTMLParagraphElement>(null);
  // In a short window a hint can begin below the visible part of the headline.
  useEffect(() => {
    if (hint >= 0) scrollToShow(hintElement.current);
  }, [hint]);
  const form = useTextForm();
  const left = useTimedFrame(({ time }) => (challenge === undefined ? 0 : timeLeft(challenge, time)));
  const builtIn = useBuiltInChallenge(challenge);
  const result = useResult(state);
  useTaskAnnouncement(challenge);
  // Feedback on an earlier step stays on screen, but spoken again it would sound as if the latest step were wrong.
  const isOutdated = isMissEarlier && verdict === undefined;
  const announceResult = useAnnouncedElement();
  const hintText = challenge?.hints[hint]?.[language];
  useAnnouncement(hintText && joinSentences([texts.hint(hint + 1, challenge.hints.length), stripMarkup(hintText)]));
  const hasPassed = verdict !== undefined && isPassed(verdict);
  const hidesHint = hasPassed || (isAlwaysBrief && verdict !== undefined);
  const shownHint = hintText && !hidesHint ? { title: texts.hint(hint + 1, challenge.hints.length), text: hintText } : undefined;
  usePublishedRemarks(result, shownHint);
  if (challenge === undefined) return undefined;
  const rules = verdict === undefined && <Rules challenge={challenge} left={left} />;
  // A hint takes the story's room.
  const hasStory = !isBrief && !hasPassed && shownHint === undefined;
  const header = (
    <>
      {isFoldable && <FoldButton isFolded={isFolded} onClick={() => setKeptOpen(isFolded)} />}
      {challenge.story && hasStory && (
        <p>
          <InlineMarkup>{challenge.story[language]}</InlineMarkup>
        </p>
      )}
      <p
        className={styles.task}
        hidden={isFolded && verdict !== undefined}
        data-task={challenge.story === undefined && isShortText(stripMarkup(challenge.text.en)) ? 'short' : 'long'}
      >
        <InlineMarkup>{challenge.text[language]}</InlineMarkup>
      </p>
      {challenge.manual && verdict === undefined && hasStory && <ManualNote allowed={challenge.allowed} />}
    </>
  );
  const reveal = () => {
    revealChallenge(app);
    takeFocus(container.current);
  };
  const buttons = (
    <>
      <Buttons {...state} challenge={challenge} builtIn={builtIn} onReveal={reveal} />
      {rules}
    </>
  );
  const footer = (
    <p ref={hintElement} className={styles.hint}>
      {shownHint && <Remark {...shownHint} />}
    </p>
  );
  return (
    <Banner
      ref={container}
      variant="challenge"
      aria-label={texts.region}
      tabIndex={-1}
      data-challenge={outcome ?? 'open'}
      data-form={form}
      data-folded={isFolded || undefined}
      // The card does not fold because of what the user opens in it, such as a hint.
      onClick={isFoldable ? undefined : () => setKeptOpen(true)}
      header={header}
      buttons={!isBrief || verdict !== undefined ? buttons : isLittleLeft(left, challenge.limit) && rules}
      footer={footer}
    >
      <p className={styles.text} ref={isOutdated ? undefined : announceResult} data-challenge-result>
        {verdict && (
          <>
            <Icon name={hasPassed ? 'check' : 'close'} />{' '}
          </>
        )}
        <Remark {...result} />
      </p>
    </Banner>
  );
}

function FoldButton({ isFolded, onClick }: { readonly isFolded: boolean; readonly onClick: () => void }) {
  const texts = useMessages().challenge;
  return (
    <button type="button" className={styles.fold} data-action="foldTask" aria-expanded={!isFolded} onClick={onClick}>
      <Icon name="down" />
      {isFolded ? texts.unfold : texts.fold}
    </button>
  );
}

interface ButtonsProps extends ChallengeState {
  readonly challenge: Challenge;
  readonly builtIn: ChallengeEntry | undefined;
  readonly onReveal: () => void;
}

/** The buttons follow from the state of the attempt, which is open, failed or passed. */
function Buttons({ challenge, owner, verdict, miss, isMissEarlier, hint, builtIn, onReveal }: ButtonsProps) {
  const texts = useMessages().challenge;
  const session = challengeSessionOf(useApp());
  const { solution } = useDisclosure();
  const drawn = useDrawn();
  const isWaiting = useIsWaitingToStart();
  const isEmbedded = useArrangement((shown) => shown.isEmbedded);
  const isFromPractice = useActivity(({ type }) => type === 'scene') && !isEmbedded;
  const { hints, runbook, story } = challenge;
  const hasPassed = verdict !== undefined && isPassed(verdict);
  // Many attempts never fail, so the solution also follows the last hint.
  const offersSolution = builtIn !== undefined && (verdict !== undefined || hint === hints.length - 1);
  const laterHint = hint + 1 < hints.length ? texts.nextHint : texts.hideHint;
  const labels = story
    ? { title: texts.revealDrill, children: texts.reveal }
    : { title: texts.revealChallenge, children: texts.showExplanations };
  const whileOpen = miss === undefined || isMissEarlier ? 'quiet' : undefined;
  const afterVerdict = hasPassed ? 'quiet' : 'primary';
  return (
    <>
      {hasPassed ? (
        runbook && <RunbookButton runbook={runbook} isPrimary={owner?.next?.run === undefined} />
      ) : (
        <>
          {hints.length > 0 && (
            <Button data-action="hint" onClick={session.nextHint}>
              {hint < 0 ? texts.showHint : laterHint}
            </Button>
          )}
          {offersSolution && builtIn.kind === 'lesson' && <SolutionButton lessonId={builtIn.id} />}
          {offersSolution && runbook && <RunbookButton runbook={runbook} hints={hints} isPrimary={false} />}
        </>
      )}
      {!solution && (story || drawn.headline || drawn.card) && (
        <Button data-action="revealChallenge" onClick={onReveal} {...labels} />
      )}
      {!isWaiting && (
        <Button kind={verdict ? afterVerdict : whileOpen} data-action="beginAgain" onClick={session.tryAgain}>
          {texts.startOver}
        </Button>
      )}
      {hasPassed && owner?.next && <ContinueButton next={owner.next} />}
      {verdict && isFromPractice && builtIn && (
        <NextChallengeButton current={builtIn} isPrimary={hasPassed && runbook === undefined} />
      )}
    </>
  );
}

function useTaskAnnouncement(challenge: Challenge | undefined): void {
  const texts = useMessages().challenge;
  const language = useLanguage();
  const title = useChallengeTitle();
  const kind = challenge?.story ? texts.drill : texts.region;
  useAnnouncement(
    challenge && stripMarkup(joinSentences([kind, title, challenge.story?.[language] ?? '', challenge.text[language]])),
  );
}

/** Says how to operate the machines, without naming a command that the challenge refuses. */
function ManualNote({ allowed }: Pick<Challenge, 'allowed'>) {
  const { dataDirectory, stopAndStart } = useMessages().challenge;
  // The operator view has buttons for these commands.
  const namesFaults = !useIsOperatorView() && allowed.includes('stop') && allowed.includes('start');
  return (
    <p className={styles.secondary}>
      <InlineMarkup>{namesFaults ? `${dataDirectory} ${stopAndStart}` : dataDirectory}</InlineMarkup>
    </p>
  );
}

/** Rounded up to whole seconds, so that the bar is not rendered in every frame. */
function timeLeft({ limit, run }: Challenge, now: number): number {
  return Math.ceil(Math.max(0, Math.min(limit, run.end + limit - now)) / 1e6) * 1e6;
}

/** Shows the time left if it matters, and when unfolded the limit and the shorter list of allowed or forbidden actions. */
function Rules({ challenge, left }: { readonly challenge: Challenge; readonly left: number }) {
  const texts = useMessages().challenge;
  const format = (time: number) => formatClock(time).slice(0, -4);
  const { allowed } = challenge;
  const forbidden = ACTION_KINDS.filter((kind) => !allowed.includes(kind));
  const names = (kinds: typeof allowed) => kinds.map((kind) => texts.kinds[kind]);
  const isRunningOut = isLittleLeft(left, challenge.limit);
  return (
    <KeptDetails stateName="challengeRules.isOpen" className={styles.rules} data-running-out={isRunningOut}>
      <summary>{isRunningOut || timeMatters(challenge) ? texts.rulesWithClock(format(left)) : texts.rules}</summary>
      {forbidden.length > 0 && (
        <p>{forbidden.length < allowed.length ? texts.forbidden(names(forbidden)) : texts.allowed(names(allowed))}</p>
      )}
      <p>{texts.clockRule(format(timeLeft(challenge, 0)))}</p>
    </KeptDetails>
  );
}

/** The verdict, or until there is one the latest feedback. */
function useResult({ challenge, verdict, miss, isMissEarlier }: ChallengeState): ChallengeRemark {
  const texts = useMessages().challenge;
  const language = useLanguage();
  const text = challenge?.missed[(verdict === undefined ? miss : verdict.miss) ?? -1]?.text[language];
  const feedback = text && isMissEarlier ? texts.earlier(text) : text;
  const isDeadEnd = useIsDeadEnd(challenge);
  if (challenge === undefined || verdict === undefined) return { title: isDeadEnd ? texts.deadEnd : undefined, text: feedback };
  const { outcome, kind, at } = verdict;
  const details = {
    forbidden: kind && texts.notAllowed(texts.kinds[kind]),
    violated: (!isMissEarlier && text) || texts.didNotHold(`\`${challenge.always}\``, formatClock(at)),
    changedStart: texts.actedBefore(formatClock(challenge.run.end)),
  };
  const explanations: Readonly<Partial<Record<typeof outcome, string | undefined>>> = details;
  return {
    title: texts.outcomes[outcome],
    text: isPassed(verdict) ? challenge.why?.[language] : (explanations[outcome] ?? feedback),
  };
}

/** Publishes the remarks for exported images. */
function usePublishedRemarks(result: ChallengeRemark, hint: ChallengeRemark | undefined): void {
  const { pageState } = useApp();
  const { title, text } = result;
  const { title: hintTitle, text: hintText } = hint ?? {};
  useEffect(() => {
    const remarks = [
      { title, text },
      { title: hintTitle, text: hintText },
    ];
    pageState.setState({ challengeRemarks: remarks.filter((remark) => remark.title || remark.text) });
    return () => pageState.setState({ challengeRemarks: [] });
  }, [pageState, title, text, hintTitle, hintText]);
}

function Remark({ title, text }: ChallengeRemark) {
  return (
    <>
      {title && <b>{title}</b>}
      {title && ' '}
      {text && <InlineMarkup>{text}</InlineMarkup>}
    </>
  );
}

/** An embedded page must not take the focus from its host, whose arrow keys turn the slides. */
function takeFocus(bar: HTMLElement | null): void {
  if (window.parent === window || document.hasFocus()) bar?.focus({ preventScroll: true });
}

/** The presenter notes: the correct answer and its explanation, the next annotation, the time left, and the class controls. */

import { useEffect, useState } from 'react';
import type { Language } from '../../../i18n/index.ts';
import type { Question } from '../../../workers/index.ts';
import { Button } from '../../components/Button.tsx';
import { AnswerList } from '../../components/question/AnswerList.tsx';
import { lettersOf } from '../../components/question/answerLetters.ts';
import { MessagesProvider, useMessages } from '../../core/appContext.tsx';
import { formatClock } from '../../core/format/formatTime.ts';
import { useShortcut } from '../../core/keyboard/keyboardShortcuts.ts';
import { useLoadedMessages } from '../../core/lazy/useLoadedMessages.ts';
import { parseSettings } from '../../core/stores/settings.ts';
import { WEB_STORAGE } from '../../persistence/storage.ts';
import { plainText } from '../../regions/annotations/annotationHelpers.ts';
import { closingLabel, FULL_SCREEN_REQUEST, type PresenterCommand, type ProjectorState } from './channelProtocol.ts';
import styles from './PresenterNotes.module.css';
import { TimeLeft } from './TimeLeft.tsx';
import { type ProjectorConnection, useProjector } from './useProjector.ts';
import { useRemote } from './useRemote.ts';
import { VoteBars } from './VoteBars.tsx';
import { VoteCountField } from './VoteCountField.tsx';

type SendCommand = (command: PresenterCommand) => void;

export function PresenterNotes({ name }: { readonly name: string }) {
  const projector = useProjector(name);
  return (
    <MessagesProvider messages={useLoadedMessages(projector.state?.language, useMessages())}>
      <Page projector={projector} />
    </MessagesProvider>
  );
}

function Page({ projector: { state, hasEnded, press } }: { readonly projector: ProjectorConnection }) {
  const messages = useMessages().classroom;
  useEffect(() => {
    document.title = messages.notesTitle;
  }, [messages]);
  if (hasEnded || state === undefined)
    return (
      <main className={styles.empty}>
        <p role="status">{hasEnded ? messages.ended : messages.waiting}</p>
      </main>
    );
  return (
    <main className={styles.page} data-answered={state.isAnswered}>
      <header className={styles.head}>
        <h1>{messages.notes}</h1>
        <span className={styles.position}>
          {state.total > 0 && !state.isAway && messages.position(state.position, state.total)}
        </span>
        <TimeLeft projectorState={state} press={press} />
      </header>
      <section className={styles.current} aria-live="polite">
        {state.isBlank && <p className={styles.state}>{messages.blank}</p>}
        <CurrentAnnotations projectorState={state} press={press} />
      </section>
      <aside className={styles.next}>
        <h2>{messages.next}</h2>
        <Next projectorState={state} />
      </aside>
      <Buttons projectorState={state} press={press} />
    </main>
  );
}

interface PartProps {
  readonly projectorState: ProjectorState;
  readonly press: SendCommand;
}

function CurrentAnnotations({ projectorState, press }: PartProps) {
  const messages = useMessages().classroom;
  const { current, isPlaying, next, language, isAway, nextLesson } = projectorState;
  if (isAway) return <p className={styles.muted}>{messages.leftLesson}</p>;
  if (nextLesson !== undefined) return <p className={styles.muted}>{messages.lessonComplete}</p>;
  if (current.length === 0) {
    const playing = next === undefined ? messages.playingFreely : messages.playing;
    return <p className={styles.muted}>{isPlaying ? playing : messages.noNote}</p>;
  }
  return current.map((mark, i) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: two annotations may have the same text
    <div key={i} className={styles.mark}>
      <p className={styles.text}>{plainText(language, mark.text)}</p>
      {mark.type === 'question' && <QuestionNotes question={mark} projectorState={projectorState} press={press} />}
    </div>
  ));
}

function QuestionNotes({ question, projectorState, press }: PartProps & { readonly question: Question }) {
  const messages = useMessages().classroom;
  const { language, rounds, isAnswered } = projectorState;
  const { answers } = question;
  return (
    <>
      <AnswerList answers={listed(question, language, messages.rightAnswer)} />
      <p className={styles.state}>{isAnswered ? messages.shown : messages.hidden}</p>
      <div className={styles.votes}>
        {/* The second round appears once the first has been entered. */}
        {messages.voteLabels.slice(0, rounds.length + 1).map((label, round) => (
          <VoteCountField
            key={`${question.at} ${label}`}
            label={label}
            answers={answers.length}
            votes={rounds[round]}
            onCount={(votes) => press({ type: 'votes', round, votes })}
          />
        ))}
      </div>
      {rounds.length > 0 && <VoteBars answers={answers.map(({ text }) => plainText(language, text))} rounds={rounds} />}
    </>
  );
}

/** @param rightAnswer the words that mark a right answer. Undefined: no verdicts or explanations. */
function listed({ answers }: Question, language: Language, rightAnswer?: string) {
  const letters = lettersOf(answers.map(({ text }) => plainText(language, text)));
  return answers.map(({ text, isRight, why }, i) => ({
    letter: letters[i],
    text: plainText(language, text),
    ...(rightAnswer && { isRight, why: (isRight ? `${rightAnswer} ` : '') + plainText(language, why) }),
  }));
}

function Next({ projectorState }: Omit<PartProps, 'press'>) {
  const messages = useMessages().classroom;
  const { next, language, nextLesson, isAway } = projectorState;
  if (isAway && nextLesson === undefined) return undefined;
  if (projectorState.revealsNext) return <p>{messages.answerNext}</p>;
  if (nextLesson !== undefined && nextLesson !== 'none') return <p>{messages.nextLesson(plainText(language, nextLesson))}</p>;
  if (next === undefined) return <p className={styles.muted}>{messages.nothingNext}</p>;
  return (
    <>
      <p className={styles.at}>{formatClock(next.at)}</p>
      <p>{plainText(language, next.text)}</p>
      {next.type === 'question' && <AnswerList answers={listed(next, language)} />}
    </>
  );
}

/**
 * Only Chromium delegates the key press, and not between files on disk. Otherwise this focuses the projector, and returns false.
 */
function requestFullScreen(): boolean {
  const canDelegate =
    window.opener && navigator.userAgent.includes('Chrome/') && window.origin !== 'null' && navigator.userActivation?.isActive;
  if (canDelegate) window.opener.postMessage(FULL_SCREEN_REQUEST, { delegate: 'fullscreen' });
  else window.opener?.focus();
  return Boolean(canDelegate);
}

function Buttons({ projectorState, press }: PartProps) {
  const [refusedAt, setRefusedAt] = useState<number>();
  const isRefused = refusedAt === projectorState.position;
  const [hasBlankKey] = useState(() => parseSettings(WEB_STORAGE.settings.read()).singleKeyShortcuts ?? true);
  const enterFullScreen = () => setRefusedAt(requestFullScreen() ? undefined : projectorState.position);
  useRemote(press, projectorState.isBlank, enterFullScreen, hasBlankKey);
  useShortcut('notesReveal', () => press({ type: 'reveal' }));
  const messages = useMessages().classroom;
  const isQuestionOpen = projectorState.current.some((mark) => mark.type === 'question') && !projectorState.isAnswered;
  const button = (type: 'next' | 'back' | 'reveal' | 'end', text: string, kind?: 'primary' | 'quiet') => (
    <Button
      className={styles.button}
      data-kind={kind}
      data-press={type}
      aria-disabled={type === 'reveal' && !isQuestionOpen}
      onClick={() => press({ type })}
    >
      {text}
    </Button>
  );
  return (
    <footer className={styles.foot}>
      {button('back', projectorState.isAway ? messages.backToLesson : messages.back, projectorState.isAway ? 'primary' : undefined)}
      {button(
        'next',
        plainText(projectorState.language, projectorState.button ?? messages.advance[projectorState.forwardAction]),
        isQuestionOpen || projectorState.isAway ? undefined : 'primary',
      )}
      {button('reveal', messages[isQuestionOpen ? closingLabel(projectorState) : 'reveal'], isQuestionOpen ? 'primary' : undefined)}
      <span className={styles.keys} role={isRefused ? 'alert' : undefined}>
        {isRefused ? <strong>{messages.fullScreenRefused}</strong> : messages.keys(hasBlankKey)}
      </span>
      {button('end', messages.end, 'quiet')}
    </footer>
  );
}

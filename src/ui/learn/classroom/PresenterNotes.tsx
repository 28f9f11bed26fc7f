/** The presenter notes: the correct answer and its explanation, the next annotation, the time left, and the class controls. */

import { useEffect } from 'react';
import { classroomMessages, ENGLISH } from '../../../i18n/index.ts';
import type { Mark } from '../../../workers/index.ts';
import controls from '../../components/controls.module.css';
import { MessagesProvider, useMessages } from '../../core/appContext.tsx';
import { formatClock } from '../../core/format/formatTime.ts';
import { useShortcut } from '../../core/keyboardShortcuts.ts';
import { useLoadedMessages } from '../../core/lazy/useLoadedMessages.ts';
import { answerLetter } from '../../regions/annotations/annotationHelpers.ts';
import type { PresenterCommand, ProjectorState } from './channelProtocol.ts';
import styles from './PresenterNotes.module.css';
import { plainText } from './presentationPosition.ts';
import { TimeLeft } from './TimeLeft.tsx';
import { type ProjectorConnection, useProjector } from './useProjector.ts';
import { VoteBars } from './VoteBars.tsx';
import { VoteCountField } from './VoteCountField.tsx';

type Press = (command: PresenterCommand) => void;

export function PresenterNotes({ name }: { readonly name: string }) {
  const hall = useProjector(name);
  return (
    <MessagesProvider messages={useLoadedMessages(hall.state?.language, ENGLISH)}>
      <Page hall={hall} />
    </MessagesProvider>
  );
}

function Page({ hall: { state, isOver, press } }: { readonly hall: ProjectorConnection }) {
  const messages = classroomMessages(useMessages());
  useShortcut('notesNext', () => press({ type: 'on' }));
  useShortcut('notesBack', () => press({ type: 'back' }));
  useShortcut('notesReveal', () => press({ type: 'reveal' }));
  useEffect(() => {
    document.title = messages.notesTitle;
  }, [messages]);
  if (isOver || state === undefined)
    return (
      <main className={styles.empty}>
        <p role="status">{isOver ? messages.over : messages.waiting}</p>
      </main>
    );
  return (
    <main className={styles.page} data-answered={state.isAnswered}>
      <header className={styles.head}>
        <h1>{messages.notes}</h1>
        <span className={styles.past}>{state.all > 0 && messages.past(state.past, state.all)}</span>
        <TimeLeft told={state} press={press} />
      </header>
      <section className={styles.here} aria-live="polite">
        <CurrentAnnotations told={state} press={press} />
      </section>
      <aside className={styles.next}>
        <h2>{messages.next}</h2>
        <Next told={state} />
      </aside>
      <Buttons told={state} press={press} />
    </main>
  );
}

interface PartProps {
  readonly told: ProjectorState;
  readonly press: Press;
}

function CurrentAnnotations({ told, press }: PartProps) {
  const messages = classroomMessages(useMessages());
  const { here, isPlaying, next, language, isAway, after } = told;
  if (isAway) return <p className={styles.quiet}>{messages.isAway}</p>;
  if (after !== undefined) return <p className={styles.quiet}>{messages.lessonOver}</p>;
  if (here.length === 0) {
    const playing = next === undefined ? messages.goesOn : messages.playing;
    return <p className={styles.quiet}>{isPlaying ? playing : messages.silent}</p>;
  }
  return here.map((mark, i) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: two annotations may have the same text
    <div key={i} className={styles.mark}>
      <p className={styles.text}>{plainText(language, mark.text)}</p>
      {mark.type === 'question' && <Question question={mark} told={told} press={press} />}
    </div>
  ));
}

function Question({ question, told, press }: PartProps & { readonly question: Extract<Mark, { type: 'question' }> }) {
  const messages = classroomMessages(useMessages());
  const { language, rounds, isAnswered } = told;
  const { answers } = question;
  return (
    <>
      <ol className={styles.answers}>
        {answers.map((answer, i) => {
          const letter = answerLetter(i);
          return (
            <li key={letter} data-right={answer.isRight}>
              <b>{letter}</b>
              <div>
                <p className={styles.answer}>
                  {plainText(language, answer.text)} {answer.isRight && <em>{messages.right}</em>}
                </p>
                <p className={styles.why}>{plainText(language, answer.why)}</p>
              </div>
            </li>
          );
        })}
      </ol>
      <p className={styles.state}>{isAnswered ? messages.shown : messages.hidden}</p>
      <div className={styles.hands}>
        {/* The second round appears once the first has been entered. */}
        {messages.hands.slice(0, rounds.length + 1).map((label, round) => (
          <VoteCountField
            key={`${question.at} ${label}`}
            label={label}
            answers={answers.length}
            hands={rounds[round]}
            onCount={(hands) => press({ type: 'hands', round, hands })}
          />
        ))}
      </div>
      {rounds.length > 0 && (
        <VoteBars answers={answers.map(({ text }) => plainText(language, text))} right={undefined} rounds={rounds} />
      )}
    </>
  );
}

function Next({ told }: Omit<PartProps, 'press'>) {
  const messages = classroomMessages(useMessages());
  const { next, language, after, isAway } = told;
  if (isAway) return undefined;
  if (after !== undefined && after !== 'nothing') return <p>{messages.nextLesson(plainText(language, after))}</p>;
  if (next === undefined) return <p className={styles.quiet}>{messages.nothingNext}</p>;
  return (
    <>
      <p className={styles.at}>{formatClock(next.at)}</p>
      <p>{plainText(language, next.text)}</p>
      {next.type === 'question' && (
        <ol className={styles.coming}>
          {next.answers.map(({ text }, i) => (
            <li key={answerLetter(i)}>
              <b>{answerLetter(i)}</b> {plainText(language, text)}
            </li>
          ))}
        </ol>
      )}
    </>
  );
}

function Buttons({ told, press }: PartProps) {
  const messages = classroomMessages(useMessages());
  const asks = told.here.some((mark) => mark.type === 'question') && !told.isAnswered;
  const button = (type: 'on' | 'back' | 'reveal' | 'end', text: string, kind?: 'primary' | 'quiet') => (
    <button
      type="button"
      className={`${controls.button} ${styles.button}`}
      data-kind={kind}
      data-press={type}
      aria-disabled={type === 'reveal' && !asks}
      onClick={() => press({ type })}
    >
      {text}
    </button>
  );
  return (
    <footer className={styles.foot}>
      {button('back', told.isAway ? messages.comeBack : messages.back, told.isAway ? 'primary' : undefined)}
      {button('on', messages.on[told.on], asks || told.isAway ? undefined : 'primary')}
      {button('reveal', messages.reveal, asks ? 'primary' : undefined)}
      <span className={styles.keys}>{messages.keys}</span>
      {button('end', messages.end, 'quiet')}
    </footer>
  );
}

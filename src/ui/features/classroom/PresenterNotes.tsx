/** The presenter notes: the correct answer and its explanation, the next annotation, the time left, and the class controls. */
import { useEffect, useState } from 'react';
import { classWords, ENGLISH, loadWords, type Words } from '../../../i18n/index.ts';
import type { Mark } from '../../../workers/index.ts';
import { useWords, WordsProvider } from '../../core/appContext.tsx';
import controls from '../../components/controls.module.css';
import { wearLanguage } from '../../core/theme/applyTheme.ts';
import { letterOf } from '../annotations/annotationHelpers.ts';
import { formatClock } from '../../components/format/formatTime.ts';
import { Bars } from './VoteBars.tsx';
import { HandsField } from './VoteCountField.tsx';
import styles from './PresenterNotes.module.css';
import { plainly } from './presentationPosition.ts';
import { TimeLeft } from './TimeLeft.tsx';
import type { Pressed, Told } from './channelProtocol.ts';
import { type SeenHall, useHall } from './useProjector.ts';

type Press = (command: Pressed) => void;

export function Notes({ name }: { readonly name: string }) {
  const hall = useHall(name);
  return (
    <WordsProvider words={useMessagesIn(hall.told?.language)}>
      <Page hall={hall} />
    </WordsProvider>
  );
}

function Page({ hall: { told, isOver, press } }: { readonly hall: SeenHall }) {
  const messages = classWords(useWords());
  useKeys(press);
  useEffect(() => {
    document.title = messages.notesTitle;
  }, [messages]);
  if (isOver || told === undefined)
    return (
      <main className={styles.empty}>
        <p role="status">{isOver ? messages.over : messages.waiting}</p>
      </main>
    );
  return (
    <main className={styles.page} data-answered={told.isAnswered}>
      <header className={styles.head}>
        <h1>{messages.notes}</h1>
        <span className={styles.past}>{told.all > 0 && messages.past(told.past, told.all)}</span>
        <TimeLeft told={told} press={press} />
      </header>
      <section className={styles.here} aria-live="polite">
        <CurrentAnnotations told={told} press={press} />
      </section>
      <aside className={styles.next}>
        <h2>{messages.next}</h2>
        <Next told={told} />
      </aside>
      <Buttons told={told} press={press} />
    </main>
  );
}

interface PartProps {
  readonly told: Told;
  readonly press: Press;
}

function CurrentAnnotations({ told, press }: PartProps) {
  const messages = classWords(useWords());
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
      <p className={styles.text}>{plainly(language, mark.text)}</p>
      {mark.type === 'question' && <Question question={mark} told={told} press={press} />}
    </div>
  ));
}

function Question({ question, told, press }: PartProps & { readonly question: Extract<Mark, { type: 'question' }> }) {
  const messages = classWords(useWords());
  const { language, rounds, isAnswered } = told;
  const { answers } = question;
  return (
    <>
      <ol className={styles.answers}>
        {answers.map((answer, i) => {
          const letter = letterOf(i);
          return (
            <li key={letter} data-right={answer.isRight}>
              <b>{letter}</b>
              <div>
                <p className={styles.answer}>
                  {plainly(language, answer.text)} {answer.isRight && <em>{messages.right}</em>}
                </p>
                <p className={styles.why}>{plainly(language, answer.why)}</p>
              </div>
            </li>
          );
        })}
      </ol>
      <p className={styles.state}>{isAnswered ? messages.shown : messages.hidden}</p>
      <div className={styles.hands}>
        {/* The second round appears once the first has been entered. */}
        {messages.hands.slice(0, rounds.length + 1).map((label, round) => (
          <HandsField
            key={`${question.at} ${label}`}
            label={label}
            answers={answers.length}
            hands={rounds[round]}
            onCount={(hands) => press({ type: 'hands', round, hands })}
          />
        ))}
      </div>
      {rounds.length > 0 && <Bars answers={answers.map(({ text }) => plainly(language, text))} right={undefined} rounds={rounds} />}
    </>
  );
}

function Next({ told }: Omit<PartProps, 'press'>) {
  const messages = classWords(useWords());
  const { next, language, after, isAway } = told;
  if (isAway) return undefined;
  if (after !== undefined && after !== 'nothing') return <p>{messages.nextLesson(plainly(language, after))}</p>;
  if (next === undefined) return <p className={styles.quiet}>{messages.nothingNext}</p>;
  return (
    <>
      <p className={styles.at}>{formatClock(next.at)}</p>
      <p>{plainly(language, next.text)}</p>
      {next.type === 'question' && (
        <ol className={styles.coming}>
          {next.answers.map(({ text }, i) => (
            <li key={letterOf(i)}>
              <b>{letterOf(i)}</b> {plainly(language, text)}
            </li>
          ))}
        </ol>
      )}
    </>
  );
}

function Buttons({ told, press }: PartProps) {
  const messages = classWords(useWords());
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

const KEYS: Readonly<Record<string, 'on' | 'back' | 'reveal'>> = {
  ArrowRight: 'on',
  PageDown: 'on',
  ArrowLeft: 'back',
  PageUp: 'back',
  Enter: 'reveal',
};

/** Handles the keys that presentation clickers send, except in a field and for Enter on a button. */
function useKeys(press: Press): void {
  useEffect(() => {
    const listen = (event: KeyboardEvent) => {
      const type = KEYS[event.key];
      const target = event.target instanceof Element ? event.target : undefined;
      if (type === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
      if (target?.closest('input') != null || (type === 'reveal' && target?.closest('button') != null)) return;
      event.preventDefault();
      press({ type });
    };
    window.addEventListener('keydown', listen);
    return () => window.removeEventListener('keydown', listen);
  }, [press]);
}

/** Loads the messages in the projector's language. */
function useMessagesIn(language: Told['language'] | undefined): Words {
  const [messages, setWords] = useState(ENGLISH);
  useEffect(() => {
    if (language === undefined) return;
    wearLanguage(document.documentElement, language);
    let current = true;
    loadWords(language).then(
      (loaded) => {
        if (current) setWords(loaded);
      },
      () => undefined, // offline: keep the current messages
    );
    return () => {
      current = false;
    };
  }, [language]);
  return messages;
}

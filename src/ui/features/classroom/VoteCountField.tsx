/** The field in which the teacher enters or corrects the counts of a show of hands. */
import { type FormEvent, useId, useState } from 'react';
import { classWords } from '../../../i18n/index.ts';
import { useWords } from '../../core/appContext.tsx';
import controls from '../../components/controls.module.css';
import { type Hands, type HandsFlaw, readHands } from './voteCounts.ts';
import styles from './PresenterNotes.module.css';

interface HandsFieldProps {
  readonly label: string;
  /** Number of answers. */
  readonly answers: number;
  /** The counts entered earlier. */
  readonly hands: Hands | undefined;
  readonly onCount: (hands: Hands) => void;
}

export function HandsField({ label, answers, hands, onCount }: HandsFieldProps) {
  const messages = classWords(useWords());
  const [text, setText] = useState(hands?.join(' ') ?? '');
  const [error, setError] = useState<HandsFlaw>();
  const id = useId();
  const count = (event: FormEvent) => {
    event.preventDefault();
    const read = readHands(text, answers);
    if (typeof read === 'string') return setError(read);
    setError(undefined);
    onCount(read);
  };
  return (
    <form className={styles.field} onSubmit={count}>
      <label htmlFor={id}>{label}</label>
      <input
        id={id}
        type="text"
        inputMode="numeric"
        autoComplete="off"
        value={text}
        placeholder={messages.handsHint}
        aria-invalid={error !== undefined}
        onChange={({ target }) => setText(target.value)}
      />
      <button type="submit" className={controls.button}>
        {messages.count}
      </button>
      {error !== undefined && <span role="alert">{messages.flaws[error]}</span>}
    </form>
  );
}

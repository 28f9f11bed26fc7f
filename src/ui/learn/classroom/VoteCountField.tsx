/** The field in which the teacher enters or corrects the counts of a show of hands. */
import { type FormEvent, useId, useState } from 'react';
import controls from '../../components/controls.module.css';
import { useMessages } from '../../core/appContext.tsx';
import styles from './PresenterNotes.module.css';
import { parseVoteCounts, type VoteCounts, type VoteCountsError } from './voteCounts.ts';

interface VoteCountFieldProps {
  readonly label: string;
  /** Number of answers. */
  readonly answers: number;
  /** The counts entered earlier. */
  readonly votes: VoteCounts | undefined;
  readonly onCount: (votes: VoteCounts) => void;
}

export function VoteCountField({ label, answers, votes, onCount }: VoteCountFieldProps) {
  const messages = useMessages().classroom;
  const [text, setText] = useState(votes?.join(' ') ?? '');
  const [error, setError] = useState<VoteCountsError>();
  const id = useId();
  const count = (event: FormEvent) => {
    event.preventDefault();
    const read = parseVoteCounts(text, answers);
    if (typeof read === 'string') return setError(read);
    setError(undefined);
    // In the field, a remote's keys would be typed.
    event.currentTarget.querySelector('button')?.focus();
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
        placeholder={messages.votesHint(Array.from({ length: answers }, (_, i) => [12, 5, 20, 3][i] ?? 0).join(' '))}
        aria-invalid={error !== undefined}
        onChange={({ target }) => setText(target.value)}
      />
      <button type="submit" className={controls.button}>
        {messages.record}
      </button>
      {error !== undefined && <span role="alert">{messages.voteErrors[error]}</span>}
    </form>
  );
}

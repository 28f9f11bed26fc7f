/** A bar chart of the votes, with one bar per answer and round, which shows how a discussion changed them. */
import { Icon } from '../../components/Icon.tsx';
import { AnswerBadge } from '../../components/question/AnswerList.tsx';
import { answerLetter, lettersOf } from '../../components/question/answerLetters.ts';
import { useMessages } from '../../core/appContext.tsx';
import styles from './VoteBars.module.css';
import { shareOf, type VoteCounts } from './voteCounts.ts';

interface BarsProps {
  readonly answers: readonly string[];
  /** Whether each answer is correct. Omitted: not revealed yet. */
  readonly verdicts?: readonly boolean[] | undefined;
  readonly rounds: readonly VoteCounts[];
}

export function VoteBars({ answers, verdicts, rounds }: BarsProps) {
  const messages = useMessages().classroom;
  const { optionVerdict } = useMessages().questions;
  return (
    <figure className={styles.bars} aria-label={messages.votes}>
      <ul>
        {answers.map((answer, i) => {
          const letter = lettersOf(answers)[i];
          const isRight = verdicts?.[i] || undefined;
          const counts = rounds.map((votes) => votes[i] ?? 0);
          return (
            <li
              key={answerLetter(i)}
              className={styles.answer}
              data-right={isRight}
              aria-label={messages.vote((letter ?? answer) + (isRight ? optionVerdict(true) : ''), counts)}
            >
              <AnswerBadge letter={letter} isRight={isRight} />
              <div>
                {/* An open question lists its answers with their letters just above. */}
                <span className={styles.text} hidden={verdicts === undefined && letter !== undefined}>
                  {isRight && letter && <Icon name="check" />}
                  {answer}
                </span>
                {rounds.map((votes, round) => (
                  // biome-ignore lint/suspicious/noArrayIndexKey: rounds have a fixed order
                  <span key={round} className={styles.row} data-round={round + 1}>
                    <span className={styles.track}>
                      <i className={styles.bar} style={{ width: `${100 * shareOf(votes, i)}%` }} />
                    </span>
                    <span className={styles.count}>{votes[i] ?? 0}</span>
                  </span>
                ))}
              </div>
            </li>
          );
        })}
      </ul>
      {rounds.length > 1 && (
        <figcaption className={styles.legend}>
          {messages.rounds.map((round, i) => (
            <span key={round} data-round={i + 1}>
              <i className={styles.bar} />
              {round}
            </span>
          ))}
        </figcaption>
      )}
    </figure>
  );
}

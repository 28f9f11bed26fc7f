/** The exercise on client histories: the history with its text alternative, and the verdict on each value. */
import { describeKeyOperation, explainValue } from '../../../i18n/index.ts';
import { judgeValues, type KeyOperation } from '../../../practice/index.ts';
import { useMessages } from '../../core/appContext.tsx';
import card from './ExerciseCard.module.css';
import { HistoryBars } from './HistoryBars.tsx';
import styles from './HistoryExercise.module.css';

export function GivenHistory({ history }: { readonly history: readonly KeyOperation[] }) {
  const messages = useMessages();
  return (
    <div className={`${card.box} ${styles.given}`}>
      <HistoryBars history={history} />
      <ol className="visually-hidden" aria-label={messages.historyExercise.title}>
        {history.map((operation) => (
          <li key={operation.call}>{describeKeyOperation(messages, history, operation)}</li>
        ))}
      </ol>
    </div>
  );
}

export function ValueVerdicts({ history }: { readonly history: readonly KeyOperation[] }) {
  const messages = useMessages();
  const texts = messages.historyExercise;
  // The possible values come first, below the note on their dots.
  const verdicts = judgeValues(history).toSorted((a, b) => Number(b.type === 'possible') - Number(a.type === 'possible'));
  return (
    <div className={styles.verdicts}>
      <p className={card.note}>{texts.points}</p>
      {verdicts.map((verdict) => (
        <div key={verdict.value} className={card.box}>
          <h4>{texts.verdict(verdict.value, verdict.type === 'possible')}</h4>
          <HistoryBars history={history} verdict={verdict} />
          <p>{explainValue(messages, history, verdict)}</p>
        </div>
      ))}
    </div>
  );
}

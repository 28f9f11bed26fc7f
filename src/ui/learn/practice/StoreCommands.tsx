/** Lists the commands of an exercise on the store. The revisions that the student has to work out appear after the answer. */
import { commandLine, type StoreExercise, type TxnCommand, txnLines } from '../../../practice/index.ts';
import { GlossaryText } from '../../components/glossary/GlossaryText.tsx';
import { useMessages } from '../../core/appContext.tsx';
import styles from './StoreExercise.module.css';

export function StoreCommands({ exercise, isAnswered }: { readonly exercise: StoreExercise; readonly isAnswered: boolean }) {
  const texts = useMessages().storeExercises;
  const { kind, question } = exercise;
  const { commands } = question;
  const { revisions } = isAnswered ? exercise.store : question;
  const firstAsked = kind === 'keyMetadata' ? commands.length - 1 : commands.findIndex(({ type }) => type === kind);
  return (
    <table className={styles.commands}>
      <thead>
        <tr>
          <th translate="no">etcdctl</th>
          {revisions.length > 0 && <th>{texts.revisionAfter}</th>}
        </tr>
      </thead>
      <tbody>
        {[...commands.entries()].map(([i, command]) => (
          <tr key={i} data-asked={i === firstAsked || command.type === 'txn' || undefined}>
            <td>
              {command.type === 'txn' ? (
                <Txn name={`T${i - firstAsked + 1}`} txn={command} />
              ) : (
                <code translate="no">
                  <GlossaryText>{commandLine(command)}</GlossaryText>
                  {kind === 'keyMetadata' && i === firstAsked && ' -w json'}
                </code>
              )}
            </td>
            {revisions.length > 0 && <td>{revisions[i]}</td>}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Txn({ name, txn }: { readonly name: string; readonly txn: TxnCommand }) {
  const [compare, success, failure] = txnLines(txn);
  return (
    <div className={styles.txn}>
      {name}
      <code translate="no">{`if   ${compare}\nthen ${success}\nelse ${failure}`}</code>
    </div>
  );
}

/** A labelled text field of the goal editor, with its note or its error below it. */
import { useId } from 'react';
import { MAX_CONDITION_LENGTH, MAX_HINTS } from '../../../../workers/index.ts';
import { useMessages } from '../../../core/appContext.tsx';
import { useLanguage } from '../../../core/hooks.ts';
import styles from './GoalDialog.module.css';
import { type GoalProblem, MAX_SECONDS } from './goalDraft.ts';

/** Characters of a condition that are quoted after the position of its error. */
const EXCERPT_LENGTH = 20;

interface GoalFieldProps {
  readonly label: string;
  readonly kind: 'condition' | 'prose' | 'number';
  readonly value: string;
  readonly problem?: GoalProblem | undefined;
  readonly placeholder?: string;
  readonly onChange: (value: string) => void;
}

export function GoalField({ label, kind, value, problem, placeholder, onChange }: GoalFieldProps) {
  const texts = useMessages().goalEditor;
  const language = useLanguage();
  const id = useId();
  const shared = { id, value, placeholder, 'aria-invalid': problem !== undefined, 'aria-describedby': `${id}-problem` };

  function describe(found: GoalProblem): string {
    if (found === 'badLimit') return texts.badLimit(MAX_SECONDS);
    if (found === 'tooManyHints') return texts.tooManyHints(MAX_HINTS);
    if (typeof found === 'string') return texts[found];
    return texts.errorAt(found.message[language], value.slice(found.at, found.at + EXCERPT_LENGTH));
  }

  return (
    <div className={styles.field} data-kind={kind}>
      <label htmlFor={id}>{label}</label>
      {kind === 'prose' ? (
        <textarea {...shared} rows={2} onChange={({ target }) => onChange(target.value)} />
      ) : (
        <input
          {...shared}
          inputMode={kind === 'number' ? 'numeric' : 'text'}
          maxLength={MAX_CONDITION_LENGTH}
          autoComplete="off"
          autoCapitalize="off"
          autoCorrect="off"
          spellCheck={false}
          onChange={({ target }) => onChange(target.value)}
        />
      )}
      <p id={`${id}-problem`} className={styles.problem} aria-live="polite">
        {problem !== undefined && describe(problem)}
      </p>
    </div>
  );
}

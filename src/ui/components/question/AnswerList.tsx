/** Lists a question's answers for reading, with their verdicts and explanations. */
import type { ReactNode } from 'react';
import { useMessages } from '../../core/appContext.tsx';
import { useTextForm } from '../../core/views/textForm.ts';
import { Icon } from '../Icon.tsx';
import { Words } from '../Words.tsx';
import styles from './Question.module.css';

interface BadgeProps {
  readonly letter?: string | undefined;
  /** Undefined: not revealed. */
  readonly isRight?: boolean | undefined;
}

type ListedAnswer = BadgeProps & { readonly text: string; readonly why?: ReactNode };

export function AnswerList({ answers }: { readonly answers: readonly ListedAnswer[] }) {
  const messages = useMessages().questions;
  return (
    <ul className={styles.list} data-form={useTextForm()}>
      {[...answers.entries()].map(([position, { letter, isRight, text, why }]) => (
        <li key={position} data-verdict={isRight === undefined ? undefined : isRight ? 'right' : 'wrong'}>
          <AnswerBadge letter={letter} isRight={isRight} />
          <p>
            <b>
              <Words>{why ? messages.answer(text) : text}</Words>
            </b>
            {isRight !== undefined && <span className="visually-hidden">{messages.optionVerdict(isRight)}</span>} {why}
          </p>
        </li>
      ))}
    </ul>
  );
}

/** An answer's letter, or without one its verdict. The caller also gives the verdict in words. */
export function AnswerBadge({ letter, isRight }: BadgeProps) {
  return (
    <b className={styles.badge} data-right={isRight}>
      {letter ?? (isRight !== undefined && <Icon name={isRight ? 'check' : 'close'} />)}
    </b>
  );
}

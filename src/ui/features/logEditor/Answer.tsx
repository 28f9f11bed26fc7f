/** One answer of the log editor. While the teacher has hidden it, a button that reveals it takes its place. */

import { type ReactNode, useRef } from 'react';
import { flushSync } from 'react-dom';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useStore } from '../../core/hooks.ts';
import { type AnswerId, draftOf, isAnswerShown } from './draft.ts';
import styles from './Verdicts.module.css';

interface AnswerProps {
  readonly id: AnswerId;
  readonly question: string;
  /** The question is a heading above the answer. Otherwise the button asks it. */
  readonly hasHeading?: boolean;
  readonly children: ReactNode;
}

export function Answer({ id, question, hasHeading = false, children }: AnswerProps) {
  const texts = useMessages().logEditor;
  const draft = useStore(draftOf(useApp()));
  const box = useRef<HTMLDivElement>(null);

  /** The answer takes the focus from its button, so that a screen reader reads it. */
  function reveal(): void {
    flushSync(() => draft.reveal(id));
    box.current?.focus({ preventScroll: true });
    box.current?.firstElementChild?.scrollIntoView({ block: 'nearest' });
  }

  return (
    <div ref={box} className={styles.box} tabIndex={-1}>
      {isAnswerShown(draft, id) ? (
        children
      ) : (
        <button type="button" className={styles.reveal} aria-label={`${question} ${texts.reveal}`} onClick={reveal}>
          {!hasHeading && question} <span>{texts.reveal}</span>
        </button>
      )}
    </div>
  );
}

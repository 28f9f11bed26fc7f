/** Asks a multiple-choice question: a toggle button for each option, its letter key, and its verdict as an icon and in words. */

import { type ReactNode, useRef } from 'react';
import { useAnnouncedElement } from '../../core/announcer/useAnnouncement.ts';
import { useMessages } from '../../core/appContext.tsx';
import { useArrangement } from '../../core/hooks.ts';
import { useShortcut } from '../../core/keyboard/keyboardShortcuts.ts';
import { useKeyHints } from '../../core/keyboard/singleKeyShortcuts.ts';
import { useTextForm } from '../../core/views/textForm.ts';
import { Button } from '../Button.tsx';
import { Words } from '../Words.tsx';
import { AnswerBadge } from './AnswerList.tsx';
import { answerLetter, keysOf, lettersOf } from './answerLetters.ts';
import styles from './Question.module.css';

/** Options such as numbers and names stay side by side on a phone, even if one of them is longer. */
const MAX_SHORT_LENGTH = 3;

interface Option {
  readonly text: string;
  /** Shown instead of `text`, which screen readers still get. */
  readonly picture?: ReactNode;
  /** Undefined: not revealed. */
  readonly isRight?: boolean | undefined;
}

interface MultipleChoiceProps {
  /** Id of the question's text. */
  readonly labelledBy?: string;
  /** Shown above the options. */
  readonly children?: ReactNode;
  readonly options: readonly Option[];
  readonly chosen: readonly number[];
  readonly chooseAll?: boolean;
  /** The choice can no longer change. */
  readonly isFinal?: boolean;
  /** Shown below the options, and announced when it changes. */
  readonly status?: ReactNode;
  /** @param toggled `chosen` with this option added or removed, in ascending order */
  readonly onChoose: (index: number, toggled: readonly number[]) => void;
  /** Adds a Submit button. */
  readonly onSubmit?: (() => void) | undefined;
}

export function MultipleChoice(props: MultipleChoiceProps) {
  const { labelledBy, children, options, chosen, chooseAll = false, isFinal = false, status, onChoose, onSubmit } = props;
  const messages = useMessages().questions;
  const form = useTextForm();
  const hints = useKeyHints();
  const group = useRef<HTMLFieldSetElement>(null);
  const announceStatus = useAnnouncedElement('changed');
  const texts = options.map(({ text }) => text);
  // In class, B is a remote's blank button.
  const letters = lettersOf(texts);
  const keys = useArrangement((shown) => shown.isProjected) ? [] : keysOf(texts);
  const canSubmit = !isFinal && chosen.length > 0;
  const toggle = (index: number) => [...options.keys()].filter((i) => chosen.includes(i) !== (i === index));
  useShortcut('chooseAnswer', ({ key, target }) => {
    const index = keys.indexOf(key);
    if (isFinal || index < 0) return false;
    const button = group.current?.querySelector<HTMLElement>(`[data-answer="${answerLetter(index)}"]`);
    if (!button || questionFor(target) !== group.current) return false;
    // A screen reader announces a selection only on the focused button.
    if (onSubmit) button.focus();
    return button.click();
  });
  return (
    <fieldset
      ref={group}
      className={styles.question}
      aria-labelledby={labelledBy}
      aria-label={labelledBy ? undefined : messages.answers}
      data-form={form}
      data-question={chooseAll ? 'all' : 'one'}
    >
      {children}
      {chooseAll && <p className={styles.note}>{messages.chooseAll}</p>}
      <div
        className={styles.options}
        data-pictures={options.some(({ picture }) => picture) || undefined}
        data-short={texts.filter(({ length }) => length > MAX_SHORT_LENGTH).length <= 1 || undefined}
      >
        {options.map(({ text, picture, isRight }, i) => (
          <button
            key={answerLetter(i)}
            type="button"
            className={styles.option}
            data-answer={answerLetter(i)}
            data-verdict={isRight === undefined ? undefined : isRight ? 'right' : 'wrong'}
            aria-keyshortcuts={isFinal ? undefined : hints.keysOf(keys[i])}
            aria-pressed={chosen.includes(i)}
            aria-disabled={isFinal}
            disabled={isFinal && isRight === undefined && !chosen.includes(i)}
            onClick={() => isFinal || onChoose(i, toggle(i))}
          >
            <AnswerBadge letter={isRight === undefined ? letters[i] : undefined} isRight={isRight} />{' '}
            <span className={picture ? 'visually-hidden' : undefined}>
              <Words>{text}</Words>
            </span>
            {picture && (
              <span className={styles.picture} aria-hidden="true">
                {picture}
              </span>
            )}
            {isRight !== undefined && <span className="visually-hidden">{messages.optionVerdict(isRight)}</span>}
          </button>
        ))}
      </div>
      {/* The button stays after the answer, so that it keeps the keyboard focus. */}
      {onSubmit && (
        <Button
          kind={isFinal ? 'quiet' : canSubmit ? 'primary' : undefined}
          aria-disabled={!canSubmit}
          onClick={() => canSubmit && onSubmit()}
        >
          {isFinal ? messages.submitted : messages.submit}
        </Button>
      )}
      {status !== undefined && (
        <div className={styles.note} ref={announceStatus} data-question-status>
          {status}
        </div>
      )}
    </fieldset>
  );
}

/** The question that gets a key: the one with the focus, or else the only one in the open dialog or on the page. */
function questionFor(target: Element | undefined): Element | undefined {
  const scope = target?.closest('dialog') ?? document.querySelector('dialog[open]') ?? document;
  const questions = scope.querySelectorAll('[data-question]');
  return target?.closest('[data-question]') ?? (questions.length === 1 ? questions[0] : undefined);
}

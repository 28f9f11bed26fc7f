/** A row of keys above a phone's keyboard, for symbols and shell keys that it lacks or hides. They leave the focus in the input. */
import type { TypingShell } from '../../../console/index.ts';
import { useWords } from '../../core/appContext.tsx';
import styles from './AccessoryKeys.module.css';
import { insert, lineOf } from './lineEditing.ts';

const TEXTS = ['--', '/', '"', '-', '='] as const;

interface AccessoryKeysProps {
  readonly inputRef: React.RefObject<HTMLInputElement | null>;
  readonly shell: TypingShell | undefined;
}

export function AccessoryKeys({ inputRef, shell }: AccessoryKeysProps) {
  const words = useWords().console;
  const press = (act: (shell: TypingShell, input: HTMLInputElement) => void) => () => {
    const input = inputRef.current;
    if (input === null || shell === undefined) return;
    input.focus();
    act(shell, input);
  };
  return (
    <div className={styles.keys} role="toolbar" aria-label={words.keys} onPointerDown={(event) => event.preventDefault()}>
      {TEXTS.map((text) => (
        <button
          key={text}
          type="button"
          className={styles.key}
          onClick={press((typing, input) => typing.edit(insert(lineOf(input), text).text))}
        >
          {text}
        </button>
      ))}
      <button
        type="button"
        className={styles.key}
        aria-label={words.complete}
        onClick={press((_, input) =>
          input.dispatchEvent(new KeyboardEvent('keydown', { key: 'Tab', bubbles: true, cancelable: true })),
        )}
      >
        ⇥
      </button>
      <button type="button" className={styles.key} aria-label={words.stopLabel} onClick={press((typing) => typing.interrupt())}>
        ^C
      </button>
      <button type="button" className={styles.key} aria-label={words.up} onClick={press((typing) => typing.historyUp())}>
        ↑
      </button>
    </div>
  );
}

/** A row of keys above a phone's keyboard, for symbols and shell keys that it lacks or hides. They leave the focus in the input. */
import type { MultilineShell } from '../../../../console/index.ts';
import { useMessages } from '../../../core/appContext.tsx';
import styles from './AccessoryKeys.module.css';
import { insert, lineOf } from './lineEditing.ts';

const TEXTS = ['--', '/', '"', '-', '='] as const;

interface AccessoryKeysProps {
  readonly inputRef: React.RefObject<HTMLInputElement | null>;
  readonly shell: MultilineShell | undefined;
}

export function AccessoryKeys({ inputRef, shell }: AccessoryKeysProps) {
  const messages = useMessages().console;
  const press = (act: (shell: MultilineShell, input: HTMLInputElement) => void) => () => {
    const input = inputRef.current;
    if (input === null || shell === undefined) return;
    input.focus();
    act(shell, input);
  };
  return (
    <div className={styles.keys} role="toolbar" aria-label={messages.keys} onPointerDown={(event) => event.preventDefault()}>
      {TEXTS.map((text) => (
        <button
          key={text}
          type="button"
          className={styles.key}
          translate="no"
          onClick={press((typing, input) => typing.edit(insert(lineOf(input), text).text))}
        >
          {text}
        </button>
      ))}
      <button
        type="button"
        className={styles.key}
        translate="no"
        aria-label={messages.complete}
        onClick={press((_, input) =>
          input.dispatchEvent(new KeyboardEvent('keydown', { key: 'Tab', bubbles: true, cancelable: true })),
        )}
      >
        ⇥
      </button>
      <button
        type="button"
        className={styles.key}
        translate="no"
        aria-label={messages.stopLabel}
        onClick={press((typing) => typing.interrupt())}
      >
        ^C
      </button>
      <button
        type="button"
        className={styles.key}
        translate="no"
        aria-label={messages.up}
        onClick={press((typing) => typing.historyUp())}
      >
        ↑
      </button>
    </div>
  );
}

/**
 * The row above a phone's keyboard: the suggestions, or else the symbols and shell keys that it lacks. They leave the focus in the
 * input.
 */
import { useMessages } from '../../../core/appContext.tsx';
import styles from './AccessoryKeys.module.css';
import { insert, lineOf } from './lineEditing.ts';
import { SuggestionRow } from './SuggestionRow.tsx';
import type { LineEditor } from './useLineEditor.ts';

const SYMBOLS = ['-', '"', '=', '(', ')', '/'];

export function AccessoryKeys({ editor }: { readonly editor: LineEditor }) {
  const messages = useMessages().console;
  const { inputRef, shell, tab, items } = editor;
  const hasSuggestions = items.length > 0;
  // A new key may begin with a slash.
  const symbols = !hasSuggestions ? SYMBOLS : tab.session.input === '' ? [] : ['/'];
  const key = (text: string, act: (input: HTMLInputElement) => void, label?: string) => (
    <button
      key={text}
      type="button"
      className={styles.key}
      translate="no"
      aria-label={label}
      onPointerDown={(event) => event.preventDefault()}
      onClick={() => {
        inputRef.current?.focus();
        if (inputRef.current !== null) act(inputRef.current);
      }}
    >
      {text}
    </button>
  );
  return (
    <div className={styles.keys}>
      {hasSuggestions ? <SuggestionRow editor={editor} /> : key('^C', () => shell?.interrupt(), messages.stopLabel)}
      {symbols.map((text) => key(text, (input) => editor.write(insert(lineOf(input), text))))}
      {key('↑', () => shell?.historyUp(), messages.up)}
    </div>
  );
}

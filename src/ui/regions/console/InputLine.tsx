/** The console's text input, with shell key bindings, history and Tab completion. Enter or a multi-line paste runs the command. */

import { type ChangeEvent, type ClipboardEvent, type KeyboardEvent, useRef } from 'react';
import { encodeNewlines, wantsInput, wantsSecret } from '../../../console/index.ts';
import { useHeldKey } from '../../core/keyboardShortcuts.ts';
import { shortcutKeyOf } from '../../core/keyEvents.ts';
import styles from './CommandLine.module.css';
import { editByControl, type HistoryMatch, insert, lineOf, searchHistory, skipToPlaceholder } from './prompt/lineEditing.ts';
import type { LineEditor } from './prompt/useLineEditor.ts';

export function InputLine({ editor, label, above, placeholder, suggestsOnTab, onOpen }: InputLineProps) {
  const { inputRef, shell, write, onTyping } = editor;
  const { session } = editor.tab;
  const isTabbing = useHeldKey('Tab');
  const found = useRef<HistoryMatch | undefined>(undefined);
  const value = encodeNewlines(session.input);

  const search = (): void => {
    const next = wantsInput(session) ? undefined : searchHistory(session.history, session.input, found.current);
    if (next === undefined) return;
    found.current = next;
    // After an empty search the match is selected, so that typing replaces it with a new search term.
    write({ text: next.text, from: next.query === '' ? 0 : next.text.length, to: next.text.length });
  };

  const onKeyDown = (event: KeyboardEvent<HTMLInputElement>) => {
    // Opens on the first real key, since a user who arrived by Tab may just be passing through.
    if (event.key.length === 1 || event.key === 'Enter' || event.key.startsWith('Arrow')) onOpen();
    const element = event.currentTarget;
    const isEnd = event.key === 'Enter' || isInterrupt(event);
    onTyping?.(!isEnd && (element.value !== '' || event.key === 'ArrowUp'));
    const control = controlKeyOf(event);
    if (control !== undefined) {
      const edited = editByControl(control, lineOf(element));
      if (edited !== undefined) write(edited);
      else if (control === 'r') search();
      else if (control === 'l') shell?.clear();
      else if (control === 'd' && element.value === '') shell?.endOfInput();
      else if (isInterrupt(event)) shell?.interrupt();
      else return;
      event.preventDefault();
      return;
    }
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (event.key === 'Tab') {
      // On an empty line it moves the focus, which goes to the suggestions. If those are hidden, it first shows them.
      const movesFocus = element.value === '' && (!suggestsOnTab || editor.isAutomatic || editor.isListed);
      if (event.shiftKey || movesFocus || wantsInput(session)) return;
      editor.complete();
    } else if (event.key === 'Escape' && editor.isListed) {
      event.stopPropagation();
      editor.closeList();
    } else if (event.key === 'Enter') void shell?.enter(lineOf(element).text);
    else if (event.key === 'ArrowUp' || event.key === 'ArrowDown') {
      if (event.key === 'ArrowUp') shell?.historyUp();
      else shell?.historyDown();
      const text = shell?.state().input ?? '';
      editor.selectAfterRender({ text, from: text.length, to: text.length });
    } else return;
    event.preventDefault();
  };

  const onChange = ({ currentTarget: element, nativeEvent }: ChangeEvent<HTMLInputElement>) => {
    // An input method's unfinished text may contain spaces.
    const isTyped = nativeEvent instanceof InputEvent && nativeEvent.inputType === 'insertText' && !nativeEvent.isComposing;
    const skipped = isTyped ? skipToPlaceholder(lineOf(element)) : undefined;
    if (skipped !== undefined) {
      element.value = encodeNewlines(skipped.text);
      element.setSelectionRange(skipped.from, skipped.to);
    }
    const line = lineOf(element);
    // Typing overrides a pending caret position.
    editor.selectAfterRender(undefined);
    // An input method's text arrives without a key press.
    onOpen();
    onTyping?.(line.text !== '');
    editor.trackSelection(line);
    shell?.edit(line.text);
  };

  /** The input shows a symbol for each newline, which a real shell would not understand. */
  const onCopy = (event: ClipboardEvent<HTMLInputElement>) => {
    const line = lineOf(event.currentTarget);
    const selected = line.text.slice(line.from, line.to);
    if (!selected.includes('\n')) return;
    event.preventDefault();
    event.clipboardData.setData('text/plain', selected);
    if (event.type === 'cut') write(insert(line, ''));
  };

  const onPaste = (event: ClipboardEvent<HTMLInputElement>) => {
    const pasted = event.clipboardData.getData('text').replace(/\r\n?/g, '\n');
    if (!pasted.includes('\n')) return;
    event.preventDefault();
    onTyping?.(false);
    void shell?.enter(insert(lineOf(event.currentTarget), pasted).text);
  };

  return (
    <span className={styles.field}>
      <input
        ref={inputRef}
        className={styles.input}
        type={wantsSecret(session) ? 'password' : 'text'}
        value={value}
        aria-label={label}
        aria-describedby={above}
        placeholder={placeholder}
        autoComplete="off"
        autoCapitalize="off"
        autoCorrect="off"
        spellCheck={false}
        enterKeyHint="send"
        data-waiting={session.running !== undefined || undefined}
        data-space-plays={(value === '' && editor.tab.begun === '' && !wantsInput(session)) || undefined}
        onChange={onChange}
        onFocus={() => !isTabbing() && onOpen()}
        onBlur={() => onTyping?.(false)}
        onClick={onOpen}
        onKeyDown={onKeyDown}
        onPaste={onPaste}
        onCopy={onCopy}
        onCut={onCopy}
        onSelect={(event) => editor.trackSelection(lineOf(event.currentTarget))}
      />
      {editor.usage !== '' && (
        <span className={styles.usage} aria-hidden="true" data-typed={value.replace(/ ?$/, ' ')} data-usage={editor.usage} />
      )}
    </span>
  );
}

interface InputLineProps {
  readonly editor: LineEditor;
  readonly label: string;
  /** DOM id of the earlier lines of a multi-line command. */
  readonly above: string | undefined;
  readonly placeholder: string;
  /** Called when the user is about to type. */
  readonly onOpen: () => void;
  /** Tab on an empty line may show the suggestions. */
  readonly suggestsOnTab: boolean;
}

/** The key that is pressed with Ctrl alone. With Shift too, it is the browser's, such as Ctrl-Shift-R. */
function controlKeyOf(event: KeyboardEvent): string | undefined {
  return event.ctrlKey && !event.shiftKey && !event.metaKey && !event.altKey ? shortcutKeyOf(event) : undefined;
}

/** Whether this is Ctrl-C with no text selected to copy. */
export function isInterrupt(event: KeyboardEvent): boolean {
  if (controlKeyOf(event) !== 'c') return false;
  const { target } = event;
  // The document's selection does not include that of an input.
  return (
    !(target instanceof HTMLInputElement && target.selectionStart !== target.selectionEnd) && (getSelection()?.isCollapsed ?? true)
  );
}

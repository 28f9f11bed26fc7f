/** The console's text input, with shell key bindings, history and Tab completion. Enter or a multi-line paste runs the command. */

import { type ChangeEvent, type ClipboardEvent, type KeyboardEvent, useRef } from 'react';
import { encodeNewlines, wantsInput, wantsSecret } from '../../../console/index.ts';
import { useAnnouncement } from '../../core/announcer/useAnnouncement.ts';
import { useHeldKey } from '../../core/keyboard/keyboardShortcuts.ts';
import styles from './CommandLine.module.css';
import { type EditableLine, editByChord, insert, lineOf, skipToPlaceholder } from './prompt/lineEditing.ts';
import type { LineEditor } from './prompt/useLineEditor.ts';
import { chordOf, hasSelectedText } from './terminalKeys.ts';

const MODIFIER_KEY = /(?:Control|Alt|Shift|Meta)$/;

export function InputLine({ editor, sign, label, above, placeholder, suggestsOnTab, onOpen }: InputLineProps) {
  const { inputRef, shell, write, onTyping } = editor;
  const { session } = editor.tab;
  const isTabbing = useHeldKey('Tab');
  const killed = useRef('');
  /** The line as the previous key left it, if that key has cut text. */
  const afterKill = useRef<EditableLine>(undefined);
  const shownSign = editor.tab.begun === '' ? sign : '>';
  const search = editor.search.current;
  useAnnouncement(search?.match);
  const value = search?.query ?? encodeNewlines(session.input);

  /** @returns whether the key has been used */
  function handleKey(chord: string, element: HTMLInputElement): boolean {
    const previous = afterKill.current;
    if (!MODIFIER_KEY.test(chord)) afterKill.current = undefined;
    if (editor.search.handleKey(chord)) return true;
    const line = lineOf(element);
    // A click or a paste changes the line without a key.
    const followsKill = previous?.text === line.text && previous.from === line.from;
    const edited = editByChord(chord, line, killed.current, followsKill);
    if (edited !== undefined) {
      if (edited.killed && !wantsSecret(session)) {
        killed.current = edited.killed;
        afterKill.current = edited;
      }
      write(edited);
      return true;
    }
    switch (chord) {
      case 'Enter':
      case 'Shift+Enter':
        void shell?.enter(line.text);
        return true;
      case 'Ctrl+c':
        if (line.from < line.to || hasSelectedText()) return false;
        shell?.interrupt();
        return true;
      case 'Ctrl+d':
        shell?.endOfInput();
        return true;
      case 'Ctrl+l':
        shell?.clear();
        return true;
      case 'Tab':
        if (wantsInput(session) || (line.text === '' && !suggestsOnTab)) return false;
        editor.complete();
        return true;
      case 'Escape':
        editor.closeList();
        return editor.isListed;
      case 'ArrowUp':
      case 'ArrowDown':
        walkHistory(chord === 'ArrowUp');
        return true;
      default:
        return false;
    }
  }

  function walkHistory(isBackward: boolean): void {
    if (isBackward) shell?.historyUp();
    else shell?.historyDown();
    const text = shell?.state().input ?? '';
    editor.selectAfterRender({ text, from: text.length, to: text.length });
  }

  const onKeyDown = (event: KeyboardEvent<HTMLInputElement>) => {
    // Opens on the first real key, since a user who arrived by Tab may just be passing through.
    if (event.key.length === 1 || event.key === 'Enter' || event.key.startsWith('Arrow')) onOpen?.();
    const chord = chordOf(event);
    const isEnd = event.key === 'Enter' || chord === 'Ctrl+c';
    onTyping?.(!isEnd && (value !== '' || chord === 'ArrowUp'));
    if (!handleKey(chord, event.currentTarget)) return;
    event.preventDefault();
    // Esc would also close the console.
    event.stopPropagation();
  };

  const onChange = ({ currentTarget: element, nativeEvent }: ChangeEvent<HTMLInputElement>) => {
    if (search !== undefined) {
      editor.search.setQuery(element.value);
      return;
    }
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
    onOpen?.();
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
    if (!pasted.includes('\n') || search !== undefined) return;
    event.preventDefault();
    const line = lineOf(event.currentTarget);
    // A triple click also copies the end of the line, which must not run a half-typed command.
    if (line.text !== '' && /^.*\n+$/.test(pasted)) {
      write(insert(line, pasted.replaceAll('\n', '')));
      return;
    }
    onTyping?.(false);
    void shell?.enter(insert(line, pasted).text);
  };

  return (
    <>
      <span className={styles.sign} translate="no" aria-hidden="true" data-search={search && true}>
        {search === undefined ? (
          shownSign
        ) : (
          <>
            ({search.hasFailed && 'failed '}
            <span>reverse-i-</span>search)`
          </>
        )}
      </span>
      <span className={styles.field}>
        <input
          ref={inputRef}
          className={styles.input}
          type={wantsSecret(session) ? 'password' : 'text'}
          value={value}
          aria-label={label}
          aria-describedby={above}
          placeholder={search === undefined ? placeholder : ''}
          autoComplete="off"
          autoCapitalize="off"
          autoCorrect="off"
          spellCheck={false}
          enterKeyHint="send"
          data-waiting={session.running !== undefined || undefined}
          data-space-plays={(value === '' && search === undefined && editor.tab.begun === '' && !wantsInput(session)) || undefined}
          onChange={onChange}
          onFocus={() => !isTabbing() && onOpen?.()}
          onBlur={() => {
            editor.search.accept();
            onTyping?.(false);
          }}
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
        {search !== undefined && (
          <span className={styles.usage} translate="no" data-typed={value}>
            <span>': {encodeNewlines(search.match)}</span>
          </span>
        )}
      </span>
    </>
  );
}

interface InputLineProps {
  readonly editor: LineEditor;
  /** The prompt, such as `n1 $`; '' while a command runs. */
  readonly sign: string;
  readonly label: string;
  /** DOM id of the earlier lines of a multi-line command. */
  readonly above: string | undefined;
  readonly placeholder: string;
  /** Called when the user is about to type. */
  readonly onOpen?: () => void;
  /** Tab on an empty line lists the suggestions, instead of moving the focus. */
  readonly suggestsOnTab: boolean;
}

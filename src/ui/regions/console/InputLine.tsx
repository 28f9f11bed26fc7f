/** The console's text input, with shell key bindings, history and Tab completion. Enter or a multi-line paste runs the command. */

import { type ClipboardEvent, type KeyboardEvent, useLayoutEffect, useRef } from 'react';
import {
  type Completion,
  type CompletionData,
  complete,
  encodeNewlines,
  type MultilineShell,
  wantsInput,
  wantsSecret,
} from '../../../console/index.ts';
import { loadRunFormat } from '../../../workers/index.ts';
import { useHeldKey } from '../../core/keyboardShortcuts.ts';
import { shortcutKeyOf } from '../../core/keyEvents.ts';
import type { ConsoleTab } from '../../core/stores/consoles.ts';
import styles from './ConsolePane.module.css';
import { applyCompletion, type CompletionList } from './prompt/Completions.tsx';
import { type EditableLine, editByControl, type HistoryMatch, insert, lineOf, searchHistory } from './prompt/lineEditing.ts';

export function InputLine(props: InputLineProps) {
  const { inputRef, tab, shell, label, above, placeholder, onOpen, onTyping, onOffer, completionData, namesOf } = props;
  const { session, client, begun } = tab;
  const isTabbing = useHeldKey('Tab');
  /** The caret or selection to restore once React has rendered the text. */
  const caret = useRef<Pick<EditableLine, 'from' | 'to'> | undefined>(undefined);
  const found = useRef<HistoryMatch | undefined>(undefined);

  // biome-ignore lint/correctness/useExhaustiveDependencies: runs after each change of the text
  useLayoutEffect(() => {
    const element = inputRef.current;
    if (element === null || caret.current === undefined) return;
    element.setSelectionRange(caret.current.from, caret.current.to);
    element.scrollLeft = element.scrollWidth;
    caret.current = undefined;
  }, [session.input]);

  const write = (line: EditableLine) => {
    onTyping?.(line.text !== '');
    caret.current = line;
    shell?.edit(line.text);
    inputRef.current?.setSelectionRange(line.from, line.to);
  };

  const acceptCompletion = (line: EditableLine, completion: Completion): void => {
    const next = applyCompletion(line, completion);
    if (next !== line) write(next);
    onOffer(completion.candidates.length > 1 ? { client, text: next.text, completion: { ...completion, to: next.to } } : undefined);
  };

  const completeLine = (line: EditableLine, names: CompletionData): Completion => {
    // After a trailing backslash, the line continues those above it.
    const above = begun.endsWith('\\\n') ? begun : '';
    const { from, to, ...completion } = complete(above + line.text, above.length + line.to, names);
    return { ...completion, from: from - above.length, to: to - above.length };
  };

  const completeAtCaret = (line: EditableLine): void => {
    const completion = completeLine(line, completionData);
    if (completion.query === undefined || completion.candidates.length > 0) {
      acceptCompletion(line, completion);
      return;
    }
    const { kind, prefix } = completion.query;
    const lookup: Promise<Partial<CompletionData>> =
      kind === 'faultWords' ? loadRunFormat().then(({ nextFaultWords }) => ({ faultWords: nextFaultWords })) : namesOf(prefix);
    lookup.then(
      (names) => {
        // Discards the result if the line has changed meanwhile.
        if (shell?.state().input === line.text) acceptCompletion(line, completeLine(line, { ...completionData, ...names }));
      },
      // The lookup failed, so there are no completions.
      () => onOffer(undefined),
    );
  };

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
      else if (isInterrupt(event) && element.selectionStart === element.selectionEnd) shell?.interrupt();
      else return;
      event.preventDefault();
      return;
    }
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    // Tab on an empty line, and Shift-Tab, move the focus as usual.
    if (event.key === 'Tab') {
      if (event.shiftKey || element.value === '' || wantsInput(session)) return;
      event.preventDefault();
      completeAtCaret(lineOf(element));
      return;
    }
    if (event.key === 'Enter') void shell?.enter(lineOf(element).text);
    else if (event.key === 'ArrowUp' || event.key === 'ArrowDown') {
      if (event.key === 'ArrowUp') shell?.historyUp();
      else shell?.historyDown();
      const end = shell?.state().input.length ?? 0;
      caret.current = { from: end, to: end };
    } else return;
    event.preventDefault();
  };

  const onPaste = (event: ClipboardEvent<HTMLInputElement>) => {
    const pasted = event.clipboardData.getData('text').replace(/\r\n?/g, '\n');
    if (!pasted.includes('\n')) return;
    event.preventDefault();
    onTyping?.(false);
    void shell?.enter(insert(lineOf(event.currentTarget), pasted).text);
  };

  return (
    <input
      ref={inputRef}
      className={styles.input}
      type={wantsSecret(session) ? 'password' : 'text'}
      value={encodeNewlines(session.input)}
      aria-label={label}
      aria-describedby={above}
      placeholder={placeholder}
      autoComplete="off"
      autoCapitalize="off"
      autoCorrect="off"
      spellCheck={false}
      enterKeyHint="send"
      data-waiting={session.running !== undefined || undefined}
      onChange={(event) => {
        // Typing overrides a pending caret position.
        caret.current = undefined;
        // An input method's text arrives without a key press.
        onOpen();
        onTyping?.(event.currentTarget.value !== '');
        shell?.edit(lineOf(event.currentTarget).text);
      }}
      onFocus={() => !isTabbing() && onOpen()}
      onBlur={() => onTyping?.(false)}
      onClick={onOpen}
      onKeyDown={onKeyDown}
      onPaste={onPaste}
    />
  );
}

interface InputLineProps {
  readonly inputRef: React.RefObject<HTMLInputElement | null>;
  readonly tab: Pick<ConsoleTab, 'client' | 'session' | 'begun'>;
  readonly shell: MultilineShell | undefined;
  readonly label: string;
  /** DOM id of the earlier lines of a multi-line command. */
  readonly above: string | undefined;
  readonly placeholder: string;
  /** Called when the user is about to type. */
  readonly onOpen: () => void;
  /** Called on each keystroke, with whether a command is half typed. */
  readonly onTyping?: (isTyping: boolean) => void;
  /** Called with the candidates of an ambiguous completion, or with undefined to hide them. */
  readonly onOffer: (offer: CompletionList | undefined) => void;
  /** Completion data that needs no lookup: the members' addresses. */
  readonly completionData: CompletionData;
  /** Looks up completion data at the session's member, with the keys that start with `prefix`. */
  readonly namesOf: (prefix: string) => Promise<Omit<CompletionData, 'endpoints' | 'peerUrls'>>;
}

/** The key that is pressed with Ctrl alone. With Shift too, it is the browser's, such as Ctrl-Shift-R. */
function controlKeyOf(event: KeyboardEvent): string | undefined {
  return event.ctrlKey && !event.shiftKey && !event.metaKey && !event.altKey ? shortcutKeyOf(event) : undefined;
}

/** Whether this is Ctrl-C with no text selected to copy. */
export function isInterrupt(event: KeyboardEvent): boolean {
  return controlKeyOf(event) === 'c' && (getSelection()?.isCollapsed ?? true);
}

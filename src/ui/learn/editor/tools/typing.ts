/** CodeMirror's indentation, completion and Tab key, set up for a lesson. */
import {
  acceptCompletion,
  autocompletion,
  type CompletionContext,
  type CompletionResult,
  closeCompletion,
} from '@codemirror/autocomplete';
import { indentWithTab } from '@codemirror/commands';
import { type IndentContext, indentOnInput, indentService } from '@codemirror/language';
import { EditorState, type Extension, Prec, type Text } from '@codemirror/state';
import { EditorView, keymap } from '@codemirror/view';
import { columnAfterEnter, columnOf, suggestionsAt } from './outline.ts';

/** A line moves to its column when its dash or its key has been typed. */
const DASH_OR_KEY = /^ *(- |(- +)?\w+: ?)$/;

function splitAt(doc: Text, position: number) {
  const { from, text, number } = doc.lineAt(position);
  return { above: [...doc.iterLines(1, number)], before: text.slice(0, position - from), after: text.slice(position - from) };
}

function indent({ state, simulatedBreak }: IndentContext, position: number): number {
  const { above, before, after } = splitAt(state.doc, position);
  if (simulatedBreak === null) return columnOf(above, before + after);
  return before.trim() === '' ? (before + after).search(/\S|$/) : columnAfterEnter([...above, before], after.trim());
}

function complete({ state, pos, explicit }: CompletionContext): CompletionResult | null {
  const { above, before, after } = splitAt(state.doc, pos);
  if (/^\w/.test(after)) return null;
  const { typed, options } = suggestionsAt(above, before);
  return typed !== '' || explicit ? { from: pos - typed.length, options, filter: false } : null;
}

function releaseTab(view: EditorView): boolean {
  closeCompletion(view);
  view.setTabFocusMode(Number.MAX_SAFE_INTEGER);
  return true;
}

/** To replace a selection, Chromium may insert an element with an inline style, which the content security policy refuses. */
function replaceSelection({ inputType, data }: InputEvent, view: EditorView): boolean {
  if (inputType !== 'insertText' || data === null || view.state.selection.main.empty) return false;
  view.dispatch(view.state.replaceSelection(data), { userEvent: 'input.type', scrollIntoView: true });
  return true;
}

export const TYPING: Extension = [
  indentService.of(indent),
  indentOnInput(),
  EditorState.languageData.of(() => [{ indentOnInput: DASH_OR_KEY }]),
  // CodeMirror's own Escape frees Tab for two seconds only, and not if it closes the completions. Any other key ends this mode.
  Prec.highest(keymap.of([{ key: 'Escape', run: releaseTab }])),
  EditorView.domEventObservers({ blur: (_, view) => view.setTabFocusMode(false) }),
  EditorView.domEventHandlers({ beforeinput: replaceSelection }),
  autocompletion({ override: [complete], icons: false }),
  keymap.of([{ key: 'Tab', run: acceptCompletion }, indentWithTab]),
];

/** CodeMirror for a lesson's YAML. In a shadow root it uses constructed style sheets, which the content security policy allows. */
import { defaultKeymap, history, historyKeymap } from '@codemirror/commands';
import { yaml } from '@codemirror/lang-yaml';
import { HighlightStyle, syntaxHighlighting } from '@codemirror/language';
import { EditorState, StateEffect, StateField, type Text } from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView, highlightActiveLineGutter, keymap, lineNumbers } from '@codemirror/view';
import { tags } from '@lezer/highlight';
import type { LessonProblem } from '../../../../compiler/index.ts';
import { TYPING } from './typing.ts';

export interface Insertion {
  readonly afterLine: number;
  /** The text before the selection, the selection, and the text after it. */
  readonly parts: readonly string[];
}

/** Lines are counted from 1. */
export interface CodeEditor {
  text(): string;
  cursorLine(): number;
  /** The cursor's offset in the text. */
  cursor(): number;
  showProblems(problems: readonly LessonProblem[]): void;
  goToLine(line: number): void;
  insert(insertion: Insertion): void;
  destroy(): void;
}

interface CodeEditorOptions {
  readonly text: string;
  readonly cursor: number;
  readonly labels: Readonly<Record<'source' | 'keys' | 'completions', string>>;
  readonly onChange: () => void;
  readonly onCursorMove: () => void;
}

/** Keeps the cursor's line in view when an error appears below it, and the status below the editor grows. */
const CURSOR_MARGIN_PX = 96;

const THEME = EditorView.theme({
  '&': { height: '100%', fontSize: 'var(--fs-1)' },
  '&.cm-focused': { outline: 'none' },
  '.cm-scroller': {
    fontFamily: 'var(--font-mono)',
    fontVariantLigatures: 'none',
    lineHeight: '1.5',
    background: 'var(--scroll-shadows)',
  },
  '.cm-content': { caretColor: 'var(--text)', paddingBottom: `${CURSOR_MARGIN_PX}px` },
  // A wrapped line must not look like a key of the top level.
  '.cm-line': { paddingLeft: '7ch', textIndent: '-6ch' },
  '.cm-gutters': { background: 'none', color: 'var(--text-3)', borderColor: 'var(--border)' },
  '.cm-activeLineGutter': { background: 'var(--selected)', color: 'var(--text)' },
  '.cm-tooltip': { border: '1px solid var(--border-2)', background: 'var(--panel)', boxShadow: 'var(--shadow)' },
  '.cm-tooltip.cm-tooltip-autocomplete > ul': { fontFamily: 'var(--font-mono)' },
  '.cm-tooltip-autocomplete > ul > li[aria-selected]': { background: 'var(--selected)', color: 'var(--text)', fontWeight: '650' },
  '[data-problem]': { background: 'var(--fault-soft)' },
  '[data-problem]::after': {
    content: '"✕ " attr(data-problem)',
    display: 'block',
    textIndent: '0',
    color: 'var(--fault)',
    fontFamily: 'var(--font-ui)',
  },
});

const HIGHLIGHTS = HighlightStyle.define([
  { tag: tags.propertyName, color: 'var(--focus)', fontWeight: '600' },
  { tag: tags.comment, color: 'var(--text-3)' },
]);

const setProblems = StateEffect.define<DecorationSet>();
const problemField = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update: (marks, { effects, changes }) => effects.find((effect) => effect.is(setProblems))?.value ?? marks.map(changes),
  provide: (field) => EditorView.decorations.from(field),
});

function lineOf(doc: Text, line: number) {
  return doc.line(Math.max(1, Math.min(line, doc.lines)));
}

export function createCodeEditor(host: HTMLElement, options: CodeEditorOptions): CodeEditor {
  const { text, cursor, labels, onChange, onCursorMove } = options;
  const root = host.shadowRoot ?? host.attachShadow({ mode: 'open' });
  const anchor = Math.min(cursor, text.length);
  const view = new EditorView({
    root,
    parent: root,
    doc: text,
    selection: { anchor },
    scrollTo: EditorView.scrollIntoView(anchor, { y: 'center' }),
    extensions: [
      THEME,
      yaml(),
      syntaxHighlighting(HIGHLIGHTS),
      lineNumbers(),
      highlightActiveLineGutter(),
      history(),
      TYPING,
      keymap.of([...defaultKeymap, ...historyKeymap]),
      problemField,
      EditorView.lineWrapping,
      EditorView.cursorScrollMargin.of({ x: 5, y: CURSOR_MARGIN_PX }),
      EditorView.contentAttributes.of({ 'aria-label': labels.source, 'aria-description': labels.keys, tabindex: '0' }),
      EditorState.phrases.of({ Completions: labels.completions }),
      // The page opens a dropped file, which CodeMirror would paste.
      EditorView.domEventHandlers({ drop: ({ dataTransfer }) => dataTransfer?.types.includes('Files') }),
      EditorView.updateListener.of(({ docChanged, selectionSet }) => (docChanged ? onChange() : selectionSet && onCursorMove())),
    ],
  });

  function select(anchor: number, head = anchor): void {
    view.dispatch({ selection: { anchor, head }, effects: EditorView.scrollIntoView(anchor, { y: 'center' }) });
    view.focus();
  }

  view.focus();
  return {
    cursor: () => view.state.selection.main.head,
    text: () => view.state.doc.toString(),
    cursorLine: () => view.state.doc.lineAt(view.state.selection.main.head).number,
    showProblems(problems) {
      const marks = problems.map(({ line, message }) =>
        Decoration.line({ attributes: { 'data-problem': message } }).range(lineOf(view.state.doc, line).from),
      );
      view.dispatch({ effects: setProblems.of(Decoration.set(marks, true)) });
    },
    goToLine: (line) => select(lineOf(view.state.doc, line).to),
    insert({ afterLine, parts: [before = '', selected = '', after = ''] }) {
      const from = lineOf(view.state.doc, afterLine).to;
      view.dispatch({ changes: { from, insert: before + selected + after } });
      select(from + before.length, from + before.length + selected.length);
    },
    destroy: () => view.destroy(),
  };
}

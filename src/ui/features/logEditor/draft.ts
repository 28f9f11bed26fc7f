/** The log editor's text, its undo stack and its hidden answers. They outlive the dialog, and are stored at every change. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import { formatFigure, parseFigure } from '../../../figures/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import { perApp } from '../../core/perApp.ts';
import { arrayOf, objectOf, optional, string } from '../../persistence/parsers.ts';
import { WEB_STORAGE } from '../../persistence/storage.ts';

const EXAMPLE = 'S1: 1 1 2\nS2: 1 1\nS3: 1 3';
const MAX_UNDO_STEPS = 200;

const parseDraft = objectOf({
  /** As typed, so it need not be valid. */
  text: string,
  /** The undo stack, oldest first. */
  earlier: arrayOf(string),
  /** The redo stack, next first. `replace` moves it to the undo stack instead of clearing it. */
  later: arrayOf(string),
  /** While the answers are hidden, the ids of those that are revealed for this text. Omitted: none is hidden. */
  revealed: optional(arrayOf(string)),
});
type StoredDraft = ReturnType<typeof parseDraft>;
type Texts = Omit<StoredDraft, 'revealed'>;

const INITIAL: StoredDraft = { text: EXAMPLE, earlier: [], later: [] };
const record = WEB_STORAGE.logEditor.open(parseDraft);

/** The three questions, and the votes of each candidate. */
export type AnswerId = 'occurs' | 'winners' | 'safe' | `votes ${number}`;

export interface LogEditorDraft extends Texts {
  readonly revealed: readonly string[] | undefined;
  /** False if the last change could not be stored. */
  readonly isStored: boolean;
  /** A keystroke. Those in a row are one undo step, until `endEdit` or another change. */
  edit(text: string): void;
  endEdit(): void;
  /** A change that is an undo step of its own. */
  replace(text: string): void;
  undo(): void;
  redo(): void;
  setHidesAnswers(hidesAnswers: boolean): void;
  reveal(answer: AnswerId): void;
}

export function createDraft(): StoreApi<LogEditorDraft> {
  /** The record as this tab last read or wrote it. */
  let known = record.read() ?? INITIAL;
  /** The latest undo step takes further keystrokes. */
  let isEditing = false;
  return createStore<LogEditorDraft>()((set, get) => {
    /** Texts that another tab has stored in the meantime become undo steps, since this write replaces its record. */
    function store(texts: Texts, revealed: readonly string[] | undefined): void {
      const own = new Set([...allOf(known), ...allOf(texts), EXAMPLE]);
      const foreign = allOf(record.revert() ?? INITIAL).filter((text) => !own.has(text));
      const earlier = [...texts.earlier.slice(0, -1), ...foreign, ...texts.earlier.slice(-1)].slice(-MAX_UNDO_STEPS);
      const merged = { text: texts.text, earlier, later: texts.later, ...(revealed && { revealed }) };
      const isStored = record.write(merged);
      if (isStored) known = merged;
      set({ ...merged, revealed, isStored });
    }
    /** Another text has other answers, so those that were revealed are hidden again. */
    function save(texts: Texts): void {
      isEditing = false;
      store(texts, get().revealed && []);
    }
    return {
      ...known,
      revealed: known.revealed,
      isStored: true,
      edit(text) {
        if (text === get().text) return;
        if (isEditing) save({ ...get(), text });
        else get().replace(text);
        isEditing = true;
      },
      endEdit() {
        isEditing = false;
      },
      replace(text) {
        const { text: replaced, earlier, later } = get();
        if (text !== replaced) save({ text, earlier: [...earlier, ...later, replaced], later: [] });
      },
      undo() {
        const { text: undone, earlier, later } = get();
        const text = earlier.at(-1);
        if (text !== undefined) save({ text, earlier: earlier.slice(0, -1), later: [undone, ...later] });
      },
      redo() {
        const { text: replaced, earlier, later } = get();
        const [text, ...rest] = later;
        if (text !== undefined) save({ text, earlier: [...earlier, replaced], later: rest });
      },
      setHidesAnswers: (hidesAnswers) => store(get(), hidesAnswers ? [] : undefined),
      reveal(answer) {
        const { revealed } = get();
        if (revealed !== undefined) store(get(), [...revealed, answer]);
      },
    };
  });
}

export function isAnswerShown({ revealed }: LogEditorDraft, answer: AnswerId): boolean {
  return revealed?.includes(answer) ?? true;
}

function allOf({ text, earlier, later }: Texts): readonly string[] {
  return [...earlier, ...later, text];
}

export const draftOf = perApp(createDraft);

/** Opens the editor with the rows of `?logs=`. */
export function openLinkedLogs(app: AppServices, rows: string): void {
  const parsed = parseFigure(rows);
  draftOf(app)
    .getState()
    .replace(parsed.ok ? formatFigure(parsed.value) : rows);
  app.overlay.getState().open('logEditor');
}

/** The log editor's text and its undo stack. They outlive the dialog, and are stored at every change. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import { formatFigure, parseFigure } from '../../../figures/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import { perApp } from '../../core/perApp.ts';
import { type StorageItem, WEB_STORAGE } from '../../persistence/storage.ts';

const EXAMPLE = 'S1: 1 1 2\nS2: 1 1\nS3: 1 3';
const MAX_UNDO_STEPS = 50;

interface Texts {
  /** As typed, so it need not be valid. */
  readonly text: string;
  /** Oldest first. */
  readonly earlier: readonly string[];
}

export interface Draft extends Texts {
  /** False if the last change could not be stored. */
  readonly isStored: boolean;
  /** A keystroke, which is not an undo step. */
  edit(text: string): void;
  /** A change that discards something: `undo` restores the text before it. */
  replace(text: string): void;
  undo(): void;
}

export function createDraft(storage: Pick<StorageItem, 'read' | 'write'>): StoreApi<Draft> {
  return createStore<Draft>()((set, get) => {
    const save = (texts: Texts) => set({ ...texts, isStored: storage.write(texts) });
    return {
      ...parseTexts(storage.read()),
      isStored: true,
      edit: (text) => save({ text, earlier: get().earlier }),
      replace(text) {
        const { text: replaced, earlier } = get();
        if (text !== replaced) save({ text, earlier: [...earlier, replaced].slice(-MAX_UNDO_STEPS) });
      },
      undo() {
        const { earlier } = get();
        const text = earlier.at(-1);
        if (text !== undefined) save({ text, earlier: earlier.slice(0, -1) });
      },
    };
  });
}

function parseTexts(stored: unknown): Texts {
  const { text, earlier }: { text?: unknown; earlier?: unknown } = typeof stored === 'object' && stored !== null ? stored : {};
  return {
    text: typeof text === 'string' ? text : EXAMPLE,
    earlier: Array.isArray(earlier) ? earlier.filter((each) => typeof each === 'string') : [],
  };
}

export const draftOf = perApp(() => createDraft(WEB_STORAGE.logEditor));

/** Opens the editor with the rows of `?logs=`. */
export function openLinkedLogs(app: AppServices, rows: string): void {
  const parsed = parseFigure(rows);
  draftOf(app)
    .getState()
    .replace(parsed.ok ? formatFigure(parsed.value) : rows);
  app.overlay.getState().open('logEditor');
}

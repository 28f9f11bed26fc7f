/**
 * Compiles the text after a pause in typing, and shows the stop under the cursor. A text that cannot be played leaves the player as
 * it is.
 */
import type { CompileResult } from '../../../compiler/index.ts';
import type { Lesson } from '../../../lessons/index.ts';
import { stepAtLine } from './stepLines.ts';
import type { CodeEditor } from './tools/codeEditor.ts';

const TYPING_PAUSE_MS = 250;
const CURSOR_PAUSE_MS = 80;

/** `unavailable`: the compiler's worker could not be loaded. */
export type PreviewStatus = CompileResult | 'compiling' | 'unavailable';

interface PreviewOptions {
  readonly compile: (text: string, signal: AbortSignal) => Promise<CompileResult>;
  readonly show: (lesson: Lesson, step: number, hasErrors: boolean) => void;
  readonly onStatus: (status: PreviewStatus) => void;
}

export interface Preview {
  textChanged(): void;
  cursorMoved(): void;
  cancel(): void;
}

export function createPreview(
  editor: Pick<CodeEditor, 'text' | 'cursorLine'>,
  { compile, show, onStatus }: PreviewOptions,
): Preview {
  /** Of the current text. */
  let result: CompileResult | undefined;
  let controller = new AbortController();
  let timer: ReturnType<typeof setTimeout> | undefined;

  function cancel(): void {
    clearTimeout(timer);
    controller.abort();
  }

  function showCursor(): void {
    const lesson = result?.lesson ?? result?.preview;
    if (result === undefined || lesson === undefined) return;
    show(lesson, stepAtLine(editor.text(), editor.cursorLine(), result.stepLines), result.lesson === undefined);
  }

  async function update(): Promise<void> {
    controller = new AbortController();
    const { signal } = controller;
    const compiled = await compile(editor.text(), signal).catch(() => undefined);
    if (signal.aborted) return;
    result = compiled;
    onStatus(compiled ?? 'unavailable');
    showCursor();
  }

  return {
    cancel,
    textChanged() {
      cancel();
      result = undefined;
      onStatus('compiling');
      timer = setTimeout(update, TYPING_PAUSE_MS);
    },
    cursorMoved() {
      if (result === undefined) return;
      clearTimeout(timer);
      timer = setTimeout(showCursor, CURSOR_PAUSE_MS);
    },
  };
}

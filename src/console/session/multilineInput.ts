/** Line-by-line input: buffers an incomplete command until it is complete, then submits it as a whole. */
import { mayBeIncomplete } from '../parse/detectContinuation.ts';
import type { Shell } from './sessionDriver.ts';
import { wantsInput } from './sessionReducer.ts';

export interface MultilineShell extends Shell {
  /** The buffered lines of an incomplete command, each with its newline; '' if there are none. */
  pendingLines(): string;
  /** Enter, or a paste. Resolves once it is known whether the command is complete. */
  enter(text: string): Promise<void>;
}

export interface MultilineOptions {
  /** Receives each complete command; defaults to the shell's `submit`. */
  readonly submit?: (text: string) => void;
  /** Receives the buffered lines as they may be shown. @param isWhole false for a summary, which hides a password */
  readonly onPendingLines?: (pending: string, isWhole: boolean) => void;
  /** The buffered lines of a restored session. */
  readonly initialLines?: string;
}

/** Wraps a shell. Ctrl-C abandons the buffered lines, and Ctrl-D submits them as they are. */
export function withMultilineInput(
  shell: Shell,
  { submit = shell.submit, onPendingLines = () => {}, initialLines = '' }: MultilineOptions = {},
): MultilineShell {
  let pending = initialLines;
  const setPending = (text: string): void => {
    if (text === pending) return;
    pending = text;
    const shown = text === '' ? '' : `${shell.shownText(text.slice(0, -1))}\n`;
    onPendingLines(shown, shown === text);
  };
  const flush = (text: string): void => {
    setPending('');
    submit(text);
  };
  return {
    ...shell,
    pendingLines: () => pending,
    enter: async (text) => {
      const whole = pending + text.replace(/\n$/, '');
      // Input for a running command, and text that is clearly complete, is submitted at once.
      if ((pending === '' && wantsInput(shell.state())) || !mayBeIncomplete(whole)) {
        flush(whole);
        return;
      }
      const checked = `${whole}\n`;
      setPending(checked);
      shell.edit('');
      // If the shell fails to load, submit the text so that the error is shown.
      const isIncomplete = await shell.isIncomplete(whole).catch(() => false);
      // If another line arrived meanwhile, its own check decides.
      if (!isIncomplete && pending === checked) flush(whole);
    },
    interrupt: () => {
      if (pending === '') shell.interrupt();
      else {
        shell.abandon(pending + shell.state().input);
        setPending('');
      }
    },
    endOfInput: () => {
      if (pending === '') shell.endOfInput();
      else flush(pending);
    },
    end: () => {
      setPending('');
      shell.end();
    },
  };
}

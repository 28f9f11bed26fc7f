/** The interactive mode of `etcdscope shell`: a readline loop in which virtual time follows real time. */
import { createInterface, type Interface } from 'node:readline';
import { setTimeout } from 'node:timers/promises';
import { complete, decodeNewlines, encodeNewlines, type Shell, withMultilineInput } from '../../console/index.ts';
import { nextFaultWords } from '../../runs/index.ts';
import { MILLISECOND } from '../../sim/index.ts';
import type { Terminal } from './terminal.ts';

const FRAME_MS = 20;
const PROMPT = 'n1 $ ';
const CONTINUATION_PROMPT = '> ';

/** `exit` or `logout`, with an optional exit code. */
const EXIT = /^\s*(?:exit|logout)(?:\s+(\d{1,3}))?\s*$/;

/** Runs until `exit`, or Ctrl-D at the prompt. */
export async function runRepl(terminal: Terminal): Promise<void> {
  const shell = withMultilineInput(terminal.shell);
  const isRunning = () => shell.state().running !== undefined;
  /** Lines that arrive within one frame are entered as one paste; undefined: Ctrl-D. */
  let inputQueue: (string | undefined)[] = [];
  let needsPrompt = true;
  /** The array that readline uses, newest first. */
  const history: string[] = [];

  const listen = (): Interface => {
    const lines = createInterface({
      input: process.stdin,
      output: process.stdout,
      prompt: PROMPT,
      history,
      completer: (line: string) => completeLine(line, terminal),
    });
    lines.on('line', (line) => inputQueue.push(decodeNewlines(line)));
    lines.on('close', () => inputQueue.push(undefined));
    lines.on('SIGINT', () => {
      process.stdout.write('^C\n');
      inputQueue = [];
      shell.interrupt();
      // Clears the typed line: Ctrl-E, Ctrl-U.
      lines.write(null, { ctrl: true, name: 'e' });
      lines.write(null, { ctrl: true, name: 'u' });
      needsPrompt = true;
    });
    return lines;
  };

  for (let lines = listen(); ; await setTimeout(FRAME_MS)) {
    const end = inputQueue.indexOf(undefined);
    const typed = inputQueue.splice(0, end < 0 ? inputQueue.length : end);
    const exit = EXIT.exec(typed.join('\n'));
    if (exit !== null && !isRunning() && shell.pendingLines() === '') {
      if (exit[1] !== undefined) process.exitCode = Number(exit[1]);
      lines.close();
      return;
    }
    if (typed.length > 0) {
      await shell.enter(typed.join('\n'));
      needsPrompt = true;
    }
    await terminal.advanceBy(FRAME_MS * MILLISECOND);
    if (end >= 0) {
      if (!isRunning() && shell.pendingLines() === '') return;
      // Ctrl-D was meant for the running command, but has also closed readline.
      inputQueue.shift();
      shell.endOfInput();
      lines = listen();
    }
    if (needsPrompt && !isRunning()) {
      needsPrompt = false;
      // Uses the shell's history: a multi-line command is one entry, and input that a command read is none.
      if (shell.pendingLines() === '') history.splice(0, history.length, ...historyOf(shell));
      lines.setPrompt(shell.pendingLines() === '' ? PROMPT : CONTINUATION_PROMPT);
      lines.prompt();
    }
  }
}

/** The history for readline, newest first, with each entry on one line. */
export function historyOf(shell: Pick<Shell, 'state'>): string[] {
  return shell.state().history.map(encodeNewlines).reverse();
}

/** Tab completion as on the page, in readline's format: the candidates, and the text that they replace. */
export function completeLine(line: string, terminal: Terminal): [string[], string] {
  const completion = complete(line, line.length, { ...terminal.completionData(''), faultWords: nextFaultWords });
  const { from, candidates } =
    completion.query === undefined ? completion : complete(line, line.length, terminal.completionData(completion.query.prefix));
  // Appends a space to a unique candidate, unless it ends in `=` or `/`.
  const completed = candidates.map((candidate) =>
    candidates.length === 1 && !/[=/]$/.test(candidate) ? `${candidate} ` : candidate,
  );
  return [completed, line.slice(from)];
}

/** Buffers the output of a streaming command and hands it out in batches, for the loop that {@link rewriteStream} generates. */
import type { ExecResult } from 'just-bash/browser';
import type { ProgramExit, RunningProgram } from '../../console/index.ts';
import { stdinBytes } from '../rewrite/trackRedirections.ts';
import { type Context, never, type ShellHost } from '../session/scriptHostInterface.ts';
import { toText } from '../system/binaryText.ts';
import { exitWith } from '../system/commandResult.ts';
import { startConsoleProgram } from './etcdCommands.ts';

export class OutputStream {
  readonly #program: RunningProgram;
  /** Output that has not been handed out yet. */
  #lines = '';
  #exit: ProgramExit | undefined;
  #wake = (): void => {};
  /** The downstream `while` loop has read the whole batch. */
  isDrained = true;
  /** The number of lines that a downstream `head` has passed. */
  headCount = 0;

  constructor(host: ShellHost, words: readonly string[], context: Context) {
    const { program, exit } = startConsoleProgram(host, words, context, (to, data) => {
      if (to === 'stderr') return false;
      this.#lines += data;
      this.#wake();
      return true;
    });
    this.#program = program;
    void exit.then((programExit) => {
      this.#exit = programExit;
      this.#wake();
    });
    host.onStop(() => program.kill());
  }

  /** Waits for a complete line. Fails once the stream has ended. */
  async waitForOutput(host: ShellHost, isLoop: boolean): Promise<ExecResult> {
    if (isLoop && !this.isDrained) this.end();
    while (!this.#lines.includes('\n') && this.#exit === undefined) {
      const detach = host.attachForeground(this.#program);
      await new Promise<void>((resolve) => {
        // Detach at once: the script then counts as busy, so no virtual time passes until the batch is processed.
        this.#wake = () => {
          detach();
          resolve();
        };
      });
    }
    if (host.propagateInterrupt(this.#program, this.#exit)) return await never();
    return exitWith(this.#lines === '' ? 1 : 0);
  }

  /** Takes all complete lines, and the remainder once the command has exited. */
  take(): string {
    const until = this.#exit === undefined ? this.#lines.lastIndexOf('\n') + 1 : this.#lines.length;
    const taken = this.#lines.slice(0, until);
    this.#lines = this.#lines.slice(until);
    this.isDrained = false;
    return toText(taken);
  }

  /** `head -n COUNT` across all batches. */
  head(context: Context, count: number): string {
    const lines = stdinBytes(context.stdin, '').split(/(?<=\n)/);
    const passed = lines.slice(0, Math.max(0, count - this.headCount));
    this.headCount += passed.length;
    if (this.headCount >= count) this.end();
    return toText(passed.join(''));
  }

  /** Kills the command, because the reader has finished. */
  end(): void {
    this.#lines = '';
    this.#program.kill();
  }
}

/** Buffers the output of a streaming command and hands it out in batches, for the loop that {@link rewriteStream} generates. */
import type { ExecResult } from 'just-bash/browser';
import { utf8Decode } from '../../base/index.ts';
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
  #errors = '';
  /** Set if the command was killed by {@link end}. */
  #endCode: number | undefined;
  #exit: ProgramExit | undefined;
  #wake = (): void => {};
  /** The downstream `while` loop has read the whole batch. */
  isDrained = true;
  /** The number of lines that a downstream `head` has passed. */
  headCount = 0;
  /** A downstream `grep` has matched in some batch. */
  hasMatched = false;

  /** @param mergesErrors stderr goes wherever stdout does */
  constructor(host: ShellHost, words: readonly string[], context: Context, mergesErrors: boolean) {
    const capturesErrors = host.streamsOf(context).includes('e');
    const { program, exit } = startConsoleProgram(host, words, context, (to, data) => {
      if (to === 'stdout' || mergesErrors) this.#lines += data;
      else if (capturesErrors) this.#errors += data;
      else return false;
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

  /** Waits for a complete line, and passes on the redirected stderr so far. Fails once the stream has ended. */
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
    const stderr = utf8Decode(this.#errors);
    this.#errors = '';
    return { ...exitWith(this.#lines === '' ? 1 : 0), stderr };
  }

  /**
   * The exit code of the whole pipeline.
   * @param reader `file`, `grep` or ''
   * @param batchCode the exit code of the last batch
   */
  exitCode(reader: string, batchCode: number, { env }: Context): number {
    const readerCode = reader === 'grep' ? Number(!this.hasMatched) : batchCode;
    const countsCommand = reader === 'file' || env.get('SHELLOPTS')?.includes('pipefail') === true;
    return readerCode === 0 && countsCommand ? (this.#endCode ?? this.#exit?.code ?? 0) : readerCode;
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

  /** Kills the command, because the reader has finished or a watch's command has failed. */
  end(code = 0): void {
    this.#endCode ??= code;
    this.#lines = '';
    this.#program.kill();
  }
}

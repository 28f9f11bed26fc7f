/** Runs the command of `lock` while the lock is held, and the command of `watch` for each event. */
import type { ExecResult } from 'just-bash/browser';
import { type Bytes, utf8Decode } from '../../base/index.ts';
import { goQuote, type ProgramExit, quoteWord } from '../../console/index.ts';
import type { ExecCommand } from '../rewrite/execCommand.ts';
import { eventsIn, PRINT_EVENT_ARGS, type WatchEventVariables } from '../rewrite/watchEventVariables.ts';
import type { Context, ShellHost } from '../session/scriptHostInterface.ts';
import { toBytes } from '../system/binaryText.ts';
import { exitWith, failed } from '../system/commandResult.ts';
import { startConsoleProgram } from './etcdCommands.ts';

export async function runWithExecCommand(
  host: ShellHost,
  { kind, words, command }: ExecCommand,
  context: Context,
): Promise<ExecResult> {
  const queue: Bytes[] = [];
  let exit: ProgramExit | undefined;
  let wake = (): void => {};
  const { printed, show } = createOutput(host, context);
  const print = (to: 'stdout' | 'stderr', data: Bytes): boolean => {
    if (to === 'stderr') show({ ...exitWith(0), stderr: utf8Decode(data) });
    else {
      queue.push(data);
      wake();
    }
    return true;
  };
  const isLock = kind === 'lock';
  const child = { isRunning: false };
  const started = startConsoleProgram(host, ['etcdctl', ...words, ...(isLock ? [] : PRINT_EVENT_ARGS)], context, print, child);
  const { program } = started;
  void started.exit.then((programExit) => {
    exit = programExit;
    wake();
  });
  host.onStop(() => program.interrupt());
  context.signal?.addEventListener('abort', () => program.interrupt());
  for (;;) {
    while (queue.length === 0 && exit === undefined) {
      const detach = host.attachForeground(program);
      await new Promise<void>((resolve) => {
        wake = () => {
          detach();
          resolve();
        };
      });
    }
    const data = queue.shift();
    if (data === undefined) break;
    child.isRunning = true;
    const result = await (isLock
      ? runFor(host, command, JSON.parse(utf8Decode(data)), context)
      : runForEvents(host, command, data, context));
    child.isRunning = false;
    show(result);
    if (isLock) {
      const status = result.exitCode;
      // Releasing the lock takes virtual time.
      const detach = host.attachForeground(program);
      program.interrupt();
      const released = await started.exit;
      detach();
      if (status !== 0) show(failed(`Error: exit status ${status}`));
      return { ...printed, exitCode: status || (released.code ?? 0) };
    }
    if (result.exitCode === 0) continue;
    program.kill();
    return { ...printed, exitCode: result.exitCode };
  }
  host.propagateInterrupt(program, exit);
  return { ...printed, exitCode: exit?.code ?? 130 };
}

/** Runs a watch's command for each event in its output. Like etcdctl, fails at the first command that fails. */
export async function runForEvents(
  host: ShellHost,
  command: readonly string[],
  output: Bytes,
  context: Context,
): Promise<ExecResult> {
  const { printed, show } = createOutput(host, context);
  for (const event of eventsIn(output)) {
    const result = typeof event === 'string' ? { ...exitWith(0), stdout: event } : await runFor(host, command, event, context);
    show(result);
    if (result.exitCode === 0) continue;
    const quoted = utf8Decode(command.map((word) => goQuote(toBytes(word))).join(' '));
    show(failed(`command [${quoted}] error (exit status ${result.exitCode})`));
    return { ...printed, exitCode: 1 };
  }
  return printed;
}

/** `show` writes a result to the terminal, and collects its redirected streams in `printed`. */
function createOutput(host: ShellHost, context: Context): { readonly printed: ExecResult; show(result: ExecResult): void } {
  const streams = host.streamsOf(context);
  const printed: ExecResult = { ...exitWith(0), stdoutKind: 'text' };
  return {
    printed,
    show(result) {
      const captured = host.show(result, streams);
      printed.stdout += captured.stdout;
      printed.stderr += captured.stderr;
    },
  };
}

async function runFor(
  host: ShellHost,
  [name = '', ...args]: readonly string[],
  variables: WatchEventVariables,
  context: Context,
): Promise<ExecResult> {
  const { cwd, env, exec } = context;
  // As prefix assignments, the variables are exported to the command's children.
  const assignments = Object.entries(variables).map(([variable, value]) => `${variable}='${value.replaceAll("'", "'\\''")}' `);
  const run = async () =>
    (await exec?.(assignments.join('') + quoteWord(name), { cwd, env: Object.fromEntries(env), args })) ?? exitWith(127);
  return await host.withStreams(host.streamsOf(context), run);
}

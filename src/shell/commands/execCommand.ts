/** Runs the command of `lock` while the lock is held, and the command of `watch` for each event. */
import type { ExecResult } from 'just-bash/browser';
import { type Bytes, utf8Decode } from '../../base/index.ts';
import { type ProgramExit, quoteWord } from '../../console/index.ts';
import type { ExecCommand } from '../rewrite/execCommand.ts';
import { stdinBytes } from '../rewrite/trackRedirections.ts';
import { eventsIn, PRINT_EVENT_ARGS, type WatchEventVariables } from '../rewrite/watchEventVariables.ts';
import type { Context, ShellHost } from '../session/scriptHostInterface.ts';
import { exitWith, failed } from '../system/commandResult.ts';
import { startConsoleProgram } from './etcdCommands.ts';

export async function runWithExecCommand(
  host: ShellHost,
  { kind, words, command }: ExecCommand,
  context: Context,
): Promise<ExecResult> {
  const streams = host.streamsOf(context);
  const queue: Bytes[] = [];
  let exit: ProgramExit | undefined;
  let wake = (): void => {};
  const etcdctlArgs = kind === 'lock' ? [...words, '--write-out=json'] : [...words, ...PRINT_EVENT_ARGS];
  const started = startConsoleProgram(host, ['etcdctl', ...etcdctlArgs], context, (to, data) => {
    if (to === 'stderr') return false;
    queue.push(data);
    wake();
    return true;
  });
  const { program } = started;
  void started.exit.then((programExit) => {
    exit = programExit;
    wake();
  });
  host.onStop(() => program.interrupt());
  context.signal?.addEventListener('abort', () => program.interrupt());
  const printed = { ...exitWith(0), stdoutKind: 'text' as const };
  const show = (result: ExecResult): void => {
    const captured = host.show(result, streams);
    printed.stdout += captured.stdout;
    printed.stderr += captured.stderr;
  };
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
    if (kind === 'lock') {
      const result = await runFor(host, command, variablesOf(data), context);
      show(result);
      const status = result.exitCode;
      // Releasing the lock takes virtual time.
      const detach = host.attachForeground(program);
      program.interrupt();
      await started.exit;
      detach();
      if (status !== 0) show(failed(`Error: exit status ${status}`));
      return { ...printed, exitCode: status };
    }
    for (const event of eventsIn(data))
      show(
        typeof event === 'string'
          ? { ...exitWith(0), stdout: event, stdoutKind: 'text' }
          : await runFor(host, command, event, context),
      );
  }
  host.propagateInterrupt(program, exit);
  return { ...printed, exitCode: exit?.code ?? 130 };
}

/** `watch k -- CMD | grep x`: runs CMD for each event that arrives on stdin. */
export async function runForEvents(host: ShellHost, command: readonly string[], context: Context): Promise<ExecResult> {
  const streams = host.streamsOf(context);
  const printed = { ...exitWith(0), stdoutKind: 'text' as const };
  for (const event of eventsIn(stdinBytes(context.stdin, streams))) {
    const result = typeof event === 'string' ? { ...exitWith(0), stdout: event } : await runFor(host, command, event, context);
    const captured = host.show(result, streams);
    printed.stdout += captured.stdout;
    printed.stderr += captured.stderr;
  }
  return printed;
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

/** The environment for a lock's command. @param response etcdctl's JSON output, which has the lock's key */
function variablesOf(response: Bytes): Record<string, string> {
  const { header, kvs } = JSON.parse(response) as { header?: { revision?: number }; kvs?: { key?: string }[] }; // etcdctl's own form
  return { ETCD_LOCK_KEY: utf8Decode(atob(kvs?.[0]?.key ?? '')), ETCD_LOCK_REV: String(header?.revision ?? '') };
}

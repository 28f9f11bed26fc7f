/** Forks a command into child processes, which get the same arguments as their parent and work on its messages. */
import { type ChildProcess, fork } from 'node:child_process';
import { parse } from 'node:path';

const CHILD_VARIABLE = 'ETCDSCOPE_CHILD';

export function isChildProcess(): boolean {
  return process.env[CHILD_VARIABLE] !== undefined && process.send !== undefined;
}

export function forkChildren(command: string, count: number): ChildProcess[] {
  const [, script = '', ...args] = process.argv;
  // `etcdscope` has removed the subcommand from the arguments; `npm run sim` has none.
  const childArgs = parse(script).name === command ? args : [command, ...args];
  const env = { ...process.env, [CHILD_VARIABLE]: '1' };
  // As between workers; JSON would turn `undefined` in an array into `null`.
  const children = Array.from({ length: count }, () => fork(script, childArgs, { env, serialization: 'advanced' }));
  // A busy child would not notice that its parent has ended.
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
    process.once(signal, () => {
      for (const child of children) child.kill();
      process.kill(process.pid, signal);
    });
  }
  return children;
}

export function sendToParent(message: object): void {
  process.send?.(message, () => {}); // fails only if the parent has exited
}

/** Replaces the progress line of a terminal; '' clears it. */
export function showProgress(text: string): void {
  if (process.stderr.isTTY === true) process.stderr.write(`\r\x1b[K${text}`);
}

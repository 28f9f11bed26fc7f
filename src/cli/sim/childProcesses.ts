/** Forks `etcdscope sim` into child processes, which get the same arguments as their parent and work on its messages. */
import { type ChildProcess, fork } from 'node:child_process';
import { parse } from 'node:path';

const CHILD_VARIABLE = 'ETCDSCOPE_SIM_CHILD';

export function isChildProcess(): boolean {
  return process.env[CHILD_VARIABLE] !== undefined && process.send !== undefined;
}

export function forkChildren(count: number): ChildProcess[] {
  const [, script = '', ...args] = process.argv;
  // `etcdscope` has removed the subcommand from the arguments; `npm run sim` has none.
  const childArgs = parse(script).name === 'sim' ? args : ['sim', ...args];
  return Array.from({ length: count }, () => fork(script, childArgs, { env: { ...process.env, [CHILD_VARIABLE]: '1' } }));
}

export function sendToParent(message: object): void {
  process.send?.(message, () => {}); // fails only if the parent has exited
}

/** Replaces the progress line of a terminal; '' clears it. */
export function showProgress(text: string): void {
  if (process.stderr.isTTY === true) process.stderr.write(`\r\x1b[K${text}`);
}

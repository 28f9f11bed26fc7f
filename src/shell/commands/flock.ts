/** `flock FILE COMMAND` and `flock 200`: mutual exclusion between jobs. */
import type { ExecResult } from 'just-bash/browser';
import { quoteWord, type Waiting } from '../../console/index.ts';
import type { Context, ShellHost } from '../session/scriptHostInterface.ts';
import { exitWith, failed } from '../system/commandResult.ts';

interface FlockOptions {
  readonly isBlocking: boolean;
  readonly unlocks: boolean;
  /** The timeout in µs; undefined waits forever. */
  readonly timeout: number | undefined;
  /** The exit status if the lock is not acquired. */
  readonly conflictExitCode: number;
  readonly words: readonly string[];
}

export async function runLocked(host: ShellHost, args: readonly string[], context: Context): Promise<ExecResult> {
  const { locks, fs } = host.session;
  const { shell } = host;
  const streams = host.streamsOf(context);
  const options = readOptions(args);
  const [file = '', ...given] = options.words;
  const [name, ...words] = given[0] === '-c' ? ['sh', ...given] : given;
  const descriptor = name === undefined ? file : undefined;
  const path = name === undefined ? pathOf(file, context) : fs.resolvePath(context.cwd, file);
  if (path === undefined) return host.show(failed(`flock: ${file}: Bad file descriptor`, 65), streams);
  if (options.unlocks) {
    locks.releaseOne(shell, path);
    return exitWith(0);
  }
  if (!(await fs.exists(path))) await fs.writeFile(path, '');
  const isNew = await takeLock(host, descriptor, path, options);
  if (isNew === undefined) return exitWith(options.conflictExitCode);
  if (isNew) host.onStop(() => locks.releaseOne(shell, path));
  const { exec, cwd, env } = context;
  if (name === undefined || exec === undefined) return exitWith(0);
  const result = await host.withStreams(streams, () => exec(quoteWord(name), { cwd, env: Object.fromEntries(env), args: words }));
  if (isNew) locks.releaseOne(shell, path);
  return host.show(result, streams);
}

function readOptions(args: readonly string[]): FlockOptions {
  let at = 0;
  let timeout: number | undefined;
  let conflictExitCode = 1;
  for (; args[at]?.startsWith('-') === true; at++) {
    const [, short, long, joined] = /^(?:-\w*([wE])|--(wait|timeout|conflict-exit-code))(?:=?(.+))?$/.exec(args[at] ?? '') ?? [];
    if (short === undefined && long === undefined) continue;
    const value = Number(joined ?? args[++at]);
    if (short === 'E' || long === 'conflict-exit-code') conflictExitCode = value;
    else timeout = value * 1_000_000;
  }
  const flags = args.slice(0, at);
  return {
    isBlocking: !flags.some((flag) => /^(?:-\w*n|--nonblock$|--nb$)/.test(flag)),
    unlocks: flags.some((flag) => /^(?:-\w*u|--unlock$)/.test(flag)),
    timeout,
    conflictExitCode,
    words: args.slice(at),
  };
}

/** True if newly acquired, false if the descriptor already held it, undefined if not acquired. */
async function takeLock(
  host: ShellHost,
  descriptor: string | undefined,
  path: string,
  { isBlocking, timeout }: FlockOptions,
): Promise<boolean | undefined> {
  const { session, shell, target } = host;
  const since = target.now();
  const until = timeout === undefined ? undefined : since + timeout;
  for (
    let released = session.locks.whenReleased(shell, descriptor, path);
    released !== undefined;
    released = session.locks.whenReleased(shell, descriptor, path)
  ) {
    if (!isBlocking || (until !== undefined && target.now() >= until)) return undefined;
    const awaited = released;
    const isHeld = () =>
      session.locks.whenReleased(shell, descriptor, path) === awaited && (until === undefined || target.now() < until);
    const waiting: Waiting = until === undefined ? { for: 'stream', since, input: false } : { for: 'sleep', since, until };
    let cancel = (): void => {};
    const timedOut = new Promise<void>((resolve) => {
      if (until === undefined) return;
      const timer = target.sleep(until - target.now(), resolve);
      cancel = () => timer.cancel();
    });
    await host.waitFor(Promise.race([awaited, timedOut]), () => (isHeld() ? waiting : undefined), cancel);
    cancel();
  }
  // Take it synchronously, because other waiters have been woken too.
  return session.locks.take(shell, path, descriptor);
}

/** The file that a descriptor is open on; undefined if it is closed. */
function pathOf(descriptor: string, { fileDescriptors }: Context): string | undefined {
  const entry = fileDescriptors?.get(Number(descriptor)) ?? '';
  const [, size] = /^__rw__:(\d+):/.exec(entry) ?? [];
  if (size !== undefined) return entry.slice(entry.indexOf(':', 7) + 1).slice(0, Number(size));
  return /^__file(?:_append)?__:([\s\S]+)$/.exec(entry)?.[1];
}

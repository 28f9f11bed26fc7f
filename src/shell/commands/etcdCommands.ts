/** Runs the console's programs (etcdctl, etcdutl, curl) inside a script. */
import type { ExecResult } from 'just-bash/browser';
import { type Bytes, utf8Decode } from '../../base/index.ts';
import {
  type CommandOptions,
  inContainer,
  type ProgramExit,
  type ProgramIo,
  programOf,
  type RunningProgram,
  runProgram,
} from '../../console/index.ts';
import { CONTAINER } from '../rewrite/normalizeInvocation.ts';
import { hasPipedInput, stdinBytes } from '../rewrite/trackRedirections.ts';
import { type Context, type ShellHost, variablesIn } from '../session/scriptHostInterface.ts';
import { toBytes, toText } from '../system/binaryText.ts';
import { failed } from '../system/commandResult.ts';
import { readBytes, saveBytes } from '../system/fileSystem.ts';

/** Linux's limit for one argument, in bytes: MAX_ARG_STRLEN without the NUL. */
const MAX_ARGUMENT_LENGTH = 131_071;

interface StartedProgram {
  readonly program: RunningProgram;
  /** Resolves after the program's files have been written. */
  readonly exit: Promise<ProgramExit>;
}

/**
 * Starts a program. Its output goes to `print`, and to the terminal if `print` returns false.
 *
 * @param child given if the caller runs the program's command. While that runs, it alone reports what the script waits for
 */
export function startConsoleProgram(
  host: ShellHost,
  words: readonly string[],
  context: Context,
  print: (to: 'stdout' | 'stderr', data: Bytes) => boolean,
  child?: { readonly isRunning: boolean },
): StartedProgram {
  const streams = host.streamsOf(context);
  const stdin = stdinBytes(context.stdin, streams);
  const isPiped = hasPipedInput(streams) || stdin !== '';
  const options: CommandOptions = {
    ...host.script.options,
    env: variablesIn(context),
    isPiped,
    hasExternalChild: child !== undefined,
    encode: toBytes,
  };
  // bash drops NUL bytes from arguments.
  const plain = words.map((each) => each.replaceAll('\0', ''));
  const fileWrites: Promise<void>[] = [];
  const { cwd } = context;
  const { fs } = host.session;
  let end = (_exit: ProgramExit): void => {};
  const exit = new Promise<ProgramExit>((resolve) => {
    end = resolve;
  });
  const io: ProgramIo = {
    ...host.io,
    stdout: (data, revision) => {
      if (!print('stdout', data)) host.io.stdout(data, revision);
    },
    stderr: (data) => {
      if (!print('stderr', data)) host.io.stderr(data);
    },
    // Hints about an empty result are for the user, so they are dropped when a script captures the output.
    hint: (hint) => {
      if (!streams.includes('o') || !/^(?:nothingFound|noSuchKey|nothingDeleted)$/.test(hint.code)) host.io.hint(hint);
    },
    load: (path) => readBytes(fs, cwd, path),
    disk: host.session.diskAt(cwd),
    save: (name, data, path) => {
      fileWrites.push(saveBytes(fs, cwd, path, data));
      host.io.save?.(name, data, path);
    },
    // Do not prompt the user for input that comes from a pipe.
    waiting: (waiting) => {
      if (child?.isRunning) return;
      const isForInput = waiting?.for === 'input' || (waiting?.for === 'stream' && waiting.input);
      if (!isPiped || !isForInput) host.io.waiting?.(waiting);
    },
    exited: (programExit) => end(programExit),
  };
  const container = context.env.get(CONTAINER)?.split(' ') ?? [];
  const program = runProgram(
    inContainer(container, options, (inner) => programOf(plain, inner)),
    host.target,
    io,
  );
  const initialInput = isPiped ? { data: stdin, isClosed: true } : host.takeTyped();
  // Each line that the program reads makes the session send the next pasted one, which the host still buffers.
  for (let data = initialInput.data; data !== ''; data = isPiped ? '' : host.takeTyped().data) program.write(data);
  if (initialInput.isClosed) program.closeInput();
  return { program, exit: exit.then(async (programExit) => Promise.all(fileWrites).then(() => programExit)) };
}

/** Runs a program to its end. */
export async function runConsoleProgram(host: ShellHost, words: readonly string[], context: Context): Promise<ExecResult> {
  const streams = host.streamsOf(context);
  if (words.some((each) => toBytes(each).length > MAX_ARGUMENT_LENGTH))
    return host.show(failed('bash: /usr/local/bin/etcdctl: Argument list too long', 126), streams, { code: 'longArgument' });
  const head = /h(\d+),/.exec(streams)?.[1];
  const captured = { stdout: '', stderr: '' };
  let program: RunningProgram | undefined;
  const stopAtHead = (): void => {
    if (head !== undefined && captured.stdout.split('\n').length > Number(head)) program?.kill();
  };
  const started = startConsoleProgram(host, words, context, (to, data) => {
    if (!streams.includes(to === 'stdout' ? 'o' : 'e')) {
      if (to === 'stderr' || !streams.includes('s')) return false;
      host.io.stderr(data);
      return true;
    }
    captured[to] += data;
    stopAtHead();
    return true;
  });
  ({ program } = started);
  stopAtHead();
  const detach = host.attachForeground(program);
  const exit = await started.exit;
  detach();
  host.propagateInterrupt(started.program, exit);
  const killedCode = head === undefined ? 137 : 141;
  const code = exit.code ?? (exit.signal === 'SIGINT' ? 130 : killedCode);
  return { stdout: toText(captured.stdout), stderr: utf8Decode(captured.stderr), exitCode: code, stdoutKind: 'text' };
}

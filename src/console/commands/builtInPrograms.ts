/**
 * Built-in programs for `lock … CMD`, `watch … -- CMD` and the prompt: echo, true, false, sleep, cat, curl, etcdctl, and `sh -c`
 * with sequential commands and variables.
 */

import { type Bytes, utf8Decode, utf8Encode } from '../../base/index.ts';
import { goQuote, parseGoInt, UNESCAPES } from '../parse/goText.ts';
import { type ScriptCommand, splitScript } from '../parse/splitScript.ts';
import { type TokenizeError, tokenize, type Variables } from '../parse/tokenize.ts';
import { type ExitCode, emitHint, now, type Program, print, printError, type Steps } from '../program/effects.ts';
import { curl } from './curl.ts';

/** Environment variables by name. */
export type EnvironmentVariables = Readonly<Record<string, string>>;

/** Runs etcdctl with these arguments. */
export type RunEtcdctl = (args: readonly string[], env: EnvironmentVariables) => Program;

/** How a program ended. */
export interface ExecResult {
  /** The exit code; -1 if the program did not start or was killed by a signal. */
  readonly code: ExitCode;
  /** The error text of Go's os/exec; undefined on success. */
  readonly error: Bytes | undefined;
}

/** Runs a built-in program to completion. Any other name fails as not found, with a hint. */
export function* execute(words: readonly Bytes[], env: EnvironmentVariables, etcdctl: RunEtcdctl): Steps<ExecResult> {
  const [name = '', ...args] = words;
  switch (name.replace(/^(?:\/usr)?\/bin\//, '')) {
    case 'echo':
      yield* print(echo(args));
      return toExecResult(0);
    case 'true':
      return toExecResult(0);
    case 'false':
      return toExecResult(1);
    case 'cat':
      // Its input is empty, and there are no files.
      return toExecResult(yield* reportMissingFiles(args));
    case 'sleep':
      return toExecResult(yield* sleep(args));
    case 'curl':
      return toExecResult(yield* curl(args));
    case 'etcdctl':
      return toExecResult(yield* etcdctl(args.map(utf8Decode), env));
    case 'sh':
    case 'bash':
      return toExecResult(yield* shell(args, env, etcdctl));
    case '':
      return { code: -1, error: 'exec: no command' };
    default: {
      yield* emitHint({ code: 'noProgram', name: utf8Decode(name) });
      if (name.includes('/')) return { code: -1, error: `fork/exec ${name}: no such file or directory` };
      return { code: -1, error: `exec: ${goQuote(name)}: executable file not found in $PATH` };
    }
  }
}

/** Whether a first word at the prompt names a built-in program, or the shell's `exit`. */
export function isProgram(name: string): boolean {
  return ['curl', 'echo', 'true', 'false', 'sleep', 'sh', 'exit'].includes(name);
}

/** Resolves `$NAME` from the environment, and `$?` to the previous command's exit code. */
export function variablesOf(env: EnvironmentVariables, status: ExitCode): Variables {
  return (name) => (name === '?' ? String(status) : Object.hasOwn(env, name) ? env[name] : undefined);
}

/** Like {@link execute}, as a shell would run it: adds `exit N`, and uses sh's message for an unknown program. */
export function* runInShell(words: readonly Bytes[], env: EnvironmentVariables, etcdctl: RunEtcdctl): Steps<ExitCode> {
  const [name = '', argument = '0'] = words;
  if (name === 'exit') {
    const code = parseGoInt(argument, 10);
    if (code.ok && code.value >= 0n) return Number(code.value & 0xffn);
    yield* printError(`sh: 1: exit: Illegal number: ${argument}\n`);
    return 2;
  }
  // The shell's builtin echo interprets escapes; /bin/echo does not.
  if (name === 'echo') {
    const unescaped = unescapeEcho(echo(words.slice(1)));
    yield* print(unescaped);
    return 0;
  }
  const result = yield* execute(words, env, etcdctl);
  if (result.code >= 0) return result.code;
  yield* printError(`sh: 1: ${name}: not found\n`);
  return 127;
}

/**
 * Prints a syntax error and returns 2, as shells do.
 * @param line the line number; omitted for single-line input
 */
export function* reportTokenizeError(error: TokenizeError, errorPrefix = 'Error', line?: number): Steps<ExitCode> {
  const where = `at ${line === undefined ? '' : `line ${line}, `}column ${error.at + 1}`;
  const text =
    error.code === 'unclosedQuote'
      ? `syntax error: the quote ${error.quote} ${where} is not closed`
      : error.code === 'trailingBackslash'
        ? `syntax error: the line ends in a backslash ${where}`
        : `${error.construct} ${where} is not supported in this console`;
  yield* printError(utf8Encode(`${errorPrefix}: ${text}\n`));
  yield* emitHint(error);
  return 2;
}

function* shell(args: readonly Bytes[], env: EnvironmentVariables, etcdctl: RunEtcdctl): Steps<ExitCode> {
  const [option, script] = args;
  if (option !== '-c') {
    yield* printError('sh: only sh -c COMMAND is supported in this console\n');
    return 2;
  }
  if (script === undefined) {
    yield* printError('sh: 0: -c requires an argument\n');
    return 2;
  }
  let variables = env;
  let code: ExitCode = 0;
  for (const command of splitScript(utf8Decode(script))) {
    if (command.after !== 'all' && (code === 0) !== (command.after === 'success')) continue;
    const tokens = tokenize(command.text, variablesOf(variables, code));
    if (!tokens.ok) return yield* reportTokenizeError({ ...tokens.error, at: tokens.error.at + command.at }, 'sh');
    const { assignments, words } = tokens.value;
    const own = { ...variables, ...Object.fromEntries(assignments) };
    if (words.length === 0) {
      variables = own;
      code = 0;
      continue;
    }
    code = yield* withRedirections(command, runInShell(words.map(utf8Encode), own, etcdctl));
    if (words[0] === 'exit') return code;
  }
  return code;
}

/** Runs a command's steps with its redirections applied to the output. */
function* withRedirections({ stdout, stderr }: ScriptCommand, steps: Steps<ExitCode>): Steps<ExitCode> {
  let step = steps.next({ type: 'done' });
  while (step.done !== true) {
    const effect = step.value;
    const sink = effect.type !== 'write' ? undefined : effect.to === 'stdout' ? stdout : stderr;
    if (effect.type !== 'write' || sink === undefined) step = steps.next(yield effect);
    else if (sink === 'nowhere') step = steps.next({ type: 'done' });
    else step = steps.next(yield { ...effect, to: sink });
  }
  return step.value;
}

function* reportMissingFiles(names: readonly Bytes[]): Steps<ExitCode> {
  for (const name of names) yield* printError(`cat: ${name}: No such file or directory\n`);
  return names.length === 0 ? 0 : 1;
}

/** `sleep SECONDS …`: waits for the sum of the intervals. */
function* sleep(intervals: readonly Bytes[]): Steps<ExitCode> {
  const seconds = intervals.map((interval) => /^(\d+(?:\.\d*)?|\.\d+)s?$/.exec(interval)?.[1]);
  const invalidInterval = intervals[seconds.indexOf(undefined)];
  if (intervals.length === 0 || invalidInterval !== undefined) {
    const text = invalidInterval === undefined ? 'missing operand' : `invalid time interval '${invalidInterval}'`;
    yield* printError(`sleep: ${text}\nTry 'sleep --help' for more information.\n`);
    return 1;
  }
  const length = seconds.reduce((sum, one) => sum + Math.round(Number(one) * 1_000_000), 0);
  // Uses `receive` rather than the `sleep` effect, so a lock holder keeps renewing its lease.
  const until = (yield* now()) + length;
  yield { type: 'receive', input: false, until };
  return 0;
}

function toExecResult(code: ExitCode): ExecResult {
  return { code, error: code === 0 ? undefined : `exit status ${code}` };
}

function echo(args: readonly Bytes[]): Bytes {
  return args[0] === '-n' ? args.slice(1).join(' ') : `${args.join(' ')}\n`;
}

/** POSIX echo with XSI escapes, as in dash. `\c` ends the output. */
function unescapeEcho(text: Bytes): Bytes {
  const stop = /^(?:[^\\]|\\[^c])*?\\c/.exec(text)?.[0];
  const shown = stop === undefined ? text : stop.slice(0, -2);
  return shown.replace(/\\(?:([abfnrtv\\])|0?([0-7]{1,3}))/g, (_, letter: string | undefined, octal: string | undefined) =>
    letter === undefined ? String.fromCharCode(Number.parseInt(octal ?? '0', 8) & 0xff) : (UNESCAPES[letter] ?? letter),
  );
}

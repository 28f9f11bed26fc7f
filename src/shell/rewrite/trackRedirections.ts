/**
 * Tracks where each command's stdin, stdout and stderr go. just-bash returns output only when a script ends, so commands stream to
 * the terminal themselves. A command that is piped, redirected or substituted learns this from a prefix variable, which functions
 * inherit.
 */
import type { CommandNode, SimpleCommandNode, WordNode } from 'just-bash';
import type { Bytes } from '../../base/index.ts';
import { unescapeBytes } from '../system/binaryText.ts';
import { literalOf, type Redirection, type VariableAssignment } from './syntaxTree.ts';

/**
 * The variable has a letter for each redirected stream: `i` (stdin from a pipe), `f` (from a file), `o` (stdout), `e` (stderr). `s`
 * means that stdout goes to the terminal's stderr, and `h9,` that a following `head` takes 9 lines.
 */
export const STREAMS_VARIABLE = '__ends';

/** Set while `set -x` is on. */
export const TRACED = '__traced';

/** Identifies the subshell or job that runs a command, so that `wait` sees only its own jobs. Unset at the prompt. */
export const SHELL = '__shell';

/** Which of a command's streams are redirected away from the terminal. */
export interface Streams {
  readonly input: boolean;
  /** Input comes from a file, as raw bytes. A pipe carries escaped text. */
  readonly isFile: boolean;
  readonly output: boolean;
  readonly errors: boolean;
  /** Stdout goes to the terminal's stderr. */
  readonly isError: boolean;
  /** False inside a function, where the caller's redirections decide. */
  readonly isKnown: boolean;
}

export const TERMINAL: Streams = {
  input: false,
  isFile: false,
  output: false,
  errors: false,
  isError: false,
  isKnown: true,
};

/** Applies a command's redirections. `2>&1` follows stdout, and `>&2` follows stderr. */
export function redirected(streams: Streams, redirections: readonly Redirection[]): Streams {
  let { input, isFile, output, errors, isError } = streams;
  for (const { operator, fd, target } of redirections) {
    const to = target.type === 'Word' ? literalOf(target) : undefined;
    if (operator.startsWith('<')) {
      if ((fd ?? 0) === 0) {
        input = true;
        isFile = operator === '<' || operator === '<>';
      }
    } else if (operator.startsWith('&>')) {
      output = true;
      errors = true;
    } else if (operator === '>&' && to !== undefined && /^[\d-]+$/.test(to)) {
      if (fd === 2) errors = to === '1' ? output : true;
      else if ((fd ?? 1) === 1) [output, isError] = to === '2' && !errors ? [false, true] : [true, false];
    } else if (operator === '>&' && fd === null) {
      output = true;
      errors = true;
    } else if (fd === 2) errors = true;
    else if ((fd ?? 1) === 1) output = true;
  }
  return { ...streams, input, isFile, output, errors, isError };
}

/** Whether stdin comes from a pipe or a file instead of the keyboard. */
export function hasPipedInput(streamFlags: string): boolean {
  return /[if]/.test(streamFlags);
}

/**
 * Standard input as bytes.
 * @param streamFlags the command's stream letters; the last one about stdin counts
 */
export function stdinBytes(stdin: unknown, streamFlags: string): Bytes {
  const given = String(stdin);
  return streamFlags.lastIndexOf('f') > streamFlags.lastIndexOf('i') ? given : unescapeBytes(given);
}

/** Adds the prefix variable to a command. @param head the number of lines that a following `head` takes */
export function markStreams(command: SimpleCommandNode, streams: Streams, head: number | undefined): void {
  const { input, isFile, output, errors, isError } = streams;
  let streamFlags = '';
  if (input) streamFlags += isFile ? 'f' : 'i';
  if (output) streamFlags += 'o';
  if (errors) streamFlags += 'e';
  if (isError && !output) streamFlags += 's';
  if (head !== undefined) streamFlags += `h${head},`;
  if (streamFlags !== '') command.assignments.push(appendAssignment(STREAMS_VARIABLE, streamFlags));
}

/** The assignment `NAME=${NAME-}TEXT`. */
export function appendAssignment(name: string, text: string): VariableAssignment {
  const parts: WordNode['parts'] = [
    {
      type: 'ParameterExpansion',
      parameter: name,
      // Empty if unset, also under `set -u`.
      operation: { type: 'DefaultValue', word: { type: 'Word', parts: [] }, checkEmpty: false },
    },
    { type: 'Literal', value: text },
  ];
  return { type: 'Assignment', name, value: { type: 'Word', parts }, append: false, array: null };
}

/** The number of lines that `head` takes; undefined for another command, or a `head` that needs all its input. */
export function linesOfHead(command: CommandNode | undefined): number | undefined {
  if (command?.type !== 'SimpleCommand' || literalOf(command.name) !== 'head') return undefined;
  const args = command.args.map((arg) => literalOf(arg) ?? '?').join(' ');
  const found = /^(?:-(?:n ?|-lines=)?(\d+))?$/.exec(args);
  return found === null ? undefined : Number(found[1] ?? 10);
}

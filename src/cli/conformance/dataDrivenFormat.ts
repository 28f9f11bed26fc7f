/**
 * Parses and prints data-driven test files in the format of cockroachdb/datadriven v1.0.2: a command line, its input, `----`, and
 * the expected output up to an empty line.
 */

/** A malformed file or command; `line` counts from 1. */
export class FormatError extends Error {
  readonly line: number;

  constructor(line: number, text: string) {
    super(text);
    this.name = 'FormatError';
    this.line = line;
  }
}

/** `key`, `key=value` or `key=(a, b)`. */
export interface Argument {
  readonly key: string;
  /** Empty for a bare key. */
  readonly values: readonly string[];
}

/** One command with its expected output. */
export interface Directive {
  /** The command's line number. */
  readonly line: number;
  readonly command: string;
  readonly args: readonly Argument[];
  readonly input: string;
  /** With a newline at the end of each line. */
  readonly expected: string;
  /** The lines before the expected output: comments, the command and its input. A rewrite preserves them. */
  readonly preamble: readonly string[];
}

export interface DataFile {
  readonly directives: readonly Directive[];
  /** The lines after the last expected output. */
  readonly trailer: readonly string[];
}

const SEPARATOR = '----';

/** Reads a whole file. @throws FormatError */
export function parseDataFile(text: string): DataFile {
  const lines = text.split('\n');
  if (lines[lines.length - 1] === '') lines.pop();
  const directives: Directive[] = [];
  let at = 0;
  let preambleStart = 0;
  while (at < lines.length) {
    const trimmed = lineAt(lines, at).trim();
    if (trimmed === '' || trimmed.startsWith('#')) {
      at++;
      continue;
    }
    const line = at + 1;
    let commandLine = trimmed;
    at++;
    while (commandLine.endsWith('\\') && at < lines.length)
      commandLine = `${commandLine.slice(0, -1)} ${lineAt(lines, at++).trim()}`;
    const { command, args } = parseCommand(commandLine, line);

    const inputStart = at;
    while (at < lines.length && lines[at] !== SEPARATOR) at++;
    if (at === lines.length) throw new FormatError(line, `no ${SEPARATOR} follows the command ${JSON.stringify(command)}`);
    const input = lines.slice(inputStart, at).join('\n').trim();
    const preamble = lines.slice(preambleStart, at);
    at++;

    const answerStart = at;
    let answer: readonly string[];
    if (lines[at] === SEPARATOR) {
      at++;
      while (at < lines.length && !(lines[at] === SEPARATOR && lines[at + 1] === SEPARATOR)) at++;
      if (at >= lines.length) throw new FormatError(line, `the answer never ends: two lines ${SEPARATOR} are missing`);
      answer = lines.slice(answerStart + 1, at);
      at += 2;
    } else {
      while (at < lines.length && lineAt(lines, at).trim() !== '') at++;
      answer = lines.slice(answerStart, at);
    }
    if (at < lines.length && lineAt(lines, at).trim() === '') at++;
    directives.push({ line, command, args, input, expected: answer.map((one) => `${one}\n`).join(''), preamble });
    preambleStart = at;
  }
  if (directives.length === 0) throw new FormatError(1, 'there is no command in it');
  return { directives, trailer: lines.slice(preambleStart) };
}

/** Prints the file with new expected outputs, one for each directive. */
export function printDataFile(file: DataFile, answers: readonly string[]): string {
  const parts = file.directives.map((directive, i) => {
    const answer = answers[i] ?? '';
    // Output that contains an empty line needs the double separator.
    const double = answer.startsWith('\n') || answer.includes('\n\n') ? `${SEPARATOR}\n` : '';
    const end = double === '' ? '' : double + double;
    return `${directive.preamble.join('\n')}\n${SEPARATOR}\n${double}${answer}${end}`;
  });
  const trailer = file.trailer.length === 0 ? '' : `\n${file.trailer.join('\n')}\n`;
  return parts.join('\n') + trailer;
}

/** Typed access to a command's arguments; errors carry its line number. */
export class CommandArguments {
  readonly directive: Directive;

  constructor(directive: Directive) {
    this.directive = directive;
  }

  fail(text: string): never {
    throw new FormatError(this.directive.line, `${this.directive.command}: ${text}`);
  }

  /** Keys without a value, in order. */
  bareKeys(): readonly string[] {
    return this.directive.args.filter((arg) => arg.values.length === 0).map((arg) => arg.key);
  }

  values(key: string): readonly string[] | undefined {
    return this.directive.args.find((arg) => arg.key === key)?.values;
  }

  text(key: string): string | undefined {
    const values = this.values(key);
    if (values === undefined) return undefined;
    return values.length === 1 ? values[0] : this.fail(`${key} takes one value`);
  }

  number(key: string): number | undefined {
    const text = this.text(key);
    return text === undefined ? undefined : this.toNumber(text);
  }

  boolean(key: string): boolean | undefined {
    const text = this.text(key);
    if (text === undefined) return undefined;
    if (['1', 't', 'T', 'TRUE', 'true', 'True'].includes(text)) return true;
    if (['0', 'f', 'F', 'FALSE', 'false', 'False'].includes(text)) return false;
    return this.fail(`${key} is true or false, not ${JSON.stringify(text)}`);
  }

  /** The bare key at a position, as a number. */
  bareNumber(position: number): number {
    const key = this.directive.args[position]?.key;
    return key === undefined ? this.fail(`argument ${position + 1} is missing`) : this.toNumber(key);
  }

  toNumber(text: string): number {
    const value = Number(text);
    return /^\d+$/.test(text) && Number.isSafeInteger(value) ? value : this.fail(`${JSON.stringify(text)} is not a number`);
  }
}

function lineAt(lines: readonly string[], at: number): string {
  return lines[at] ?? '';
}

function parseCommand(commandLine: string, line: number): { command: string; args: Argument[] } {
  const end = commandLine.indexOf(' ');
  const command = end < 0 ? commandLine : commandLine.slice(0, end);
  const args: Argument[] = [];
  let at = command.length;
  for (;;) {
    while (commandLine[at] === ' ') at++;
    if (at >= commandLine.length) return { command, args };
    const start = at;
    while (at < commandLine.length && commandLine[at] !== ' ' && commandLine[at] !== '=') at++;
    const key = commandLine.slice(start, at);
    if (key === '') throw new FormatError(line, `an argument without a key: ${commandLine.slice(start)}`);
    if (commandLine[at] !== '=') {
      args.push({ key, values: [] });
      continue;
    }
    at++;
    if (commandLine[at] === '(') {
      const list = parseList(commandLine, at + 1, line);
      args.push({ key, values: list.values });
      at = list.end;
    } else {
      const valueStart = at;
      while (at < commandLine.length && commandLine[at] !== ' ') at++;
      args.push({ key, values: [commandLine.slice(valueStart, at)] });
    }
  }
}

function parseList(commandLine: string, start: number, line: number): { values: string[]; end: number } {
  const values: string[] = [];
  let value = '';
  for (let at = start, depth = 0; at < commandLine.length; at++) {
    const char = commandLine.charAt(at);
    if (char === ')' && depth === 0) return { values: [...values, value], end: at + 1 };
    if (char === ',' && depth === 0) {
      values.push(value);
      value = '';
      while (commandLine[at + 1] === ' ') at++;
      continue;
    }
    if (char === '(') depth++;
    else if (char === ')') depth--;
    value += char;
  }
  throw new FormatError(line, `a list is not closed: ${commandLine.slice(start - 1)}`);
}

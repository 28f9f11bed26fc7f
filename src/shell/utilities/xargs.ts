/** `xargs`, with quoting and `-L`. */
import type { ExecResult } from 'just-bash/browser';
import { exitWith, failed } from '../system/commandResult.ts';

interface XargsOptions {
  /** By default, whitespace separates items and quotes group them. */
  delimiter: string | undefined;
  /** The placeholder of `-I`. */
  placeholder: string | undefined;
  items: number;
  lines: number;
  noRunIfEmpty: boolean;
  isVerbose: boolean;
  file: string | undefined;
  end: string | undefined;
  command: readonly string[];
}

/** Options that take a value, and their long names. */
const OPTIONS_WITH_VALUE = 'nILPdEa';
const LONG_OPTIONS: Readonly<Record<string, string>> = {
  null: '0',
  'no-run-if-empty': 'r',
  verbose: 't',
  exit: 'x',
  'max-args': 'n',
  'max-lines': 'L',
  'max-procs': 'P',
  delimiter: 'd',
  replace: 'I',
  eof: 'E',
  'arg-file': 'a',
};

/** Parses the options; the rest is the command. @returns a string for an unknown option */
function parseXargsOptions(args: readonly string[]): XargsOptions | string {
  const options: XargsOptions = {
    delimiter: undefined,
    placeholder: undefined,
    items: Number.POSITIVE_INFINITY,
    lines: Number.POSITIVE_INFINITY,
    noRunIfEmpty: false,
    isVerbose: false,
    file: undefined,
    end: undefined,
    command: [],
  };
  const set = (letter: string, value: string): void => {
    if (letter === '0') options.delimiter = '\0';
    else if (letter === 'r') options.noRunIfEmpty = true;
    else if (letter === 't') options.isVerbose = true;
    else if (letter === 'n') options.items = Number(value);
    else if (letter === 'L') options.lines = Number(value || 1);
    else if (letter === 'I') options.placeholder = value || '{}';
    else if (letter === 'd')
      options.delimiter = value.replace(/^\\([nt0\\])$/, (_, code: string) => ({ n: '\n', t: '\t', 0: '\0' })[code] ?? '\\');
    else if (letter === 'a') options.file = value;
    else if (letter === 'E') options.end = value;
  };
  let at = 0;
  for (; /^-./.test(args[at] ?? ''); at++) {
    const arg = args[at] ?? '';
    if (arg === '--') {
      at++;
      break;
    }
    const [, name = '', joined] = /^--([\w-]+)(?:=([\s\S]*))?$/.exec(arg) ?? [];
    const long = LONG_OPTIONS[name];
    if (name !== '') {
      if (long === undefined) return arg;
      set(long, joined ?? (OPTIONS_WITH_VALUE.includes(long) && long !== 'I' ? (args[++at] ?? '') : ''));
      continue;
    }
    for (let placeholder = 1; placeholder < arg.length; placeholder++) {
      const letter = arg[placeholder] ?? '';
      // `-i` and `-l` have their value joined, or none.
      if (letter === 'i' || letter === 'l') set(letter === 'i' ? 'I' : 'L', arg.slice(placeholder + 1));
      else if (OPTIONS_WITH_VALUE.includes(letter))
        set(letter, placeholder + 1 < arg.length ? arg.slice(placeholder + 1) : (args[++at] ?? ''));
      else if (/[0rtx]/.test(letter)) set(letter, '');
      else return `-${letter}`;
      if (!/[0rtx]/.test(letter)) break;
    }
  }
  options.command = args.length > at ? args.slice(at) : ['echo'];
  return options;
}

/** The items of each line; undefined if a quote is not closed. */
function readLines(text: string): string[][] | undefined {
  const lines: string[][] = [[]];
  const tokenPattern = /\n|[^\S\n]+|((?:\\[\s\S]|"[^"\n]*"|'[^'\n]*'|[^\s\\"'])+)|([\s\S])/g;
  for (const [whole, item, unmatched] of text.matchAll(tokenPattern)) {
    if (unmatched !== undefined) return undefined;
    if (whole === '\n') lines.push([]);
    else if (item !== undefined)
      lines
        .at(-1)
        ?.push(
          item.replace(
            /\\([\s\S])|"([^"]*)"|'([^']*)'/g,
            (_, one?: string, two?: string, three?: string) => one ?? two ?? three ?? '',
          ),
        );
  }
  return lines.filter((line) => line.length > 0);
}

/** The arguments of each call. */
function callsOf(options: XargsOptions, text: string): string[][] | undefined {
  const { delimiter, placeholder, command, items } = options;
  if (placeholder !== undefined) {
    const given = delimiter === undefined ? text.split('\n').map(unquoteLine) : split(text, delimiter);
    return given.includes(undefined)
      ? undefined
      : given.flatMap((item = '') => (item === '' ? [] : [command.map((each) => each.replaceAll(placeholder, () => item))]));
  }
  let lines = delimiter === undefined ? readLines(text) : split(text, delimiter).map((item) => [item]);
  if (lines === undefined) return undefined;
  const end = lines.findIndex((line) => options.end !== undefined && line.includes(options.end));
  if (end >= 0) lines = [...lines.slice(0, end), (lines[end] ?? []).slice(0, lines[end]?.indexOf(options.end ?? ''))];
  const groups = Number.isFinite(options.lines)
    ? chunks(lines, options.lines).map((some) => some.flat())
    : chunks(lines.flat(), items);
  if (groups.length === 0) return options.noRunIfEmpty ? [] : [[...command]];
  return groups.map((group) => [...command, ...group]);
}

/** Unquotes a whole line as one item. */
function unquoteLine(line: string): string | undefined {
  // Spaces do not separate items here.
  const read = readLines(
    line.trimStart().replace(/\\[\s\S]|"[^"]*"|'[^']*'|\s/g, (found) => (/^\s$/.test(found) ? `\\${found}` : found)),
  );
  return read === undefined ? undefined : read.flat().join('');
}

function split(text: string, delimiter: string): string[] {
  const items = text.split(delimiter);
  if (items.at(-1) === '') items.pop();
  return items;
}

function chunks<T>(all: readonly T[], size: number): T[][] {
  const groups: T[][] = [];
  for (let at = 0; at < all.length; at += size) groups.push(all.slice(at, at + size));
  return groups;
}

/**
 * @param read reads a file, or stdin
 * @param run runs a command
 */
export async function runXargs(
  args: readonly string[],
  read: (path: string | undefined) => Promise<string | undefined>,
  run: (words: readonly string[]) => Promise<ExecResult>,
): Promise<ExecResult> {
  const options = parseXargsOptions(args);
  if (typeof options === 'string') return failed(`xargs: invalid option -- '${options.replace(/^-+/, '')}'`);
  const text = await read(options.file);
  if (text === undefined) return failed(`xargs: Cannot open input file ‘${options.file}’: No such file or directory`);
  const calls = callsOf(options, text);
  if (calls === undefined)
    return failed('xargs: unmatched quote; by default quotes are special to xargs unless you use the -0 option');
  const all = { ...exitWith(0), stdoutKind: 'text' as const };
  for (const words of calls) {
    if (options.isVerbose) all.stderr += `${words.join(' ')}\n`;
    const result = await run(words);
    all.stdout += result.stdout;
    all.stderr += result.stderr;
    if (result.exitCode === 126 || result.exitCode === 127) return { ...all, exitCode: result.exitCode };
    if (result.exitCode === 255)
      return { ...all, stderr: `${all.stderr}xargs: ${words[0]}: exited with status 255; aborting\n`, exitCode: 124 };
    if (result.exitCode !== 0) all.exitCode = 123;
  }
  return all;
}

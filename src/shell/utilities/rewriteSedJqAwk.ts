/**
 * Rewrites sed, jq and awk programs: inlines `-f FILE`, fixes escapes and formats, and uses virtual time and seeded random numbers.
 */
import { below } from '../../base/index.ts';
import type { Clock } from '../system/clock.ts';

/** Reads a file as text, or stdin for an undefined path; undefined if the file does not exist. */
type Read = (path: string | undefined) => Promise<string | undefined>;

/** Returns the arguments with the program rewritten. Other commands' arguments are unchanged. */
export async function adaptFilter(name: string, args: readonly string[], clock: Clock, read: Read): Promise<string[]> {
  switch (name) {
    case 'sed': {
      const splitArgs = args.flatMap((arg) =>
        arg.startsWith('--expression=') ? ['-e', arg.slice('--expression='.length)] : [arg],
      );
      const { programs, others } = await readProgramFiles(splitArgs, read);
      const given = programs.flatMap((program) => ['-e', program.replace(/\n$/, '')]);
      return adaptPrograms([...given, ...others], /^(?:-[nErsiuz]*e|--expression)$/, /^-[nErsuz]*e(?=.)/, escapeBackslashes);
    }
    case 'jq':
    case 'awk': {
      const { programs, others } = await readProgramFiles(args, read);
      const whole = programs.length === 0 ? others : insertProgram(others, programs.join('\n'));
      const adapt = (program: string) =>
        name === 'jq' ? defineFormats(program, () => clock.now()) : makeDeterministic(addLengthArgument(program), clock);
      return adaptPrograms(whole, undefined, undefined, adapt);
    }
    default:
      return [...args];
  }
}

/** Reads the programs named by `-f FILE`, `-nf FILE` and `--file=FILE`. A missing file is left for the utility to report. */
async function readProgramFiles(args: readonly string[], read: Read) {
  const programs: string[] = [];
  const others: string[] = [];
  for (let at = 0; at < args.length; at++) {
    const arg = args[at] ?? '';
    const [, flags, joined] = /^(?:-([nErsuz]*)f|--(?:from-)?file(?:=|$))([\s\S]+)?$/.exec(arg) ?? [];
    const isFile = /^(?:-[nErsuz]*f|--(?:from-)?file(?:=|$))/.test(arg);
    const path = isFile ? (joined ?? args[at + 1]) : undefined;
    const program = path === undefined ? undefined : await read(path === '-' ? undefined : path);
    if (program === undefined) {
      others.push(arg);
      continue;
    }
    programs.push(program);
    if (flags !== undefined && flags !== '') others.push(`-${flags}`);
    if (joined === undefined) at++;
  }
  return { programs, others };
}

/** Inserts the program before the first operand. */
function insertProgram(args: readonly string[], program: string): string[] {
  let at = 0;
  while (at < args.length && args[at]?.startsWith('-') === true && args[at] !== '-') at += 1 + (OPTION_ARITY[args[at] ?? ''] ?? 0);
  return [...args.slice(0, at), program, ...args.slice(at)];
}

/** The number of values that each option takes. */
const OPTION_ARITY: Readonly<Record<string, number>> = {
  '--arg': 2,
  '--argjson': 2,
  '--slurpfile': 2,
  '--rawfile': 2,
  '--indent': 1,
  '-L': 1,
  '-v': 1,
  '-F': 1,
  '-f': 1,
  '--file': 1,
  '--from-file': 1,
};

/**
 * @param named an option followed by a program
 * @param joined an option with one attached; otherwise the first operand is the program
 */
function adaptPrograms(
  args: readonly string[],
  named: RegExp | undefined,
  joined: RegExp | undefined,
  adapt: (text: string) => string,
) {
  const adapted = [...args];
  let hasProgram = args.some((arg) => named?.test(arg) || joined?.test(arg) || /^(?:-f|--file|--from-file)/.test(arg));
  for (let at = 0; at < args.length; at++) {
    const arg = args[at] ?? '';
    const head = joined?.exec(arg)?.[0];
    if (named?.test(arg)) {
      adapted[at + 1] = adapt(args[++at] ?? '');
    } else if (head !== undefined) adapted[at] = head + adapt(arg.slice(head.length));
    else if (arg.startsWith('-') && arg !== '-') at += OPTION_ARITY[arg] ?? 0;
    else if (!hasProgram) {
      adapted[at] = adapt(arg);
      hasProgram = true;
    }
  }
  return adapted;
}

/** `s/"/\\"/`: just-bash's sed collapses two backslashes into one before it interprets them. */
function escapeBackslashes(script: string): string {
  let output = '';
  let at = 0;
  const copy = (until: number): void => {
    output += script.slice(at, until);
    at = until;
  };
  /** The position after the next unescaped delimiter. */
  const indexAfter = (delimiter: string, from: number): number => {
    let end = from;
    while (end < script.length && script[end] !== delimiter) end += script[end] === '\\' ? 2 : 1;
    return Math.min(end + 1, script.length);
  };
  const lineEnd = (): number => (script.indexOf('\n', at) + script.length + 1) % (script.length + 1) || script.length;
  while (at < script.length) {
    const letter = script[at] ?? '';
    const delimiter = script[at + 1] ?? '';
    if (letter === '/') copy(indexAfter('/', at + 1));
    else if (letter === '\\') copy(indexAfter(delimiter, at + 2));
    else if (letter === 's' || letter === 'y') {
      copy(indexAfter(delimiter, at + 2));
      const end = indexAfter(delimiter, at);
      const replacement = script.slice(at, end);
      output +=
        letter === 'y'
          ? replacement
          : replacement.replace(/\\([\s\S])/g, (pair, next: string) => (next === '\\' ? '\\\\\\\\' : pair));
      at = end;
      // Skip the flags, which would be read as commands.
      while (/[gpiIemM\d]/.test(script[at] ?? '')) copy(at + 1);
      if (script[at] === 'w') copy(lineEnd());
    } else if (/[aic]/.test(letter)) {
      const [text = letter] = /^(?:[^\\\n]|\\[\s\S])*\n?/.exec(script.slice(at)) ?? [];
      output += text.replaceAll('\\\\', '\\');
      at += text.length;
    } else if (/[rRwWbtT:#]/.test(letter)) {
      const end = lineEnd();
      const stop = /[btT]/.test(letter) ? script.slice(at, end).search(/[;}]/) : -1;
      copy(stop < 0 ? end : at + stop);
    } else copy(at + 1);
  }
  return output;
}

/** jq's formats for arrays, defined as jq defines them. */
const FORMATS: Readonly<Record<string, readonly [name: string, definition: string]>> = {
  '@sh': [
    '__sh',
    `def __sh: (if type == "array" then . else [.] end) | map(if type == "string" then "'" + (split("'") | join("'\\\\''")) + "'" else tojson end) | join(" ");`,
  ],
  '@csv': [
    '__csv',
    `def __csv: map(if type == "string" then "\\"" + (split("\\"") | join("\\"\\"")) + "\\"" elif . == null then "" else tojson end) | join(",");`,
  ],
};

function defineFormats(filter: string, now: () => number): string {
  let definitions = '';
  let adapted = filter;
  for (const [format, [name, definition]] of Object.entries(FORMATS)) {
    if (!new RegExp(`${format}\\b`).test(filter)) continue;
    definitions += `${definition} `;
    adapted = formatInterpolations(adapted, format, name).replace(new RegExp(`${format}\\b`, 'g'), name);
  }
  for (const format of ['@uri', '@base64', '@base64d', '@json', '@html', '@text', '@tsv'])
    adapted = formatInterpolations(adapted, format, format);
  return definitions + adapted.replace(/(^|[^\w.$"@])now(?![\w":])/g, (_, before: string) => `${before}${now() / 1_000_000}`);
}

/** `@sh "echo \(.a)"`: applies the format to each interpolation. */
function formatInterpolations(filter: string, format: string, name: string): string {
  const head = new RegExp(`${format}\\s+"`, 'g');
  let output = '';
  let at = 0;
  for (let found = head.exec(filter); found !== null; found = head.exec(filter)) {
    output += `${filter.slice(at, found.index)}"`;
    at = head.lastIndex;
    while (at < filter.length && filter[at] !== '"') {
      if (filter.startsWith('\\(', at)) {
        const end = closingParenIndex(filter, at + 2);
        output += `\\((${filter.slice(at + 2, end)}) | ${name})`;
        at = end + 1;
      } else {
        const size = filter[at] === '\\' ? 2 : 1;
        output += filter.slice(at, at + size);
        at += size;
      }
    }
    head.lastIndex = at;
  }
  return output + filter.slice(at);
}

/** The position of the parenthesis that closes the open one. */
function closingParenIndex(text: string, from: number): number {
  let depth = 1;
  for (const { 0: found, index } of text.slice(from).matchAll(/"(?:[^"\\]|\\.)*"|[()]/g)) {
    if (found === '(') depth++;
    else if (found === ')' && --depth === 0) return from + index;
  }
  return text.length;
}

/** `length>2` is `length($0)>2`. */
function addLengthArgument(program: string): string {
  return program.replace(/"(?:[^"\\]|\\.)*"|(?<![\w$])length\b(?!\s*\()/g, (found) => (found === 'length' ? 'length($0)' : found));
}

/** The modulus of the Park-Miller generator behind `rand()`; the multiplier is 16807. */
const RANDOM_MODULUS = 2_147_483_647;

/** Replaces `rand()` and `srand()` with a reproducible generator, and `systime()` with virtual time. */
function makeDeterministic(program: string, clock: Clock): string {
  let usesRandom = false;
  const seconds = () => String(Math.floor(clock.now() / 1_000_000));
  const adapted = program.replace(
    /"(?:[^"\\]|\\.)*"|(?<![\w$])(s?rand|systime)\s*\((\s*\))?/g,
    (found, name: string | undefined, end: string | undefined) => {
      if (name === undefined) return found;
      if (name === 'systime') return `(${seconds()}${end ?? ''}`;
      usesRandom = true;
      return `__${name}(${name === 'srand' && end !== undefined ? seconds() : ''}${end ?? ''}`;
    },
  );
  if (!usesRandom) return adapted;
  return `${adapted}
function __rand() { if (!__at) __at = ${1 + below(clock.random(), RANDOM_MODULUS - 1)}; __at = __at * 16807 % ${RANDOM_MODULUS}; return __at / ${RANDOM_MODULUS} }
function __srand(seed, before) { before = __seed + 0; __seed = seed; __at = 1 + (seed * 48271 % ${RANDOM_MODULUS - 1} + ${RANDOM_MODULUS - 1}) % ${RANDOM_MODULUS - 1}; return before }`;
}

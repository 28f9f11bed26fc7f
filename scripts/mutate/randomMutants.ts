/** Generates random mutants that change one operator, constant or statement. Text matching suffices, as the source is formatted. */
import type { Edit, Mutant } from './mutant.ts';

/** A possible mutation: a range of a file and its replacement. */
interface Site {
  readonly file: string;
  readonly start: number;
  readonly end: number;
  readonly replacement: string;
}

/** The surrounding spaces identify operators: the formatter puts none around the `<` and `>` of generic types. */
const SWAPS: readonly (readonly [from: string, to: readonly string[]])[] = [
  [' < ', [' <= ', ' >= ']],
  [' <= ', [' < ', ' > ']],
  [' > ', [' >= ', ' <= ']],
  [' >= ', [' > ', ' < ']],
  [' === ', [' !== ']],
  [' !== ', [' === ']],
  [' + ', [' - ']],
  [' - ', [' + ']],
  [' && ', [' || ']],
  [' || ', [' && ']],
  [' += ', [' -= ']],
  [' -= ', [' += ']],
  ['++', ['--']],
  ['Math.min(', ['Math.max(']],
  ['Math.max(', ['Math.min(']],
  ['if (', ['if (!']],
];

const LITERALS: readonly (readonly [pattern: RegExp, replacements: (word: string) => readonly string[]])[] = [
  [/\btrue\b/g, () => ['false']],
  [/\bfalse\b/g, () => ['true']],
  [/(?<![\w.])\d+(?![\w.])/g, (digits) => [String(Number(digits) + 1), String(Number(digits) - 1)]],
];

/** An indented call or assignment on a line of its own, that is, a statement in a function. */
const STATEMENT = /^ {2,}(?:[\w.]+\(.*\)|[\w.]+(?:\[[\w.]+\])? [-+]?= .*|[\w.]+\+\+);$/gm;

/** Declarations, which contain no executable code. */
const DECLARATION = /^\s*(?:import|export \*|export type|type|interface|\||readonly|\w+: \w+;$)/;

/**
 * Draws `count` single-change mutants, without replacement, from all sites in all files.
 *
 * @param sources text by file
 * @param randomInt returns a random integer below its argument
 */
export function randomMutants(
  sources: ReadonlyMap<string, string>,
  count: number,
  randomInt: (below: number) => number,
): readonly Mutant[] {
  const sites = [...sources].flatMap(([file, text]) => sitesOf(file, text));
  const mutants: Mutant[] = [];
  while (mutants.length < count && sites.length > 0) {
    const [site] = sites.splice(randomInt(sites.length), 1);
    if (site === undefined) break;
    const text = sources.get(site.file) ?? '';
    mutants.push({ number: String(mutants.length + 1), description: describe(text, site), edits: [editOf(text, site)] });
  }
  return mutants;
}

function sitesOf(file: string, text: string): Site[] {
  const masked = mask(text);
  const sites: Site[] = [];
  const add = (start: number, length: number, replacements: readonly string[]) => {
    for (const replacement of replacements) sites.push({ file, start, end: start + length, replacement });
  };
  for (const [from, to] of SWAPS) {
    for (let at = masked.indexOf(from); at >= 0; at = masked.indexOf(from, at + 1)) {
      if (from !== 'if (') add(at, from.length, to);
      else {
        const close = closingParenIndex(masked, at + 3);
        add(at + 4, close - at - 4, [`!(${text.slice(at + 4, close)})`]);
      }
    }
  }
  for (const [pattern, replacements] of LITERALS) {
    for (const match of masked.matchAll(pattern)) add(match.index, match[0].length, replacements(match[0]));
  }
  for (const match of masked.matchAll(STATEMENT)) {
    const indent = match[0].length - match[0].trimStart().length;
    add(match.index + indent, match[0].length - indent, [';']);
  }
  return sites.filter(({ start }) => !DECLARATION.test(lineAt(masked, start)));
}

/** Blanks out comments and string literals, preserving offsets. */
function mask(text: string): string {
  const literal = /\/\*[\s\S]*?\*\/|\/\/[^\n]*|'(?:\\.|[^'\\\n])*'|"(?:\\.|[^"\\\n])*"|`(?:\\[\s\S]|[^`\\])*`/g;
  return text.replace(literal, (part) => part.replace(/[^\n]/g, '_'));
}

function closingParenIndex(masked: string, open: number): number {
  let depth = 0;
  for (let at = open; at < masked.length; at++) {
    if (masked[at] === '(') depth++;
    else if (masked[at] === ')' && --depth === 0) return at;
  }
  throw new Error('a parenthesis is not closed');
}

function lineAt(text: string, at: number): string {
  const start = text.lastIndexOf('\n', at) + 1;
  const end = text.indexOf('\n', at);
  return text.slice(start, end < 0 ? text.length : end);
}

function describe(text: string, { file, start, end, replacement }: Site): string {
  const line = text.slice(0, start).split('\n').length;
  const lineStart = text.lastIndexOf('\n', start - 1) + 1;
  const before = text.slice(lineStart, text.indexOf('\n', end - 1)).trim();
  const after = (text.slice(lineStart, start) + replacement + text.slice(end, text.indexOf('\n', end - 1))).trim();
  return `${file.split('/').pop()}:${line} \`${before}\` → \`${after}\``;
}

/** Replaces the whole file, so that the site need not be unique. */
function editOf(text: string, { file, start, end, replacement }: Site): Edit {
  return { file, find: text, replace: text.slice(0, start) + replacement + text.slice(end) };
}

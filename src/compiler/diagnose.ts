/**
 * Finds the mistake behind an error by trial: it makes small repairs near the error, and reports the one with which the lesson can
 * be read. A parser fails where the text stops making sense, which is often neither the line nor the cause of the mistake.
 */
import { LessonError, SyntaxMistake, UnreadableLine } from './lessonError.ts';
import { extractYaml } from './sourceText.ts';

/** The characters that all trials together may parse, which takes about a second. */
const TRIAL_BUDGET = 500_000;
/** The keys that do not start an item of a list. */
const OPTION = '(?:of|show|draw|button|id|within|answers|isRight|why|done|zh):';
const NEW_ITEM = 'a new item starts with a dash';

interface Line {
  /** 0-based. */
  readonly index: number;
  readonly text: string;
  readonly indent: number;
  /** Where its key or text starts, after any dash. */
  readonly column: number;
}

interface Diagnosis {
  /** 0-based. */
  readonly index: number;
  readonly cure: string;
}

interface Repair extends Diagnosis {
  /** They replace as many lines, from `index` on. */
  readonly lines: readonly string[];
  /** It changes what the line belongs to, so an error that then stands on the line speaks against it. */
  readonly isStructural: boolean;
}

/** Returns what `read` returns, or throws a {@link LessonError}. @param keys all keys of the format */
export function readOrDiagnose<T>(source: string, file: string, keys: readonly string[], read: (text: string) => T): T {
  try {
    return read(source);
  } catch (error) {
    if (!(error instanceof LessonError) || error instanceof SyntaxMistake) throw error;
    const found = diagnose(extractYaml(source), error, `(?:${keys.join('|')})`, read);
    throw found === undefined ? error : new LessonError(file, found.index + 1, found.cure);
  }
}

/** @param key a pattern for any key */
function diagnose(text: string, error: LessonError, key: string, read: (text: string) => unknown): Diagnosis | undefined {
  const texts = text.split('\n');
  const lines = texts.flatMap((text, index) =>
    /^\s*(#|$)/.test(text) ? [] : [{ index, text, indent: text.search(/[^ ]/), column: /^ *(- +)*/.exec(text)?.[0].length ?? 0 }],
  );
  const lineFrom = (index: number) => lines.find((line) => line.index >= index);
  const suspects = [...outlineAt(lines, error.line), lineFrom(error.line) ?? []].flat();
  const isUnreadable = error instanceof UnreadableLine;
  const tabbed = suspects.find(({ text }) => (isUnreadable ? /^ *\t/ : /^ *\t\s*(- |\w+:)/).test(text));
  if (tabbed !== undefined)
    return { index: tabbed.index, cure: 'this line is indented with a tab: use spaces, two for each level' };
  const repairs = [...suspects.flatMap((line) => rewrites(line, texts, key)), ...moves(suspects, lines, texts)];
  function errorIn(repaired: readonly string[]): LessonError | undefined {
    try {
      read(repaired.join('\n'));
      return undefined;
    } catch (next) {
      if (next instanceof LessonError) return next;
      throw next;
    }
  }
  // The lesson may have other mistakes, so a repair counts by how far it gets. An error well past it, or above it, is one of those
  // others.
  let past: Diagnosis | undefined;
  let parsed: Diagnosis | undefined;
  let furthest: Diagnosis | undefined;
  let reached = error.line;
  for (const repair of repairs.slice(0, TRIAL_BUDGET / text.length)) {
    const end = repair.index + repair.lines.length;
    // Moving a line above a wrong word can only turn that word into text.
    if (!isUnreadable && repair.isStructural && end < error.line) continue;
    const repaired = texts.toSpliced(repair.index, repair.lines.length, ...repair.lines);
    const next = errorIn(repaired);
    if (next === undefined) return repair;
    const index = next.line - 1;
    if (next instanceof UnreadableLine || next instanceof SyntaxMistake) {
      if (next.line > reached && next.line >= end) {
        furthest = repair;
        reached = next.line;
      }
    } else if (next.line > error.line && index > (lineFrom(end)?.index ?? end)) {
      // Keys are not checked in the order of their lines, so a later error may only hide the first one.
      if (past === undefined && (isUnreadable || errorIn(repaired.slice(0, index)) === undefined)) past = repair;
    } else if (!repair.isStructural && index < repair.index && next.reason !== error.reason) past ??= repair;
    else parsed ??= repair.isStructural && index >= repair.index && index < end ? { index, cure: next.reason } : repair;
  }
  return (
    past ??
    (isUnreadable
      ? (suspects.flatMap((line) => stray(line, lines)).sort((a, b) => a.index - b.index)[0] ?? parsed ?? furthest)
      : undefined)
  );
}

/** A step or an answer outside its list. */
function stray({ index, text }: Line, lines: readonly Line[]): readonly Diagnosis[] {
  const above = lines.filter((line) => line.index < index);
  if (/^ *- text:/.test(text) && /^ *- ask:/.test(above.at(-1)?.text ?? ''))
    return [{ index, cure: 'add the line “answers:” above this one, lined up with “ask:”' }];
  const section = above.findLast((line) => /^ ?\w/.test(line.text));
  return /^ *- (say|ask|do|until|expect|reveal):/.test(text) && /^(title|id|summary|look|scenario):/.test(section?.text ?? '')
    ? [{ index, cure: 'a step belongs in the list under “steps:”: move it there, or add that line if there is none' }]
    : [];
}

/**
 * The last two of the first `count` lines, then their ancestors, each with its previous and its first sibling. The nearest is
 * first.
 */
function outlineAt(lines: readonly Line[], count: number): readonly Line[] {
  const outline: Line[] = [];
  const upwards = lines.filter(({ index }) => index < count).reverse();
  for (const [i, line] of upwards.entries()) {
    const [before = 0, last = 0] = outline.slice(-2).map(({ indent }) => indent);
    if (outline.length < 2 || line.indent < last || (line.indent === last && (last !== before || opensBlock(upwards[i + 1]))))
      outline.push(line);
  }
  return outline;
}

/** The repairs of a line's punctuation, the most specific first. A habit is repaired in the lines below too. */
function rewrites({ index, text }: Line, texts: readonly string[], key: string): readonly Repair[] {
  const rules: readonly (readonly [pattern: RegExp, replacement: string, cure: string])[] = [
    [/^( *)-(?=[^\s-])/, '$1- ', 'the dash needs a space after it'],
    [/^( *)(?:[-–—－*•·+] *|\d+[.)] +)+(?=\w)/, '$1- ', 'an item of a list starts with one plain dash and a space'],
    [/^( *)\/\//, '$1#', 'a comment starts with #'],
    [/((?:^ *(?:- +)?|[{,] *)\w+:)(?=\S)/g, '$1 ', 'a colon needs a space after it'],
    [/^( *(?:- +)?\w+) *： */, '$1: ', '“：” is not an ASCII colon'],
    [new RegExp(`^( *(?:- +)?${key})(?: *[=;] *| +(?![ :])|$)`), '$1: ', 'the key needs a colon'],
    [/^( *- +do: +[a-z]+):/, '$1', 'an action has no colon'],
    [/^ *- (?=(?:summary|challenge|scenario|try|title):)/, '', 'this key is not a step, and starts at the left margin'],
    [new RegExp(`^( *)- (?=${OPTION})`), '$1  ', 'this key continues the item above, without a dash'],
    [new RegExp(`^( *)  (?=[a-z])(?!${OPTION})`), '$1- ', NEW_ITEM],
    [new RegExp(`^( *)(?=[a-z])(?!${OPTION})`), '$1- ', NEW_ITEM],
  ];
  const repairs = rules.flatMap(([pattern, replacement, why]) => {
    const line = text.replace(pattern, replacement);
    if (line === text) return [];
    const cure = `${why}: write “${line.trim().replace(/^(.{40}).+/u, '$1…')}”`;
    const repair = { index, lines: [line], cure, isStructural: why === NEW_ITEM };
    if (repair.isStructural) return [repair];
    return [repair, { ...repair, lines: texts.slice(index).map((each) => each.replace(pattern, replacement)) }];
  });
  const [, head, value = ''] = /^( *(?:- +)?[a-z]\w*: +| *- +(?![a-z]\w*:))(\S.*)/.exec(text) ?? [];
  const cure = whyQuotes(value.trimEnd(), key);
  return cure === undefined ? repairs : [...repairs, { index, lines: [head + JSON.stringify(value)], cure, isStructural: false }];
}

/** Why YAML would not read a value as the text that it seems to be. */
function whyQuotes(value: string, key: string): string | undefined {
  const [first = ''] = value;
  const hint = 'put the whole text in quotes';
  if (/^(\[ *)?\{ *\w+:|^\[.*\]$|^[>|][+-]?$|^("([^"\\]|\\["n\\])*"|'([^']|'')*')( +#.*)?$/.test(value)) return undefined;
  if (first === '"') return 'the quotes must enclose the whole text; inside them, write \\" for " and \\\\ for \\';
  if (first === "'") return `the text ends at its second ': put the whole text in double quotes`;
  if (value.startsWith('- ')) return `a list starts on the line below its key; if this is a text, ${hint}`;
  if (/[>|*&@`%[\]{},?]/.test(first)) return `if a text starts with ${first}, ${hint}`;
  if (!/:( |$)/.test(value)) return undefined;
  if (/[“”„‘’「『＂]/.test(first)) return `${first} is not a quote in YAML: a text with a colon needs straight quotes, "…"`;
  const [, second] = new RegExp(`(?:^|[ ,])(${key}:)`).exec(value) ?? [];
  return `if a text has a colon, ${hint}${second === undefined ? '' : `; if “${second}” is a key, give it a line of its own`}`;
}

/** Moves a line, alone or with those below it, to each column that is open there. The smallest change comes first. */
function moves(suspects: readonly Line[], lines: readonly Line[], texts: readonly string[]): readonly Repair[] {
  const repairs = suspects.flatMap((line) => {
    const below = lines.filter(({ index }) => index > line.index);
    const lastOf = (indent: number) =>
      (below[[...below, { indent }].findIndex((other) => other.indent <= indent) - 1] ?? line).index;
    const ends = new Set([line.index, lastOf(line.indent), lastOf(line.indent - 1)]);
    const outline = outlineAt(lines, line.index);
    // Most lessons are indented in steps of two.
    const usual = opensBlock(outline[0]) ? outline[0].column + 2 : undefined;
    const oddness = (indent: number) => (indent % 2) * 1.5 - (indent === usual ? 3 : 0);
    return [...columnsFor(line, outline)].flatMap((column) =>
      [...ends].map((end) => {
        const shift = column - line.indent;
        const block = texts.slice(line.index, end + 1);
        const what = end === line.index ? 'this line' : `lines ${line.index + 1}–${end + 1} by`;
        const spaces = `${Math.abs(shift)} space${Math.abs(shift) === 1 ? '' : 's'}`;
        return {
          index: line.index,
          lines: block.map((text) => (shift > 0 ? ' '.repeat(shift) + text : text.replace(new RegExp(`^ {0,${-shift}}`), ''))),
          cure: `wrong indentation: move ${what} ${spaces} to the ${shift > 0 ? 'right' : 'left'}${/^ *(- |[\w<]+:)/.test(line.text) ? '' : ', or start it with # if it is a comment'}`,
          isStructural: true,
          cost: Math.min(block.length, 3) + oddness(column) - oddness(line.indent) + Math.abs(shift) / 10,
        };
      }),
    );
  });
  return repairs.sort((a, b) => a.cost - b.cost);
}

/** A dash lines up with a dash, and a key with a key. Any other line continues a text. */
function columnsFor({ text, indent, column }: Line, outline: readonly Line[]): ReadonlySet<number> {
  if (/^ *[-.]+$/.test(text)) return new Set();
  const [previous] = outline;
  const isItem = column > indent;
  const isKey = /^ *[\w<]+:/.test(text);
  let columns: number[];
  if (isItem) columns = outline.filter((line) => line.column > line.indent).map((line) => line.indent);
  else if (isKey) columns = [0, ...outline.flatMap((line) => (/^[ -]*[\w<]+:/.test(line.text) ? line.column : []))];
  else columns = [previous?.indent ?? 0, (previous?.column ?? 0) + 2];
  if (opensBlock(previous)) columns.push(...[2, 0, 4].map((step) => previous.column + step));
  return new Set(columns.filter((each) => each !== indent));
}

/** Whether it is a key whose value is on the lines below. */
function opensBlock(line: Line | undefined): line is Line {
  return line !== undefined && /:\s*(#.*)?$/.test(line.text);
}

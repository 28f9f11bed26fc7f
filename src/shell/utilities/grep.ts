/**
 * Wraps just-bash's grep, which keeps only the last `-e`, and whose `-o` fails on patterns that can match the empty string and
 * prefers the first alternative to the longest. just-bash still selects the lines, unless a Perl pattern has a lookaround, which
 * its engine lacks. The matches within the lines are extracted here.
 */
import type { ExecResult } from 'just-bash/browser';
import { escapeRegExp } from '../../base/index.ts';
import { exitWith, failed } from '../system/commandResult.ts';
import { parseOptions, unsupported } from './options.ts';
import type { ReadText, RunOriginal } from './wrapped.ts';

const OPTIONS =
  'E,extended-regexp F,fixed-strings P,perl-regexp G,basic-regexp i,ignore-case v,invert-match w,word-regexp x,line-regexp c,count ' +
  'l,files-with-matches L,files-without-match n,line-number h,no-filename o,only-matching q,quiet,silent r,R,recursive line-buffered ' +
  'm,max-count= A,after-context= B,before-context= C,context= e,regexp= f,file= include= exclude= exclude-dir=';
const MATCHES_NOTHING = '.^';

/**
 * @param name grep, egrep or fgrep
 * @param run just-bash's utility of that name
 * @param read a file's text
 */
export async function runGrep(name: string, args: readonly string[], run: RunOriginal, read: ReadText): Promise<ExecResult> {
  if (args[0] === '--help') return await run([...args]);
  const parsed = parseOptions(name, OPTIONS, args);
  if (!parsed.ok) return parsed.error;
  const { options } = parsed.value;
  const has = (letters: string) => options.some(([option]) => option.length === 1 && letters.includes(option));
  const valuesOf = (wanted: string) => options.flatMap(([option, value]) => (option === wanted ? [value] : []));
  const files = [...parsed.value.operands];
  const patterns = has('ef') ? valuesOf('e') : files.splice(0, 1);
  for (const path of valuesOf('f')) {
    const text = await read(path === '-' ? undefined : path);
    if (text === undefined) return failed(`${name}: ${path}: No such file or directory`, 2);
    if (text !== '') patterns.push(text.replace(/\n$/, ''));
  }
  const syntax = syntaxOf(name, has);
  const invalid = options.find(([option, value]) => /^[mABC]$/.test(option) && !/^\d+$/.test(value));
  if (invalid !== undefined) return failed(`${name}: ${invalid[1]}: invalid argument of -${invalid[0]}`, 2);
  if (valuesOf('m').at(-1) === '0') return exitWith(1);
  if (files.length === 0 && has('rlL')) files.push(has('r') ? '.' : '-');
  const search = searchOf(syntax, patterns, has);
  const flags = passedFlags(options, search.hasLookaround);
  const readAll = () => run([has('r') ? '-hr' : '-h', '-e', '', '--', ...files]);
  const selecting = search.hasLookaround ? await selectLines(search, readAll) : patternArguments(syntax, patterns);
  if (selecting === undefined) return failed(`${name}: invalid regular expression: ${patterns.join('\n')}`, 2);
  const withoutPatterns = has('f') ? ['-f', '/dev/null'] : [];
  const rest = [...(patterns.length > 0 ? selecting : withoutPatterns), '--', ...files];
  if (!has('o') || has('clLq')) return await run([...flags, ...rest]);
  if (has('ABC')) return unsupported(name, '-o with context lines');
  const result = await run([...flags, '-n', ...rest]);
  return { ...result, stdout: has('v') ? '' : onlyMatches(result.stdout, search, files.length, has) };
}

/** Whether any of these one-letter options was given. */
type HasOption = (letters: string) => boolean;

/** All patterns as one regular expression of JavaScript. */
interface Search {
  readonly source: string;
  readonly flags: string;
  readonly hasLookaround: boolean;
  /** POSIX takes the longest alternative where JavaScript takes the first. */
  readonly isLongest: boolean;
}

function searchOf(syntax: Syntax, patterns: readonly string[], has: HasOption): Search {
  const isPerl = syntax === 'perl';
  const either = translateAll(syntax, patterns).join('|');
  const source = has('x') ? `^(?:${either})$` : has('w') ? `(?<!\\w)(?:${either})(?!\\w)` : either;
  const ignoresCase = has('i') || (isPerl && patterns[0]?.startsWith('(?i)') === true);
  return {
    source,
    flags: ignoresCase ? 'is' : 's',
    hasLookaround: isPerl && /\(\?<?[=!]/.test(either),
    isLongest: !isPerl && source.includes('|'),
  };
}

/** The options that are left to just-bash. */
function passedFlags(options: readonly (readonly [string, string])[], hasLookaround: boolean): readonly string[] {
  const handledHere = hasLookaround ? /^(?:[efoGPiwx]|line-buffered)$/ : /^(?:[efoG]|line-buffered)$/;
  return options.flatMap(([option, value]) => {
    if (handledHere.test(option)) return [];
    if (option.length > 1) return [`--${option}=${value}`];
    return /[mABC]/.test(option) ? [`-${option}`, value] : [`-${option}`];
  });
}

/** The output of `-o`. @param numbered the selected lines, as `-n` prints them */
function onlyMatches(numbered: string, search: Search, fileCount: number, has: HasOption): string {
  const prefix = (fileCount > 1 || has('r')) && !has('h') ? /^(.*?:)(\d+:)(.*)$/s : /^()(\d+:)(.*)$/s;
  const selected = numbered.split('\n').slice(0, -1);
  const lines = selected.flatMap((each) => {
    const [, file = '', number = '', line = ''] = prefix.exec(each) ?? [];
    return matchesIn(line, search).map((match) => `${file}${has('n') ? number : ''}${match}\n`);
  });
  return lines.join('');
}

/** just-bash misreads `\?` and `\<`, so it gets POSIX patterns in translation, without the lookarounds that its engine lacks. */
function patternArguments(syntax: Syntax, patterns: readonly string[]): readonly string[] {
  if (syntax === 'fixed' || syntax === 'perl') return ['-e', patterns.join('\n')];
  const translated = translateAll(syntax, patterns).join('\n');
  return ['-E', '-e', translated.replace(/\(\?<?=\\w\)/g, '')];
}

/** The arguments that select the matching lines by their whole text. Undefined if the pattern is invalid. */
async function selectLines({ source, flags }: Search, readAll: () => Promise<ExecResult>): Promise<readonly string[] | undefined> {
  const lines = new Set((await readAll()).stdout.split('\n'));
  try {
    const pattern = compile(source, flags);
    const matching = [...lines].filter((line) => pattern.test(line));
    return matching.length === 0 ? ['-E', '-e', MATCHES_NOTHING] : ['-Fx', '-e', matching.join('\n')];
  } catch {
    return undefined;
  }
}

type Syntax = 'fixed' | 'basic' | 'extended' | 'perl';

function syntaxOf(name: string, hasOption: HasOption): Syntax {
  if (name === 'fgrep' || hasOption('F')) return 'fixed';
  if (hasOption('P')) return 'perl';
  return name === 'egrep' || hasOption('E') ? 'extended' : 'basic';
}

/** The non-empty matches. */
function matchesIn(line: string, { source, flags, isLongest }: Search): string[] {
  const matches: string[] = [];
  const search = compile(source, `${flags}g`);
  for (let found = search.exec(line); found !== null; found = search.exec(line)) {
    let end = search.lastIndex;
    while (isLongest && end < line.length) {
      const longer = compile(`(?:${source})(?![^]{${[...line.slice(end)].length}})`, `${flags}y`);
      longer.lastIndex = found.index;
      if (!longer.test(line)) break;
      end = longer.lastIndex;
    }
    // `\K` is translated into the group `skipped`.
    const match = line.slice(found.index + (found.groups?.skipped?.length ?? 0), end);
    if (match !== '') matches.push(match);
    search.lastIndex = Math.max(end, found.index + String.fromCodePoint(line.codePointAt(found.index) ?? 0).length);
  }
  return matches;
}

/** Unicode mode keeps surrogate pairs together, but rejects some escapes that grep accepts. */
function compile(source: string, flags: string): RegExp {
  try {
    return new RegExp(source, `${flags}u`);
  } catch {
    return new RegExp(source, flags);
  }
}

const CLASSES: Readonly<Record<string, string>> = {
  alnum: 'a-zA-Z0-9',
  alpha: 'a-zA-Z',
  blank: ' \\t',
  cntrl: '\\0-\\x1f\\x7f',
  digit: '0-9',
  graph: '!-~',
  lower: 'a-z',
  print: ' -~',
  punct: '!-/:-@\\[-`{-~',
  space: '\\s',
  upper: 'A-Z',
  xdigit: '0-9a-fA-F',
};

/** Each line of a pattern is a pattern of its own. */
function translateAll(syntax: Syntax, patterns: readonly string[]): readonly string[] {
  return patterns.flatMap((each) => each.split('\n')).map((pattern) => translate(pattern, syntax));
}

/** A grep pattern in JavaScript's syntax. */
function translate(pattern: string, syntax: Syntax): string {
  const expandClasses = (text: string) => text.replace(/\[:(\w+):\]/g, (whole, name: string) => CLASSES[name] ?? whole);
  if (syntax === 'fixed') return escapeRegExp(pattern);
  if (syntax === 'perl')
    return expandClasses(pattern.replace(/^\(\?i\)/, ''))
      .replaceAll('(?P<', '(?<')
      .replace(/^(.*)\\K/, '(?<skipped>$1)');
  return pattern.replace(/\[(\^?)(\]?(?:\[:\w+:\]|[^\]])*)\]|\\?\{,|\\?./gs, (token, negation?: string, set?: string, at = 0) => {
    if (set !== undefined) return `[${negation}${expandClasses(set.replace(/\\|^\]/g, '\\$&'))}]`;
    if (token === '\\<' || token === '\\>') return token === '\\<' ? '\\b(?=\\w)' : '\\b(?<=\\w)';
    const plain = token.replace('{,', '{0,');
    if (syntax === 'extended') return plain;
    // Basic syntax swaps the escaped and the plain form of these, and takes `*`, `^` and `$` literally where they cannot be
    // operators.
    if (/^\\?[+?(){}|]/.test(token)) return token.startsWith('\\') ? plain.slice(1) : `\\${token}`;
    const before = pattern.slice(0, at);
    const after = pattern.slice(at + 1);
    const isLiteral =
      (token === '*' && /(?:^\^?|\\[(|])$/.test(before)) ||
      (token === '^' && !/(?:^|\\[(|])$/.test(before)) ||
      (token === '$' && !/^(?:$|\\[)|])/.test(after));
    return isLiteral ? `\\${token}` : token;
  });
}

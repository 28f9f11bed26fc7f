/** Preprocesses source text where just-bash's parser differs from bash's. */
import { escapeFaultOperators } from '../../console/index.ts';
import { readHighEscapes } from '../system/binaryText.ts';

/** Here-documents, comments, escapes and quotes. They are masked, so that the patterns below match only outside them. */
const QUOTES =
  /(?<!<)<<(?!<)-?[ \t]*['"\\]?(?<end>\w+)['"]?[^\n]*\n(?:[\s\S]*?\n)?\t*\k<end>(?=\n|$)|(?<comment>(?<![^\s;&|()])#.*)|\\[\s\S]|(?<!\$)'[^']*'|"(?:[^"\\]|\\[\s\S])*"|\$'(?<bytes>(?:[^'\\]|\\[\s\S])*)'/g;
/** Private-use characters that mask quotes and comments. */
const QUOTE = '\uee00';
const COMMENT = '\uee01';
/** A word that starts like an assignment. */
const ASSIGNS = /^[A-Za-z_]\w*\+?=/;
/** `for kv in a=1 b=2`: words, not assignments. */
const LOOP_WORDS = /(\bfor\s+\w+\s+in\s)([^;\n]*)/g;
/** `(( x <<= 1 ))`, in which just-bash takes `<<` for a here-document. */
const ARITHMETIC_COMMAND = /(?<![$(]|\bfor\s*)\(\(((?:[^()\n]|\((?:[^()\n]|\([^()\n]*\))*\))*)\)\)/g;
/** Builtins that can declare an array with its values. */
const DECLARES = /(?<![\w$-])(declare|typeset|local|readonly|export)(?=[ \t])/g;

export function preprocessSource(script: string): string {
  const quotes: string[] = [];
  const plain = escapeFaultOperators(script).replace(QUOTES, (whole, ...found) => {
    const { comment, bytes } = found.at(-1) as { readonly comment?: string; readonly bytes?: string }; // the groups come last
    quotes.push(bytes === undefined ? whole : `$'${readHighEscapes(bytes, 'quoted')}'`);
    return comment === undefined ? QUOTE : COMMENT;
  });
  return escapeItems(splitDeclarations(plain))
    .replace(ARITHMETIC_COMMAND, (whole, expression: string) => (expression.includes('<<') ? `let "${expression}"` : whole))
    .replace(LOOP_WORDS, (_, before: string, words: string) => before + words.replace(/(?<!\S)(?=[A-Za-z_]\w*\+?=)/g, '\\'))
    .replace(/[\uee00\uee01]/g, () => quotes.shift() ?? '');
}

/** `r=(a=1 "b c")`: the items of an array are words as well. */
function escapeItems(plain: string): string {
  if (!plain.includes('=(')) return plain;
  const open: boolean[] = [];
  let escaped = '';
  for (let at = 0; at < plain.length; at++) {
    const char = plain[at] ?? '';
    if (char === '(') open.push(/[\w\]]\+?=$/.test(plain.slice(Math.max(0, at - 3), at)));
    else if (char === ')') open.pop();
    else if (open.at(-1) === true && /[\s(]/.test(plain[at - 1] ?? '') && ASSIGNS.test(plain.slice(at, at + 200))) escaped += '\\';
    escaped += char;
  }
  return escaped;
}

/**
 * Rewrites `declare -A m=([db]="my app")` to `{ declare -A m; m=([db]="my app"); }`, because just-bash splits values after
 * `declare`.
 */
function splitDeclarations(plain: string): string {
  if (!plain.includes('=(')) return plain;
  let done = '';
  let at = 0;
  for (const { 0: name, index } of plain.matchAll(DECLARES)) {
    if (index < at) continue;
    const { words, end } = wordsFrom(plain, index + name.length);
    const arrays = words.filter((each) => /^\w+\+?=\(/.test(each));
    if (arrays.length === 0) continue;
    const names = words.map((each) => (arrays.includes(each) ? each.slice(0, each.search(/\+?=/)) : each));
    const declared = [name, ...names].join(' ');
    // A read-only array gets its values before it becomes read-only.
    const isReadonly = name === 'readonly' || words.some((each) => /^-\w*r/.test(each));
    const kind = words.some((each) => /^-\w*A/.test(each)) ? '-A' : '-a';
    const first = [name === 'local' ? name : 'declare', kind, ...names.filter((each) => /^\w+$/.test(each))].join(' ');
    const parts = isReadonly ? [first, ...arrays, declared] : [declared, ...arrays];
    done += `${plain.slice(at, index)}{ ${parts.join('; ')}; }`;
    at = end;
  }
  return done + plain.slice(at);
}

/** The remaining words of a command; a parenthesized list belongs to one word. */
function wordsFrom(plain: string, from: number): { readonly words: readonly string[]; readonly end: number } {
  const words: string[] = [];
  let end = from;
  for (let at = from; at < plain.length;) {
    const blanks = /^[ \t]*/.exec(plain.slice(at))?.[0].length ?? 0;
    const start = at + blanks;
    let depth = 0;
    at = start;
    while (at < plain.length && (depth > 0 || !/[\s;&|)\uee01]/.test(plain[at] ?? ''))) {
      if (plain[at] === '(') depth++;
      else if (plain[at] === ')') depth--;
      at++;
    }
    // The parenthesis is not closed.
    if (depth > 0) return { words: [], end };
    if (at === start) break;
    words.push(plain.slice(start, at));
    end = at;
  }
  return { words, end };
}

/** Typed text together with a normalized copy, so that patterns match the copy and names and commands keep their spelling. */
import { asciiOf } from '../base/index.ts';

/** Both have the same length. `syntax` is in ASCII, with escaped characters and the insides of parentheses masked by `_`. */
export interface Source {
  readonly text: string;
  readonly syntax: string;
}

export function sourceOf(text: string): Source {
  const syntax = normalize(text)
    .replace(/\\[\s\S]/g, '__')
    .replace(/\((?:[^()\n\r]|\([^()\n\r]*\))*\)/g, (command) => `(${'_'.repeat(command.length - 2)})`);
  return { text, syntax };
}

/** Replaces each look-alike by its ASCII character. */
export function normalize(text: string): string {
  return text.replace(/[^ -~]/g, (character) => {
    const replacement = /[│┃║]/.test(character) ? '|' : asciiOf(character);
    // A superscript or circled digit must not become part of a term.
    return replacement.length > 1 || (/\d/.test(replacement) && !/[０-９]/.test(character)) ? character : replacement;
  });
}

export function escapeText(text: string, special: string): string {
  return [...text].map((character) => (`${special}\n\r`.includes(normalize(character)) ? `\\${character}` : character)).join('');
}

export function unescapeText(text: string): string {
  return text.replace(/[\\＼﹨]([\s\S])/g, '$1');
}

export function slice({ text, syntax }: Source, start: number, end?: number): Source {
  return { text: text.slice(start, end), syntax: syntax.slice(start, end) };
}

export function trim(source: Source): Source {
  const { syntax } = source;
  return slice(source, syntax.length - syntax.trimStart().length, syntax.trimEnd().length);
}

/** Overwrites each match in the syntax with a character. */
export function overwrite({ text, syntax }: Source, pattern: RegExp, character = ' '): Source {
  return { text, syntax: syntax.replace(pattern, (match) => character.repeat(match.length)) };
}

export function split(source: Source, separator: RegExp): Source[] {
  const parts: Source[] = [];
  let start = 0;
  for (const match of source.syntax.matchAll(separator)) {
    parts.push(slice(source, start, match.index));
    start = match.index + match[0].length;
  }
  return [...parts, slice(source, start)];
}

/** The syntax of a lesson's text: `code`, `a proposed command`{prompt}, *emphasis*, and `\*` for an asterisk. */

const CODE = /`[^`]+`(?:\{prompt\})?/u;
/** An asterisk that touches one of these on its outer side is an operator or a wildcard. Chinese has no spaces between words. */
const WORD_CHARACTER = /[\p{Ll}\p{Lu}\p{N}*]/u.source;
// Also not the first one in `(a)*(b)*(c)`, `*.yaml,*.json`, `/jobs/*/state` or `节点数*2*副本数`.
const OPENING = String.raw`(?<!${WORD_CHARACTER}|[\\)\]])\*(?![\s.,]|(?<=/\*)/)(?!(?<=\p{L}\*)[^\p{L}*]+\*)`;
const CONTENT = /(?:\\\*|`[^`*]+`|[^`*])+?/u.source;
/** Also not a wildcard after a slash, or the operator in `2*(f+1)`. */
const CLOSING = String.raw`(?<![\s\\/])\*(?!${WORD_CHARACTER}|(?<=\d\*)\()`;
const SPAN = new RegExp(`(${CODE.source}|${OPENING}${CONTENT}${CLOSING})`, 'u');
const CODE_SPAN = new RegExp(`(${CODE.source})`, 'u');

/** @returns the prose at even indexes, and the spans of code and emphasis, with their markers, at odd ones */
export function splitMarkup(text: string): readonly string[] {
  return text.split(SPAN);
}

/** The same for the content of an emphasis, in which only code is markup. */
export function splitCode(text: string): readonly string[] {
  return text.split(CODE_SPAN);
}

/** @param text prose, or the content of an emphasis */
export function unescapeAsterisks(text: string): string {
  return text.replaceAll('\\*', '*');
}

/** Escapes the asterisks of a plain text, if a lesson would not show all of them as they are. */
export function escapeAsterisks(text: string): string {
  const pieces = splitMarkup(text);
  const isCode = (piece: string, i: number) => i % 2 === 1 && piece.startsWith('`');
  const wouldChange = pieces.some((piece, i) => !isCode(piece, i) && (i % 2 === 1 || piece.includes('\\*')));
  return wouldChange ? pieces.map((piece, i) => (isCode(piece, i) ? piece : piece.replaceAll('*', '\\*'))).join('') : text;
}

/** A quick check, without loading the shell, for whether a command may continue on the next line. */
/** Opening keywords, each with its closing keyword. */
const PAIRS = [
  [/^(?:for|while|until|select)$/, /^done$/],
  [/^if$/, /^fi$/],
  [/^case$/, /^esac$/],
  [/^\{$/, /^\}$/],
] as const;

/** Escapes, closed quotes and comments, matched left to right. Their contents cannot open anything. */
const CLOSED = /\\[\s\S]|'[^']*'|"(?:[^"\\]|\\[\s\S])*"|`(?:[^`\\]|\\[\s\S])*`|(?<=^|\s)#.*/gm;

/** Returns true for every incomplete text, and for some complete ones that only the shell can decide. */
export function mayBeIncomplete(text: string): boolean {
  const plain = text.replace(CLOSED, (found) => (found === '\\\n' || found.startsWith('#') ? ' ' : '_'));
  return /["'`\\]|<<|(?:\||&&|\(\))\s*$/.test(plain) || count(plain, /\(/g) > count(plain, /\)/g) || hasUnclosedBlock(plain);
}

/** Returns the quote that is still open at the end of a text, e.g. after an apostrophe in `it's`. */
export function unclosedQuoteIn(text: string): string | undefined {
  return /["'`]/.exec(text.replace(CLOSED, '_'))?.[0];
}

/** Whether an opening keyword occurs more often than its closing keyword. */
function hasUnclosedBlock(text: string): boolean {
  const words = text.split(/[\s;&|()]+/);
  const occurrences = (pattern: RegExp) => words.filter((word) => pattern.test(word)).length;
  return PAIRS.some(([begin, end]) => occurrences(begin) > occurrences(end));
}

function count(text: string, sign: RegExp): number {
  return text.match(sign)?.length ?? 0;
}

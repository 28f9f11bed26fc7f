/** Recognizes a key that was written as a glob, a regular expression or an SQL pattern. etcd has none of them. */

export interface KeyPattern {
  /** The first characters that were meant as syntax. */
  readonly syntax: string;
  /** The text that every match begins with. */
  readonly start: string;
  /** Whether the pattern means exactly the key `start`, exactly that prefix, or only some of the keys with that prefix. */
  readonly means: 'key' | 'prefix' | 'part';
}

const SYNTAX = /\.[*+]|[*?]|\[[^\]]+\]|\{[^}]*,[^}]*\}|\\[dw]|^%|[%$]$/;
const ANY_REST = /^(?:\.[*+]\$?|\*+|%|)$/;

export function patternIn(key: string): KeyPattern | undefined {
  const body = key.replace(/^\^/, '');
  const found = SYNTAX.exec(body);
  if (found === null && body === key) return undefined;
  const start = body.slice(0, found?.index);
  const rest = body.slice(start.length);
  const syntax = found === null || rest === '$' ? key.replace(start, '').charAt(0) : found[0];
  if (rest === '$') return { syntax, start, means: 'key' };
  return { syntax, start, means: ANY_REST.test(rest) ? 'prefix' : 'part' };
}

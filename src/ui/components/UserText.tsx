/**
 * Finds the keys, values and command lines that a sentence quotes, so that neither the glossary nor a browser's translator takes
 * them for words. In the rest of the sentence, a number stays on one line with its unit, and Chinese wraps between words.
 */
import type { ReactNode } from 'react';
import { escapeRegExp } from '../../base/index.ts';
import { isolateBidiControls } from './isolateBidiControls.tsx';
import styles from './UserText.module.css';
import { Words } from './Words.tsx';

/** The fields of `view` that hold keys, values, the names of locks and elections, and command lines. */
const USER_FIELDS = ['compares', 'key', 'value', 'names', 'name', 'write', 'command', 'typed', 'text'];

/** A time or a size, in either language. */
const QUANTITY = /(\d+(?:\.\d+)? (?:(?:m?s|[kKMG]i?B)\b|毫?秒|分钟))/;

export function userTextsOf(facts: unknown, field = ''): readonly string[] {
  if (typeof facts === 'string') return USER_FIELDS.includes(field) ? [facts] : [];
  if (typeof facts !== 'object' || facts === null) return [];
  return Object.entries(facts).flatMap(([name, fact]) => userTextsOf(fact, Array.isArray(facts) ? field : name));
}

export function UserText({
  text,
  quoted = [],
}: {
  readonly text: string;
  readonly quoted?: readonly string[] | undefined;
}): ReactNode {
  const found = quoted.filter((each) => each !== '' && text.includes(each)).sort((a, b) => b.length - a.length);
  if (found.length === 0) return withUnbrokenQuantities(text);
  const parts = text.split(new RegExp(`(?<!\\w)(${found.map(escapeRegExp).join('|')})(?!\\w)`));
  return parts.map((part, i) =>
    i % 2 === 1 ? (
      // biome-ignore lint/suspicious/noArrayIndexKey: a sentence can quote the same text twice, and the spans hold no state
      <span key={i} translate="no">
        {isolateBidiControls(part)}
      </span>
    ) : (
      withUnbrokenQuantities(part)
    ),
  );
}

function withUnbrokenQuantities(text: string): ReactNode {
  return text.split(QUANTITY).map((part, i) =>
    i % 2 === 1 ? (
      // biome-ignore lint/suspicious/noArrayIndexKey: a sentence can have the same quantity twice, and the spans hold no state
      <span key={i} className={styles.quantity}>
        {part}
      </span>
    ) : (
      // biome-ignore lint/suspicious/noArrayIndexKey: two parts can have the same text, and they hold no state
      <Words key={i}>{part}</Words>
    ),
  );
}

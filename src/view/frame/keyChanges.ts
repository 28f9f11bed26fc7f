/** The keys that an entry changed, shortened for a sentence. */
import { endRightToLeft, printableKey, replaceControlChars, truncate } from '../../base/index.ts';
import type { ChangeNote } from '../../sim/index.ts';
import type { KeyChanges } from './commandResult.ts';
import type { Frame } from './frame.ts';
import type { EntryText } from './logTypes.ts';

/** A longer key is cut to its last characters. */
const MAX_KEY_LENGTH = 44;
/** Characters. */
export const MAX_VALUE_LENGTH = 32;

export function keyChanges({ changesAt }: Pick<Frame, 'changesAt'>, index: number): KeyChanges {
  return summarizeKeys(changesAt.get(index) ?? []);
}

export function summarizeKeys(changes: readonly ChangeNote[]): KeyChanges {
  const keysOf = (isDeleted: boolean) => {
    const all = changes.filter(({ value }) => (value === undefined) === isDeleted);
    const names = all.slice(0, all.length > 2 ? 1 : 2).map(({ key }) => shortKey(key));
    return { names, more: all.length - names.length };
  };
  return { put: keysOf(false), deleted: keysOf(true) };
}

/** Returns the label of a put, delete or txn, and undefined for any other entry. */
export function writeLabel({ kind, key, value }: EntryText): string | undefined {
  if (kind === 'put') return `${endRightToLeft(shortKey(key))} = ${shortValue(value)}`;
  return kind === 'delete' ? `“del ${shortKey(key)}”` : kind === 'txn' ? '“txn”' : undefined;
}

export function shortValue(value: string): string {
  return truncate(replaceControlChars(value), MAX_VALUE_LENGTH) || '""';
}

export function shortKey(key: string): string {
  const characters = [...printableKey(key)];
  return characters.length > MAX_KEY_LENGTH ? `…${characters.slice(1 - MAX_KEY_LENGTH).join('')}` : characters.join('');
}

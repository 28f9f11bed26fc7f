/** The line of text in a log cell, and the truncation of keys and values. */
import { endRightToLeft, printableKey, replaceControlChars } from '../../../base/index.ts';
import type { Messages } from '../../../i18n/index.ts';
import { isLeaseRevoke, isPlaceholder, isRequestOrInternalWrite, type LogCell } from '../../../view/index.ts';
import { columnCount } from '../../core/format/textWidth.ts';

/** Characters in a cell outside the grid. */
export const BADGE_CHARS = 6;
const DELETE = 'del ';

type Command = Pick<LogCell, 'kind' | 'key' | 'value' | 'call' | 'lock'>;

/** An entry's text in at most `maxWidth` characters. A put without a value shows its key alone. A lock's is never cut. */
export function cellText({ log, clientName }: Messages, entry: Command, maxWidth: number): string {
  const { kind, key, value, lock } = entry;
  if (lock !== undefined) return log.lockSteps[lock.kind][lock.step] + clientName(lock.client);
  if (isPlaceholder(entry)) return '';
  if (isAlarmQuery(entry)) return columnCount(log.alarmQuery) <= maxWidth ? log.alarmQuery : log.short.query;
  if (kind === 'other') return isInternal(key) ? log.internalEntries[key] : (/^(?:alarm|auth)/.exec(key)?.[0] ?? log.short.other);
  if (isLeaseRevoke(entry)) return log.short.revoke;
  if (kind === 'put' && value !== '') return keyAndValue(key, value, maxWidth);
  if (kind === 'delete') {
    const fits = maxWidth > BADGE_CHARS || columnCount(DELETE + key) <= maxWidth;
    return fits ? DELETE + keyTail(key, maxWidth - DELETE.length) : 'delete';
  }
  return kind === 'put' ? keyTail(key, maxWidth) : log.short[kind];
}

/** The text of an entry that is no write. An alarm and a change of members keep their names, because the user has caused them. */
export function internalText(messages: Messages, entry: Command): string {
  const isRoutine = entry.kind === 'noop' || isInternal(entry.key);
  return (!isRoutine && cellText(messages, entry, BADGE_CHARS)) || messages.log.internal;
}

export function isAlarmQuery({ kind, key, value }: Pick<LogCell, 'kind' | 'key' | 'value'>): boolean {
  return kind === 'other' && key === 'alarm' && value === 'get';
}

export function isWrite(entry: Pick<LogCell, 'kind' | 'key' | 'value' | 'call'>): boolean {
  return isRequestOrInternalWrite(entry) || (entry.kind === 'put' && !isPlaceholder(entry));
}

/** Whether `key` names one of etcd's internal entries, which no client requested. */
export function isInternal(key: string): key is keyof Messages['log']['internalEntries'] {
  return key === 'memberAttributes' || key === 'clusterVersion';
}

/** Truncates a key to its last characters, with a leading ellipsis. A wide character counts as two. */
export function keyTail(key: string, maxWidth = BADGE_CHARS): string {
  const characters = [...printableKey(key)];
  if (columnCount(characters.join('')) <= maxWidth) return characters.join('');
  let width = 1; // the ellipsis
  let from = characters.length;
  while (from > 0) {
    const next = columnCount(characters[from - 1] ?? '');
    if (width + next > maxWidth) break;
    width += next;
    from--;
  }
  return `…${characters.slice(from).join('')}`;
}

/** Truncates a key in the middle, so that both its prefix and its last characters can be read. */
export function keyEnds(key: string, maxWidth: number): string {
  const whole = keyTail(key, maxWidth);
  if (whole === printableKey(key)) return whole;
  const tail = keyTail(key, Math.ceil(maxWidth / 3) + 1);
  const head = [...printableKey(key.slice(0, 2 * maxWidth))];
  while (head.length > 0 && columnCount(head.join('') + tail) > maxWidth) head.pop();
  return head.join('') + tail;
}

/** Truncates a key so that its ends can be read, and the places where it first differs from each of `others`. */
export function keyDifferences(key: string, others: readonly string[], maxWidth: number): string {
  const characters = [...key];
  const differences = others.map((other) => [...other]).map((other) => characters.findIndex((each, i) => each !== other[i]));
  return keepAround(characters, [...differences, characters.length - 1, 0], maxWidth);
}

/** Keeps the characters nearest to the given positions, as many as fit. */
function keepAround(key: readonly string[], positions: readonly number[], maxWidth: number): string {
  const kept = new Set<number>();
  let text = '…';
  for (let distance = 0; distance < maxWidth; distance++) {
    for (const position of positions.flatMap((each) => [each + distance, each - distance])) {
      if (key[position] === undefined || kept.has(position)) continue;
      kept.add(position);
      const longer = [...kept]
        .sort((a, b) => a - b)
        .map((i) => (i === 0 || kept.has(i - 1) ? key[i] : `…${key[i]}`))
        .join('');
      if (columnCount(longer) > maxWidth) return text;
      text = longer;
    }
  }
  return text;
}

/**
 * `key=value` in `maxWidth` characters. The key keeps its end and the value its start; the value gets up to half at the key's
 * expense.
 */
export function keyAndValue(key: string, value: string, maxWidth: number): string {
  const characters = [...replaceControlChars(value.slice(0, 2 * maxWidth))];
  const keyWidth = maxWidth - 1 - Math.min(columnCount(characters.join('')), Math.floor(maxWidth / 2));
  const shownKey = endRightToLeft(keyTail(key, keyWidth));
  const available = maxWidth - 1 - columnCount(shownKey);
  if (columnCount(characters.join('')) <= available) return `${shownKey}=${characters.join('')}`;
  while (characters.length > 0 && columnCount(characters.join('')) >= available) characters.pop();
  return `${shownKey}=${characters.join('')}…`;
}

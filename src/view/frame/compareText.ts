/** Spells a txn's compares as etcdctl does. */
import { formatHex, readableBytes, truncate, ZERO_ID } from '../../base/index.ts';
import type { KeyValue } from '../../engine/kv/index.ts';
import { COMPARE_OPERATORS, type Compare } from '../../engine/server/index.ts';

/** A sentence has room for this many characters of one compare, or of several together. */
const MAX_LENGTH = { one: 56, several: 40 };

/** Spells as many of the first compares as fit a sentence, and at least one. */
export function nameCompares(compares: readonly Compare[]): readonly string[] {
  const texts: string[] = [];
  for (const compare of compares) {
    const text = truncate(compareText(compare), MAX_LENGTH.one);
    if ([...texts, text].join(', ').length > MAX_LENGTH.several && texts.length > 0) break;
    texts.push(text);
  }
  return texts;
}

export function compareText(compare: Compare): string {
  const { key, rangeEnd, target, result } = compare;
  const keys = rangeEnd === '' ? readableBytes(key) : `[${readableBytes(key)}, ${readableBytes(rangeEnd)})`;
  // etcdctl requires quotes around numbers too.
  const operand = target === 'value' ? formatOperand(target, compare) : `"${formatOperand(target, compare)}"`;
  return `${target}(${keys}) ${COMPARE_OPERATORS[result]} ${operand}`;
}

export function formatOperand(target: Compare['target'], fields: Partial<KeyValue>): string {
  const { value = '', lease = ZERO_ID, version = 0, createRevision = 0, modRevision = 0 } = fields;
  if (target === 'value') return readableBytes(value);
  if (target === 'lease') return formatHex(lease);
  if (target === 'version') return String(version);
  return String(target === 'create' ? createRevision : modRevision);
}

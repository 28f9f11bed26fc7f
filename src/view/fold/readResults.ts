/** Summarizes the responses to gets, for the label of a call on the stage. */
import { readableKey, replaceControlChars, truncate, utf8Decode } from '../../base/index.ts';
import { isWorkloadCall, type ReleasedOutput } from '../../sim/index.ts';

export interface ReadResult {
  /** The keys in the response. */
  readonly returned: number;
  /** The keys in the range, before any limit or filter. */
  readonly count: number;
  /** `key=value`, if the response has a single key, with a value. */
  readonly pair: string | undefined;
}

/** Characters of a key or value. */
const MAX_LENGTH = 18;
/** Bytes that hold more than `MAX_LENGTH` characters; the rest is not decoded. */
const MAX_SIZE = 4 * (MAX_LENGTH + 1);

export function addReadResults(reads: Map<number, ReadResult>, notifications: ReleasedOutput['notifications']): void {
  for (const each of notifications) {
    if (each.type !== 'end' || each.outcome.type !== 'ok' || isWorkloadCall(each.call)) continue;
    const { response } = each.outcome;
    if (response.type !== 'range') continue;
    const { kvs, count } = response;
    const only = kvs.length === 1 && kvs[0]?.value !== '' ? kvs[0] : undefined;
    const texts = only && [
      readableKey(only.key.slice(0, MAX_SIZE)),
      replaceControlChars(utf8Decode(only.value.slice(0, MAX_SIZE))),
    ];
    reads.set(each.call, { returned: kvs.length, count, pair: texts?.map((text) => truncate(text, MAX_LENGTH)).join('=') });
  }
}

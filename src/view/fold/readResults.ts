/** Summarizes the responses to gets and the events of watches, for the label of a call on the stage. */
import { firstWhere, readableKey, replaceControlChars, truncate, utf8Decode } from '../../base/index.ts';
import { isWorkloadCall, type ReleasedOutput } from '../../sim/index.ts';

export interface ReadResult {
  /** The keys in the response. */
  readonly returned: number;
  /** The keys in the range, before any limit or filter. */
  readonly count: number;
  /** `key=value`, if the response has a single key, with a value. */
  readonly pair: string | undefined;
}

/** The last event of one response on a watch stream. */
export interface WatchResult {
  /** When the client received it. */
  readonly time: number;
  readonly type: 'put' | 'delete';
  readonly key: string;
  readonly value: string;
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
    const texts = only && [readableKey(only.key.slice(0, MAX_SIZE)), valueText(only.value)];
    reads.set(each.call, { returned: kvs.length, count, pair: texts?.map((text) => truncate(text, MAX_LENGTH)).join('=') });
  }
}

export function addWatchResults(watches: Map<number, WatchResult[]>, notifications: ReleasedOutput['notifications']): void {
  for (const each of notifications) {
    const event = each.type === 'message' && each.response.type === 'watch' ? each.response.events.at(-1) : undefined;
    if (event === undefined) continue;
    const results = watches.get(each.call) ?? [];
    results.push({ time: each.time, type: event.type, key: readableKey(event.kv.key), value: valueText(event.kv.value) });
    watches.set(each.call, results);
  }
}

/** The latest of a watch's results that its client has received by `time`. */
export function watchResultAt(results: readonly WatchResult[], time: number): WatchResult | undefined {
  return results[firstWhere(results.length, (i) => (results[i]?.time ?? 0) > time) - 1];
}

function valueText(value: string): string {
  return replaceControlChars(utf8Decode(value.slice(0, MAX_SIZE)));
}

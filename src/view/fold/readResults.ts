/** Summarizes the events of watches, for the label of a call on the stage. */
import { firstWhere, readableKey, replaceControlChars, utf8Decode } from '../../base/index.ts';
import type { ReleasedOutput } from '../../sim/index.ts';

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

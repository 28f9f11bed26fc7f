/** Summarizes the events of watches, for the label of a call on the stage. */
import { firstWhere, readableKey } from '../../base/index.ts';
import type { ReleasedOutput } from '../../sim/index.ts';
import { valueText } from './endedCall.ts';

/** The last event of one response on a watch stream. */
export interface WatchResult {
  /** When the client received it. */
  readonly time: number;
  readonly type: 'put' | 'delete';
  readonly key: string;
  readonly value: string;
  readonly revision: number;
  /** The response has this many events. */
  readonly count: number;
}

export function addWatchResults(watches: Map<number, WatchResult[]>, notifications: ReleasedOutput['notifications']): void {
  for (const each of notifications) {
    const events = each.type === 'message' && each.response.type === 'watch' ? each.response.events : [];
    const event = events.at(-1);
    if (event === undefined) continue;
    const { key, value, modRevision: revision } = event.kv;
    const results = watches.get(each.call) ?? [];
    results.push({
      time: each.time,
      type: event.type,
      key: readableKey(key),
      value: valueText(value),
      revision,
      count: events.length,
    });
    watches.set(each.call, results);
  }
}

/** The latest of a watch's results that its client has received by `time`. */
export function watchResultAt(results: readonly WatchResult[], time: number): WatchResult | undefined {
  return results[firstWhere(results.length, (i) => (results[i]?.time ?? 0) > time) - 1];
}

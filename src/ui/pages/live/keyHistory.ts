/** Fetches the older versions of a key from a real cluster, by reading it at the revision before each version's mod revision. */
import type { Bytes } from '../../../base/index.ts';
import { type ConsoleTarget, type KeyValue, rangeRequest } from '../../../console/index.ts';
import { formatApiError, sendRequest } from './sendRequest.ts';

export interface LiveKeyHistory {
  /** Newest first. */
  readonly versions: readonly KeyValue[];
  /** Why the list ends: older versions remain, the key's creation was reached, older ones are compacted, or a request failed. */
  readonly end: 'more' | 'created' | 'compacted' | { readonly errorText: string };
}

/**
 * @param before the versions already fetched
 * @param count the maximum number of versions to add
 */
export async function fetchKeyHistory(
  target: ConsoleTarget,
  endpoints: readonly string[],
  key: Bytes,
  before: readonly KeyValue[],
  count: number,
): Promise<LiveKeyHistory> {
  const versions = [...before];
  while (versions.length < before.length + count) {
    const last = versions.at(-1);
    if (last?.version === 1) return { versions, end: 'created' };
    const revision = last === undefined ? 0 : last.modRevision - 1;
    const outcome = await sendRequest(target, endpoints, { ...rangeRequest(key, ''), revision });
    if (!outcome.ok)
      return { versions, end: outcome.error.code === 'compacted' ? 'compacted' : { errorText: formatApiError(outcome.error) } };
    const [kv] = outcome.response.kvs;
    if (kv === undefined) return { versions, end: 'created' };
    versions.push(kv);
  }
  return { versions, end: versions.at(-1)?.version === 1 ? 'created' : 'more' };
}

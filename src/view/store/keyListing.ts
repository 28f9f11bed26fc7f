/** The data of the Store's table of keys, and of one selected version. */
import { type Bytes, formatHex, utf8Encode, ZERO_ID } from '../../base/index.ts';
import {
  compactRevision,
  currentRevision,
  type KeyValue,
  type Kv,
  storedKeys,
  versionSpans,
  visitChanges,
} from '../../engine/kv/index.ts';
import type { PastVersion } from './keyData.ts';
import { escapeBytes } from './storeRows.ts';

/** Bytes of a value that are shown in the table, and for a selected version. */
const MAX_LISTED_SIZE = 400;
const MAX_SELECTED_SIZE = 65_536;

/** A version or deletion of a key. Its key and value are escaped for display. */
export interface KeyVersion extends PastVersion {
  readonly bytes: Bytes;
  readonly key: string;
  /** Of the value, if that is truncated. */
  readonly fullSize: number | undefined;
}

export interface KeyListingOptions {
  readonly prefix: string;
  /** Clamped to the readable revisions; undefined is the latest. */
  readonly revision: number | undefined;
  readonly limit: number;
}

export interface KeyListing {
  readonly prefix: string;
  readonly revision: number;
  readonly isNewest: boolean;
  /** The first keys in byte order, and the number of all of them. Both include the keys deleted by then. */
  readonly rows: readonly KeyVersion[];
  readonly count: number;
}

export function listKeys(kv: Kv, { prefix, revision: chosen, limit }: KeyListingOptions): KeyListing {
  const newest = currentRevision(kv);
  const revision = Math.max(compactRevision(kv), Math.min(newest, chosen ?? newest));
  const start = utf8Encode(prefix);
  const pairs = storedKeys(kv).flatMap((key) => (key.startsWith(start) && pairAt(kv, key, revision)) || []);
  const rows = pairs.slice(0, limit).map((pair) => displayVersion(pair, MAX_LISTED_SIZE));
  return { prefix, revision, isNewest: revision === newest, rows, count: pairs.length };
}

/** A revision's change to a key, or without a key its first change. Undefined if the store does not have it. */
export function findVersion(kv: Kv, revision: number, key: Bytes | undefined): KeyVersion | undefined {
  let pair = key === undefined ? undefined : pairAt(kv, key, revision);
  if (key === undefined) {
    visitChanges(kv, revision, revision, (change) => {
      pair ??= change;
    });
  }
  return pair?.modRevision === revision ? displayVersion(pair, MAX_SELECTED_SIZE) : undefined;
}

function pairAt(kv: Kv, key: Bytes, revision: number): KeyValue | undefined {
  return versionSpans(kv, key, revision, revision)[0]?.pair;
}

function displayVersion({ key, value, lease, createRevision, modRevision, version }: KeyValue, maxSize: number): KeyVersion {
  return {
    bytes: key,
    key: escapeBytes(key),
    value: escapeBytes(value.slice(0, maxSize)),
    fullSize: value.length > maxSize ? value.length : undefined,
    lease: lease === ZERO_ID ? '' : formatHex(lease),
    createRevision,
    modRevision,
    version,
  };
}

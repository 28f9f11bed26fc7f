/** Each watch's key range, its position, its events, and the changes that it has yet to receive. */
import { keyBytes } from '../../base/index.ts';
import type { StoreLag } from '../selectors/storeLag.ts';

/** A watch's request, decoded for display. */
export interface PastWatch {
  readonly call: number;
  readonly client: number;
  /** The command as typed. */
  readonly text: string;
  readonly key: string;
  /** The kind of range: one key, a prefix, all keys from `key` on, all keys, or up to `rangeEnd`. */
  readonly range: 'key' | 'prefix' | 'from' | 'all' | 'range';
  readonly rangeEnd: string;
  /** 0 = from when it was opened. */
  readonly startRevision: number;
  readonly noPut: boolean;
  readonly noDelete: boolean;
  readonly prevKv: boolean;
}

/** A watch that a member holds open. */
export interface MemberWatch extends PastWatch {
  /** Ordinal. */
  readonly member: number;
  /** The current revision of that member's store. */
  readonly revision: number;
  /** etcd's states: 'synced' gets each write, 'unsynced' reads from history, 'victim' waits for space in its stream. */
  readonly state: 'synced' | 'unsynced' | 'victim';
  /** Nothing below it is left to be sent. */
  readonly minRevision: number;
  /** Changes not sent to it yet. */
  readonly missed: number;
}

/** A watch that no member holds, because its client is connecting. */
export interface DetachedWatch extends PastWatch {
  /** The revision from which it will resume; 0 = not created yet. */
  readonly nextRevision: number;
}

export interface PastEndedWatch extends PastWatch {
  readonly time: number;
  /** If > 0, the start revision was compacted, and this is the oldest readable one. */
  readonly compactRevision: number;
  /** The server's message; '' if the client cancelled the watch. */
  readonly reason: string;
}

export interface PastWatches {
  /** By member, then in the order of their calls. */
  readonly open: readonly MemberWatch[];
  readonly away: readonly DetachedWatch[];
  /** The newest last. */
  readonly ended: readonly PastEndedWatch[];
}

/** An event as a watch's client received it. */
export interface PastWatchEvent {
  readonly type: 'put' | 'delete';
  readonly key: string;
  /** Truncated if long; '' for a delete. */
  readonly value: string;
  readonly revision: number;
  readonly time: number;
}

export interface PastWatchEvents {
  readonly call: number;
  /** The latest ones, oldest first. */
  readonly events: readonly PastWatchEvent[];
  /** Events, those not listed included. */
  readonly count: number;
}

/** The progress of an open watch. */
export type WatchPosition =
  /** Everything up to the store's revision was sent. */
  | { readonly type: 'synced'; readonly revision: number }
  /** It has all that its member has, but the member is behind the cluster. */
  | ({ readonly type: 'memberBehind' } & StoreLag)
  /** Its start revision is in the future. */
  | { readonly type: 'ahead'; readonly start: number; readonly revision: number }
  /** It reads history: everything up to `at` was sent. */
  | { readonly type: 'catchingUp'; readonly at: number; readonly revision: number; readonly missed: number }
  /** Its stream is full, so the changes after `at` are delayed. */
  | { readonly type: 'heldUp'; readonly at: number; readonly revision: number; readonly missed: number };

export function watchPosition({ state, revision, minRevision, startRevision, missed }: MemberWatch, lag?: StoreLag): WatchPosition {
  const at = Math.max(0, minRevision - 1);
  if (state !== 'synced') return { type: state === 'victim' ? 'heldUp' : 'catchingUp', at, revision, missed };
  if (lag !== undefined && startRevision <= lag.clusterRevision) return { type: 'memberBehind', ...lag };
  if (startRevision > revision) return { type: 'ahead', start: startRevision, revision };
  return { type: 'synced', revision };
}

/** Whether the key `changed` is within the watch's range. */
export function watchCoversKey(watch: PastWatch, changedKey: string): boolean {
  const key = keyBytes(watch.key);
  const changed = keyBytes(changedKey);
  switch (watch.range) {
    case 'key':
      return changed === key;
    case 'prefix':
      return changed.startsWith(key);
    case 'from':
      return changed >= key;
    case 'all':
      return true;
    case 'range':
      return changed >= key && changed < keyBytes(watch.rangeEnd);
  }
}

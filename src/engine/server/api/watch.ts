/** Request and response types of etcd's Watch service. Inside the engine each stream carries exactly one watch. */
import type { Bytes } from '../../../base/index.ts';
import type { Event } from '../../kv/index.ts';
import type { ResponseHeader } from './header.ts';

/** etcd: WatchCreateRequest; opens a stream. */
export interface WatchRequest {
  readonly type: 'watch';
  readonly key: Bytes;
  readonly rangeEnd: Bytes;
  /** 0 = from now on. */
  readonly startRevision: number;
  readonly prevKv: boolean;
  readonly progressNotify: boolean;
  readonly noPut: boolean;
  readonly noDelete: boolean;
  /** Splits large responses into fragments; all but the last have `fragment` set. Default: false. */
  readonly fragment?: boolean;
}

/**
 * etcd: WatchProgressRequest. Requests the revision up to which the streams have received all events. The call gets an empty
 * response immediately. The progress notification is a message without events on each stream, and is sent only if all of the
 * watchers are synced and none starts at a future revision.
 */
export interface WatchProgressRequest {
  readonly type: 'watchProgress';
  /** The calls that opened the streams of one connection. */
  readonly watches: readonly number[];
}

export type WatchEvent = Event;

/** One message of a watch stream. */
export interface WatchResponse {
  readonly type: 'watch';
  readonly header: ResponseHeader;
  readonly created: boolean;
  readonly canceled: boolean;
  readonly cancelReason: string;
  /** Positive if the start revision was compacted: the oldest revision still available. */
  readonly compactRevision: number;
  /** More fragments of this response follow. Default: false. */
  readonly fragment?: boolean;
  readonly events: readonly WatchEvent[];
}

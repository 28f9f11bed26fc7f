/** The result of a command, as data. `src/i18n/formatResult.ts` puts it into words. Times are virtual µs. */
import type { KeyRange } from '../../engine/kv/index.ts';
import type { ApiRequest } from '../../engine/server/index.ts';
import type { LockOwner, LockStatus } from './lockTypes.ts';

export type CommandResult = ResultContext & ResultFacts;

export interface ResultContext {
  readonly call: number;
  readonly client: number;
  /** Ordinal of the member that was asked last; 0 = none. */
  readonly member: number;
  readonly request: ApiRequest['type'];
  /** The `lock` or `elect` command that makes the call, such as `lock job`. */
  readonly command?: string | undefined;
  readonly begunAt: number;
  /** When the call ended, or when its entry was applied if that is later. */
  readonly at: number;
  /** The keys of a put, get, delete or watch, as bytes. */
  readonly range: KeyRange | undefined;
  /** The revision that it read, wrote or left unchanged; of a compaction or a failed read, the one that it asked for. 0 = none. */
  readonly revision: number;
  /** Its log entry, once that is committed. */
  readonly entry: { readonly term: number; readonly index: number } | undefined;
}

/** Keys and values are shortened display text, leases are ids in hex, and TTLs are seconds. */
export type ResultFacts =
  /** `value` is undefined with `--ignore-value`. */
  | { readonly type: 'put'; readonly key: string; readonly value: string | undefined; readonly version?: number | undefined }
  | {
      readonly type: 'get';
      /** The keys in the range, and those in the response; undefined with `--count-only`. */
      readonly count: number;
      readonly returned: number | undefined;
      /** The only key in the response, unless values were left out. */
      readonly pair: { readonly key: string; readonly value: string; readonly version: number } | undefined;
      /** A read of a given revision is never stale. */
      readonly stale?: MissedChange | undefined;
    }
  | { readonly type: 'delete'; readonly count: number }
  | {
      readonly type: 'txn';
      readonly succeeded: boolean;
      /** It puts the key of a `lock` or `elect` command, which says nothing about who holds it. */
      readonly isEnqueue?: boolean;
      readonly changes?: KeyChanges | undefined;
      readonly stale?: MissedChange | undefined;
    }
  | { readonly type: 'compaction' }
  | { readonly type: 'leaseGranted' | 'leaseRenewed' | 'leaseRemaining'; readonly lease: string; readonly ttl: number }
  | { readonly type: 'leaseRevoked'; readonly lease: string; readonly changes?: KeyChanges | undefined }
  | { readonly type: 'leaseList'; readonly count: number }
  | { readonly type: 'leaseMissing'; readonly lease: string; readonly cause?: 'expired' | 'revoked' | undefined }
  /** `revision` has been compacted. `compactedTo` is known only for a compaction. */
  | { readonly type: 'compacted'; readonly compactedTo?: number | undefined }
  /** The member lacks `revision`. `isBehind`: another member had it. */
  | { readonly type: 'futureRevision'; readonly isBehind?: boolean }
  | {
      readonly type: 'failed';
      readonly cause: 'timeout' | 'canceled' | 'connection' | 'error';
      /** etcd's message, if the call ended with one. */
      readonly error?: string;
      /**
       * 'none': a read, or a refused write. The client cannot tell the others apart. 'applied': it wrote `revision`; 'committed': its
       * entry was applied and changed no key; 'lost': its entry can never be committed.
       */
      readonly effect: 'none' | 'unknown' | 'applied' | 'committed' | 'lost';
    }
  /** Of any call of a `lock` or `elect` command. `revision` is the one that created its key. */
  | { readonly type: 'lock'; readonly status: LockStatus }
  /** Of a running `elect -l`. `winner` is the store's, and undefined if none is known. */
  | { readonly type: 'observer'; readonly name: string; readonly winner: LockOwner | undefined }
  /** An open watch, whose member is at `revision`. */
  | { readonly type: 'watchBehind'; readonly clusterRevision: number }
  | { readonly type: 'watchCompacted'; readonly compactedTo: number }
  /** Any other request has succeeded. */
  | { readonly type: 'ok' };

/** The first change of a read's keys that was committed before the read began, and that it does not reflect. */
export interface MissedChange {
  readonly key: string;
  readonly revision: number;
}

/** The keys that an entry changed. Of many keys the first is named, and the rest counted in `more`. */
export type KeyChanges = Readonly<Record<'put' | 'deleted', { readonly names: readonly string[]; readonly more: number }>>;

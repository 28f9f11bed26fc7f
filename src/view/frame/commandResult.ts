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
  /** The name of the command as typed, unless that is one request about keys or leases, or a `lock` or `elect`. */
  readonly typed?: string | undefined;
  readonly begunAt: number;
  /** When the call ended, or when its entry was applied if that is later. */
  readonly at: number;
  /** The keys of a put, get, delete or watch, as bytes. */
  readonly range: KeyRange | undefined;
  /** The revision that it read, wrote or left unchanged; of a compaction or a failed read, the one that it asked for. 0 = none. */
  readonly revision: number;
  /** Its log entry, once that is committed. */
  readonly entry: { readonly term: number; readonly index: number } | undefined;
  /** The index of a txn that every member but its own has applied, so that their keys and revisions differ. */
  readonly divergedAt?: number;
}

/** Keys and values are shortened display text, leases are ids in hex, and TTLs are seconds. */
export type ResultFacts =
  /** `value` is undefined with `--ignore-value`. */
  | {
      readonly type: 'put';
      readonly key: string;
      readonly value: string | undefined;
      readonly version?: number | undefined;
      readonly detached?: DetachedKey | undefined;
    }
  | {
      readonly type: 'get';
      /** The keys in the range, and those in the response; undefined with `--count-only`. */
      readonly count: number;
      readonly returned: number | undefined;
      /** The only key in the response, unless values were left out. */
      readonly pair: { readonly key: string; readonly value: string; readonly version: number } | undefined;
      /** It asked for a given revision. */
      readonly isPast?: boolean;
      /** The cluster had compacted `revision` away, but its member had not applied that. */
      readonly missedCompaction?: number | undefined;
      /** A read of a given revision is never stale. */
      readonly stale?: MissedChange | undefined;
    }
  | { readonly type: 'delete'; readonly count: number }
  | {
      readonly type: 'txn';
      readonly succeeded: boolean;
      readonly compareCount: number;
      /** As etcdctl spells them: the first compares of a txn that succeeded, or one that was certainly false. */
      readonly compares: readonly string[];
      /** It puts the key of a `lock` or `elect` command, which says nothing about who holds it. */
      readonly isEnqueue?: boolean;
      readonly changes?: KeyChanges | undefined;
      readonly detached?: DetachedKey | undefined;
      readonly stale?: MissedChange | undefined;
    }
  | { readonly type: 'compaction' }
  | { readonly type: 'leaseGranted'; readonly lease: string; readonly ttl: number }
  /** `key` is one of the lease's keys. */
  | { readonly type: 'leaseRenewed'; readonly lease: string; readonly ttl: number; readonly key?: string | undefined }
  /** `ttl` is negative if the lease has run out and is not revoked yet. The leader of term `restartedIn` has restarted its TTL. */
  | { readonly type: 'leaseRemaining'; readonly lease: string; readonly ttl: number; readonly restartedIn?: number | undefined }
  | { readonly type: 'leaseRevoked'; readonly lease: string; readonly changes?: KeyChanges | undefined }
  | { readonly type: 'leaseList'; readonly count: number; readonly stale?: MissedLeaseChange | undefined }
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
      /** A writing txn has failed with an error that one of its gets may have caused. */
      readonly refusedRead?: 'compacted' | 'futureRevision' | 'permissionDenied';
      /**
       * 'none': a read, or a refused write. The client cannot tell the others apart. 'applied': it wrote `revision`; 'committed':
       * its entry was applied and changed no key; 'lost': its entry can never be committed; 'diverged': only the other members
       * apply it.
       */
      readonly effect: 'none' | 'unknown' | 'applied' | 'committed' | 'lost' | 'diverged';
    }
  /** Of any call of a `lock` or `elect` command. `revision` is the one that created its key. */
  | { readonly type: 'lock'; readonly status: LockStatus }
  /** Of a running `elect -l`. `winner` is the store's, and undefined if none is known. */
  | { readonly type: 'observer'; readonly name: string; readonly winner: LockOwner | undefined }
  /** An open watch, whose member is at `revision`. */
  | { readonly type: 'watchBehind'; readonly clusterRevision: number }
  /** An open watch from `revision` on. `replayed` counts the events from before its creation that it has received. */
  | {
      readonly type: 'watching';
      readonly keys: RequestedRange;
      /** Whether `revision` was asked for, and is not simply the next one. */
      readonly isRevisionChosen: boolean;
      readonly replayed: number;
      readonly clientFault: 'paused' | 'isolated' | undefined;
    }
  | { readonly type: 'watchCompacted'; readonly compactedTo: number }
  /** Some requests of the command have ended, and it goes on. `call` is one that is open, if any. */
  | { readonly type: 'running' }
  /** Of `endpoint`, `defrag`, and a `move-leader` that has found no leader. `call` is the first that failed, if any. */
  | { readonly type: 'endpoints'; readonly reports: readonly EndpointReport[] }
  /** The members after a `member` command. `changed` is the ordinal of the one that it added, removed or promoted, if known. */
  | {
      readonly type: 'members';
      readonly voters: number;
      readonly learners: number;
      readonly changed?: number | undefined;
      readonly isLearner: boolean;
      readonly awaitsStart?: boolean;
      /** The added member's peer URL matches no machine. */
      readonly isUnplaced?: boolean;
    }
  | { readonly type: 'leaderMoved'; readonly leader?: number | undefined }
  /** The kinds of alarm that are active, or that the command has cleared. */
  | { readonly type: 'alarms'; readonly alarms: readonly string[]; readonly isCleared: boolean }
  /** Any other command has succeeded. */
  | { readonly type: 'ok' };

/** The requested keys, in terms of the command line. */
export type RequestedRange =
  | { readonly is: 'all' }
  | { readonly is: 'key'; readonly key: string }
  | { readonly is: 'prefix'; readonly prefix: string }
  | { readonly is: 'from'; readonly key: string }
  | { readonly is: 'range'; readonly key: string; readonly end: string }
  /** A range that does not end after it begins. */
  | { readonly is: 'backwards'; readonly key: string; readonly end: string };

/** What one endpoint has answered. */
export interface EndpointReport {
  /** Ordinal; 0 = an address without a member. */
  readonly member: number;
  /** 'silent': no response. Otherwise etcd's error, or the active alarms that make it unhealthy. */
  readonly failure?: 'silent' | { readonly error: string } | { readonly alarms: readonly string[] } | undefined;
  readonly leader?: 'itself' | 'other' | 'none' | undefined;
  /** Hashes are comparable if they cover the same revisions. */
  readonly hash?: { readonly value: number; readonly revisions: string };
}

/** The first change of a read's keys that was committed before the read began, and that it does not reflect. */
export interface MissedChange {
  readonly key: string;
  /** The key's value when the read began; undefined if it was deleted. */
  readonly value: string | undefined;
  readonly revision: number;
}

/** The first grant or end of a lease that was committed before a `lease list` began, and that its member had not applied. */
export interface MissedLeaseChange {
  readonly lease: string;
  readonly change: 'granted' | 'expired' | 'revoked';
  readonly index: number;
}

/** A key that was put without the lease that it had. */
export interface DetachedKey {
  readonly key: string;
  readonly lease: string;
}

/** The keys that an entry changed. Of many keys the first is named, and the rest counted in `more`. */
export type KeyChanges = Readonly<Record<'put' | 'deleted', { readonly names: readonly string[]; readonly more: number }>>;

/** The findings of the client checkers: the rules, and the facts that a violation cites. */
import type { Bytes, Id64 } from '../../../base/index.ts';
import type { SimTime } from '../../run/scenario.ts';

export type ClientRule =
  /** An operation sees every operation that returned before its call, and a write's response fits the state before it. */
  | 'linearizability'
  /** Writes get their revisions in real-time order, and no two share one. */
  | 'revisionOrder'
  /** A read returns the store's contents at the revision of its response. */
  | 'readsByRevision'
  /** The revision of a process's serializable reads never decreases. */
  | 'monotonicReads'
  /** The revisions of a watch's events never decrease. */
  | 'watchOrdered'
  /** A watch delivers no event twice. */
  | 'watchUnique'
  /** A watch delivers exactly the changes of its range, without gaps. */
  | 'watchReliable'
  /** A watch delivers the events of one revision together. */
  | 'watchAtomic'
  /** A watch continues without a gap after a reconnect, and is canceled only if its revision was compacted. */
  | 'watchResumable'
  /** A progress notification follows all events up to its revision. */
  | 'watchProgress'
  /** A lease does not expire before its TTL has passed since the last acknowledged grant or keep-alive was sent. */
  | 'leaseNeverEarly'
  /** Revoking a lease deletes exactly its keys in one revision, and no key is attached to a missing lease. */
  | 'leaseAllOrNothing';

/** The part of a response in which two facts differ. */
export interface ResponseDetail {
  /** The name in etcd's API, such as `value`, `mod_revision`, `count` or `succeeded`; `error` for the outcome itself. */
  readonly field: string;
  /** The key that it belongs to; '' if it belongs to the whole response. */
  readonly key: Bytes;
  /** Undefined if the key does not exist, or if there is no error. */
  readonly value: Bytes | undefined;
}

interface FactBase {
  readonly time: SimTime;
  /** The ordinal of the member that responded or applied; 0 = none. */
  readonly member: number;
  /** The call that it belongs to, with its client and command; 0, 0 and '' if there is none. */
  readonly call: number;
  readonly client: number;
  readonly text: string;
  readonly revision: number;
  readonly detail: ResponseDetail | undefined;
}

export type ClientFact = FactBase &
  /** A client received a response with `revision` at `time`. */
  (
    | { readonly type: 'response'; readonly called: SimTime }
    /** The first member applied the entry at `index`, after which the store is at `revision` and holds `detail`. */
    | { readonly type: 'storeState'; readonly term: number; readonly index: number }
    /**
     * A watch delivered the event `detail` of `revision`, reported progress up to it, or was canceled because of a compaction at
     * it.
     */
    | { readonly type: 'watchMessage'; readonly message: 'event' | 'progress' | 'compacted' }
    /** A grant or keep-alive that was sent at `called` was acknowledged with `ttl` seconds. */
    | { readonly type: 'leaseRenewed'; readonly lease: Id64; readonly ttl: number; readonly called: SimTime }
    /** The first member applied the expiry of a lease, which the leader had appended at `proposedAt`. */
    | {
        readonly type: 'leaseExpired';
        readonly lease: Id64;
        readonly term: number;
        readonly index: number;
        readonly proposedAt: SimTime;
      }
  );

export interface ClientContradiction {
  readonly rule: ClientRule;
  /** The earlier fact, and the one that contradicts it. */
  readonly facts: readonly [ClientFact, ClientFact];
  /** The member whose fast clock explains an early expiry. */
  readonly fastClock?: number;
}

export interface ClientViolation extends ClientContradiction {
  /** The event that made it certain. */
  readonly time: SimTime;
  /** The calls of the smallest set of operations that has no valid order. */
  readonly calls: readonly number[];
}

export type HistoryVerdict = ClientContradiction | 'holds' | 'undecided';

/** Receives the verdicts, and knows what wipes have done to Raft up to the current row. */
export interface VerdictListener {
  /**
   * @param terms those in which the contradicting responses were served
   * @returns whether it is a violation
   */
  onVerdict(
    guarantee: 'linearizability' | 'watches' | 'leases',
    time: SimTime,
    verdict: HistoryVerdict,
    terms?: readonly number[],
  ): boolean;
  /** Whether a wipe can have let a leader replace the committed entry of this index and term. */
  isReplacedByWipe(index: number, term: number): boolean;
}

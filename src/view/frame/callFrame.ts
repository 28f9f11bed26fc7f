/** Defines a call in a frame. `../fold/calls.ts` computes it. */
import type { WatchRequest } from '../../engine/server/index.ts';
import type { CallPhase } from './callPhase.ts';
import type { WatchProgress } from './changeTypes.ts';
import type { LockContender, LockStep } from './lockContenders.ts';

/** One call of a client, to the member and back. */
export interface CallFrame {
  /** Unique in a run. */
  readonly id: number;
  /** Client ordinal, 1-based. */
  readonly client: number;
  /** Ordinal of the member that it was sent to. */
  readonly member: number;
  /** 'txn' is a transaction that goes through the log; a read-only one is 'other'. */
  readonly kind: 'put' | 'get' | 'delete' | 'txn' | 'compaction' | 'watch' | 'memberList' | 'other';
  /** For kinds 'txn', 'compaction' and 'other': the command's text. */
  readonly key: string;
  readonly value: string;
  /** See `callFlags`. */
  readonly flags?: readonly string[];
  /** Set if it requests a membership change or a leadership transfer. */
  readonly changes?: 'members' | 'leader';
  /** Set if a `lock` or `elect` command made it. */
  readonly partOf?: { readonly contender: LockContender; readonly step: LockStep };
  /** The `lock` or `elect` command that its text names, even if that has no contender. */
  readonly command?: string;
  /** The name of any other command that makes it, if that is not the request's own: `endpoint health` for its get. */
  readonly typed?: string;
  /** The call is a keep-alive of `lock` or `elect`, or a lookup that the page makes for itself. It gets no label. */
  readonly isBackground?: boolean;
  /** Its own request is a login. */
  readonly isLogin?: true;
  /** When the client started the call; `sentAt` is that of the latest attempt. */
  readonly begunAt: number;
  readonly sentAt: number;
  /** When the request reaches the member. */
  readonly arrivesAt: number;
  /** The response, once it has been sent. For a watch, the latest event. A txn whose compare failed is still `ok`. */
  readonly answer:
    | { readonly sentAt: number; readonly arrivesAt: number; readonly ok: boolean; readonly isCompareFailed?: boolean }
    | undefined;
  readonly phase: CallPhase;
  /** The watch request, if this call is a watch that is not part of another command. */
  readonly watched?: WatchRequest | undefined;
  readonly watch?: WatchProgress;
  /** Index and term of its own log entry; 0 if its latest attempt has none (yet). */
  readonly index: number;
  readonly term: number;
  /** An ended call stays in the frame for a moment after `endedAt`. */
  readonly state: 'open' | 'ok' | 'error' | 'timeout' | 'canceled';
  readonly endedAt: number;
  /** When the client times out; 0 = never. */
  readonly deadline: number;
}

/** Its client waits for a response. A watch stays open without waiting for one. */
export function isPendingCall({ state, kind }: CallFrame): boolean {
  return state === 'open' && kind !== 'watch';
}

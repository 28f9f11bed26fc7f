/** A simulated client's state, input events and output effects, as plain data. */
import { type Bytes, clonePrng, createPrng, type Prng } from '../../../base/index.ts';
import type { ApiError, ApiRequest, StreamResponse, UnaryResponse } from '../../../engine/server/index.ts';
import type { CallAction } from '../../run/action.ts';
import type { SimTime } from '../../run/scenario.ts';

export type ClientEvent =
  /** The workload's next request is due. */
  | { readonly type: 'begin'; readonly call: number; readonly action: CallAction }
  | { readonly type: 'answer'; readonly call: number; readonly attempt: number; readonly response: UnaryResponse }
  | { readonly type: 'refuse'; readonly call: number; readonly attempt: number; readonly error: ApiError }
  | { readonly type: 'stream'; readonly call: number; readonly attempt: number; readonly response: StreamResponse }
  /** No process is listening at that address. */
  | { readonly type: 'unreachable'; readonly call: number; readonly attempt: number }
  /** The member's process is paused; the connection will be established when it resumes. */
  | { readonly type: 'pending'; readonly call: number; readonly attempt: number }
  /** The member's process ended while the call was open. */
  | { readonly type: 'lost'; readonly call: number; readonly attempt: number }
  /** The member's process has been paused for so long that the connection has timed out. */
  | { readonly type: 'silent'; readonly call: number; readonly attempt: number; readonly member: number }
  | { readonly type: 'retry'; readonly call: number; readonly attempt: number }
  | { readonly type: 'deadline'; readonly call: number };

export type ClientEffect =
  | {
      readonly type: 'send';
      readonly call: number;
      readonly attempt: number;
      readonly member: number;
      readonly request: ApiRequest;
      readonly requireLeader: boolean;
      readonly token: Bytes | undefined;
      /** There are other endpoints, so a paused member, which accepts no connection, is skipped. */
      readonly hasChoice: boolean;
    }
  | { readonly type: 'cancel'; readonly call: number; readonly member: number }
  | { readonly type: 'wait'; readonly delay: SimTime; readonly event: ClientEvent }
  /** Reports a failed attempt to the caller. The library logs each one, even if a retry succeeds. */
  | ({ readonly type: 'failed'; readonly call: number } & FailedAttempt)
  /** Delivers a stream message to the caller. */
  | { readonly type: 'deliver'; readonly call: number; readonly response: StreamResponse }
  | { readonly type: 'end'; readonly call: number; readonly outcome: CallEnd };

/** A failed attempt that reached a member. An unreachable address does not count as an attempt. */
export interface FailedAttempt {
  /** Counts from 0. */
  readonly attempt: number;
  /** Ordinal of the member that the client is, or was, connected to; 0 = it never connected. */
  readonly peer: number;
  /** `connectionRefused` and `connectionPending` mean that the deadline expired while the process was down or paused. */
  readonly error: ApiError;
  /**
   * `logIn`: a token request failed; `renewal`: no new token was obtained, which ends the call. Omitted: the call itself failed.
   */
  readonly of?: 'logIn' | 'renewal';
}

/** How a call ended. */
export type CallEnd =
  | { readonly type: 'ok'; readonly response: UnaryResponse }
  | { readonly type: 'error'; readonly error: ApiError }
  | { readonly type: 'timeout' }
  | { readonly type: 'canceled' };

/** A call's request and options. */
export type CallSpec = Omit<CallAction, 'type' | 'client' | 'text'>;

export interface OpenClientCall {
  readonly spec: CallSpec;
  /** Counts from 1; a response to an earlier attempt is stale. */
  readonly attempt: number;
  /** Position in the endpoint list. */
  readonly at: number;
  /** Some endpoint was reachable in this round. */
  readonly reached: boolean;
  /** The wait before the next round if no endpoint is reachable in this one. */
  readonly reconnectWait: SimTime;
  /** The member that is handling it; 0 = none. */
  readonly member: number;
  /** Attempts that failed so far. */
  readonly failures: number;
  /** The last member that it was connected to; 0 = none yet. */
  readonly peer: number;
  /** It is backing off between two attempts, so a deadline now fails no attempt. */
  readonly isPausing: boolean;
  /** The current attempt requests a new token, because the old one was rejected or may have expired. */
  readonly isLoggingIn: boolean;
  /** It waits for a connection to its member. */
  readonly isPending: boolean;
  /** An established stream: nothing that its member sends makes the client send anything. */
  readonly isSettled: boolean;
  /** For streams: the revision to resume from after a lost connection; 0 = not created yet. */
  readonly nextRevision: number;
}

export interface Client {
  readonly ordinal: number;
  readonly prng: Prng;
  readonly calls: Map<number, OpenClientCall>;
  /** The latest tokens, keyed by user name and original token; undefined = no token is needed. */
  readonly renewed: Map<string, Bytes | undefined>;
  /** Tokens with which a keep-alive was rejected, keyed like `renewed`. */
  readonly stale: Set<string>;
  /** Present while it can reach no member. */
  isIsolated?: true;
}

/** A client without calls. */
export function createClient(seed: number, ordinal: number): Client {
  return { ordinal, prng: createPrng(seed, `client ${ordinal}`), calls: new Map(), renewed: new Map(), stale: new Set() };
}

/** A copy that behaves exactly as the original would. */
export function cloneClient(client: Client): Client {
  const { prng, calls, renewed, stale } = client;
  return { ...client, prng: clonePrng(prng), calls: new Map(calls), renewed: new Map(renewed), stale: new Set(stale) };
}

/** A call that is open at a member. `once` marks a client that does not use etcd's library. */
export interface CallAtMember {
  readonly call: number;
  readonly attempt: number;
  readonly once: boolean;
}

/** The calls that are open at a member, and are lost if its process ends. */
export function callsAt(client: Client, member: number): readonly CallAtMember[] {
  const open = [...client.calls.values()].filter((call) => call.member === member);
  return open.map(({ spec, attempt }) => ({ call: spec.call, attempt, once: spec.once === true }));
}

/** A watch stream as its client knows it. */
export interface ClientWatch {
  readonly call: number;
  /** The revision to resume from after a lost connection; 0 = not created yet. */
  readonly nextRevision: number;
}

/** The client's open watches at any member, sorted by call number. */
export function watchesOf(client: Client): readonly ClientWatch[] {
  const open = [...client.calls.values()].filter(({ spec }) => spec.request.type === 'watch');
  return open.map(({ spec, nextRevision }) => ({ call: spec.call, nextRevision })).sort((a, b) => a.call - b.call);
}

/** Whether a member's output may still make the client send something. */
export function isActive(client: Client): boolean {
  for (const call of client.calls.values()) if (!call.isSettled) return true;
  return false;
}

/**
 * The interface through which programs reach a cluster. Simulation clients, in a worker or inline, implement {@link ConsoleTarget}.
 * Results are delivered by callbacks, possibly synchronously, so no promises or timers are needed.
 */
import type { Bytes, Id64 } from '../../base/index.ts';
import type { CallOutcome, StreamRequest, UnaryRequest } from '../../engine/server/api/index.ts';
import type { RetryWarning } from './clientRetryWarnings.ts';
import type { Login, StreamEvent } from './effects.ts';

/** A unary call. The target's client owns deadline, retries and the order in which endpoints are tried. */
export interface TargetCall {
  /** `host:port`, with or without `http://`. An `https://` endpoint is unreachable. */
  readonly endpoints: readonly string[];
  readonly request: UnaryRequest;
  /** µs until it ends with `deadlineExceeded`; undefined = none. */
  readonly timeout: number | undefined;
  /** If true, a member without a leader rejects the call with `noLeader`. */
  readonly requireLeader?: boolean | undefined;
  /** The auth token returned by `authenticate`. */
  readonly token: Bytes | undefined;
  /** If set, the client re-authenticates when its token is rejected. */
  readonly login?: Login | undefined;
  /** Try each endpoint at most once: errors are not retried, and a member that is down yields `connectionRefused`. */
  readonly once?: boolean | undefined;
  /** The `lock` or `elect` command that makes the call, such as `lock job`. */
  readonly command?: string | undefined;
  /** A script or a paste makes the call after its first request. This only affects the playback speed. */
  readonly isScripted?: boolean;
  /** An earlier request came from the same Enter or paste. */
  readonly isFollowUp?: boolean;
}

/** A stream to open. */
export interface TargetStream {
  readonly endpoints: readonly string[];
  readonly request: StreamRequest;
  /** Ended with `noLeader` by a member that has had no leader for three election timeouts. */
  readonly requireLeader: boolean;
  readonly token: Bytes | undefined;
  /** As in {@link TargetCall}. The client re-authenticates before it resumes a stream. */
  readonly login?: Login | undefined;
  /** As in {@link TargetCall}. The stream is not resumed either; it ends with `connectionLost`. */
  readonly once?: boolean | undefined;
  readonly command?: string | undefined;
  readonly isFollowUp?: boolean;
  readonly isScripted?: boolean;
}

/** A handle to a pending call, stream or timer. No callback fires after `cancel`. */
export interface TargetHandle {
  /** The client's ID for the operation, as it appears in the trace; undefined if it has none. */
  readonly id: number | undefined;
  cancel(): void;
  /** Pauses or resumes delivery at the source, for backpressure. Omitted if the operation cannot be paused. */
  hold?(isHeld: boolean): void;
}

/** A program's access to the cluster and to virtual time. */
export interface ConsoleTarget {
  /** Virtual time, µs. */
  now(): number;
  /** Calls `onReply` exactly once, unless cancelled. Before that, `onFailed` reports each failed attempt as it fails. */
  request(call: TargetCall, onReply: (outcome: CallOutcome) => void, onFailed?: (failed: RetryWarning) => void): TargetHandle;
  /** Delivers messages in order, then at most one final `end`. `onFailed` reports each failed authentication. */
  openStream(stream: TargetStream, onEvent: (event: StreamEvent) => void, onFailed?: (failed: RetryWarning) => void): TargetHandle;
  /**
   * Calls back once after `duration` µs of virtual time, unless cancelled.
   *
   * @param renewedLease set if the timer's only purpose is to keep this lease alive. This only affects the playback speed.
   */
  sleep(duration: number, onDone: () => void, renewedLease?: Id64): TargetHandle;
  /** Reports whether a fault has paused this client: now, and at each change. Omitted if none can. */
  onPause?(listener: (isPaused: boolean) => void): void;
}

/**
 * The transport-independent interface of one gRPC call to a member. The transport passes in encoded messages and sends the encoded
 * responses.
 */
import type { Bytes } from '../../base/index.ts';
import type { ApiError } from '../../engine/server/api/errors.ts';
import { decode } from '../../engine/server/codec/decode.ts';
import type { ProtoMessage } from '../../engine/server/codec/descriptor.ts';
import { encode } from '../../engine/server/codec/encode.ts';
import { RESPONSES, type RpcResponse } from '../../engine/server/codec/messages.ts';
import { connectionEnd } from '../gateway/httpTypes.ts';
import { type GrpcStatus, grpcStatusOf } from '../gateway/responses.ts';
import type { ConsoleTarget } from '../program/consoleTarget.ts';

/** The gRPC status code INTERNAL. */
const INTERNAL = 13;

/** A call, as provided by the transport. */
export interface GrpcCall {
  /** `/etcdserverpb.KV/Put`. */
  readonly path: string;
  /** The address of the member that serves the call. */
  readonly endpoint: string;
  readonly target: ConsoleTarget;
  /** The auth token; undefined if the client has not authenticated. */
  readonly token: Bytes | undefined;
  /** If true, a member without a leader rejects the call. */
  readonly requireLeader: boolean;
  /** Registers a callback for when the member has no leader, until the call ends. Omitted if the transport cannot tell. */
  whenLeaderless?(listener: () => void): void;
  /** @returns false on backpressure; {@link GrpcHandler.drained} is called when the client has caught up */
  send(message: Bytes): boolean;
  /** Ends the call. @param status defaults to OK */
  end(status?: GrpcStatus): void;
  /** Drops the connection because the member is down. */
  drop(): void;
}

/** Receives the transport's events. Nothing is sent after `cancel`. */
export interface GrpcHandler {
  message(bytes: Bytes): void;
  /** The client has finished sending. */
  halfClose(): void;
  /** The client disconnected, cancelled, or reached its deadline. */
  cancel(): void;
  /** The client has caught up after backpressure. */
  drained(): void;
}

/** Ends a call with the error's status, or drops the connection for a connection error. */
export function failCall(call: GrpcCall, error: ApiError): undefined {
  if (connectionEnd(error.code) === undefined) call.end(grpcStatusOf(error));
  else call.drop();
}

/** Decodes a message. If it is malformed, ends the call and returns undefined. */
export function readMessage<T>(call: GrpcCall, type: ProtoMessage<T>, bytes: Bytes, isUnary = false): T | undefined {
  const read = decode(type, bytes);
  if (read.ok) return read.value;
  const errorPrefix = isUnary ? 'error unmarshalling request' : 'failed to unmarshal the received message';
  call.end({ code: INTERNAL, message: `grpc: ${errorPrefix}: ${read.error}` });
  return undefined;
}

export function encodeGrpcResponse(response: RpcResponse): Bytes {
  return encode<RpcResponse>(RESPONSES[response.type], response);
}

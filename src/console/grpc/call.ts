/**
 * One gRPC call at one member, over whatever the console's programs run over. It knows no transport: who has one hands in messages
 * as bytes, and sends what comes.
 */
import type { Bytes } from '../../base/index.ts';
import type { ApiError } from '../../engine/server/api/errors.ts';
import { decode } from '../../engine/server/codec/decode.ts';
import { encode } from '../../engine/server/codec/encode.ts';
import type { Message } from '../../engine/server/codec/message.ts';
import { type Answer, RESPONSES } from '../../engine/server/codec/messages.ts';
import { connectionEnd } from '../gateway/http.ts';
import { type GrpcStatus, grpcStatusOf } from '../gateway/responses.ts';
import type { ConsoleTarget } from '../program/target.ts';

/** gRPC's number for what is broken. */
const INTERNAL = 13;

/** What a transport gives. */
export interface GrpcCall {
  /** `/etcdserverpb.KV/Put`. */
  readonly path: string;
  /** Of the member that is asked. */
  readonly endpoint: string;
  readonly target: ConsoleTarget;
  /** Which user asks; undefined: nobody has logged in. */
  readonly token: Bytes | undefined;
  /** A member without a leader refuses. */
  readonly requireLeader: boolean;
  /** Hears that the member has no leader, until the call is over. Left out: nobody knows. */
  whenLeaderless?(hear: () => void): void;
  /** @returns false: whoever reads it is behind, and {@link GrpcHandler.drained} tells when no more */
  send(message: Bytes): boolean;
  /** The last word. @param status left out: OK */
  end(status?: GrpcStatus): void;
  /** The member is gone, and the connection with it. */
  drop(): void;
}

/** What a transport tells. After `cancel` nothing is sent any more. */
export interface GrpcHandler {
  message(bytes: Bytes): void;
  /** The client has nothing more to say. */
  halfClose(): void;
  /** The client is gone, or waits no longer. */
  cancel(): void;
  /** Whoever reads has caught up. */
  drained(): void;
}

/** Ends a call as its member ended it: with words, or with the connection. */
export function refuse(call: GrpcCall, error: ApiError): undefined {
  if (connectionEnd(error.code) === undefined) call.end(grpcStatusOf(error));
  else call.drop();
}

/** The message in bytes, or the end of the call: they are none. */
export function readMessage<T>(call: GrpcCall, type: Message<T>, bytes: Bytes, isUnary = false): T | undefined {
  const read = decode(type, bytes);
  if (read.ok) return read.value;
  const what = isUnary ? 'error unmarshalling request' : 'failed to unmarshal the received message';
  call.end({ code: INTERNAL, message: `grpc: ${what}: ${read.error}` });
  return undefined;
}

export function encodeAnswer(response: Answer): Bytes {
  return encode<Answer>(RESPONSES[response.type], response);
}

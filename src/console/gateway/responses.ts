/** Encodes API responses and errors as the gateway's JSON, and maps errors to gRPC and HTTP status codes. */
import type { Bytes } from '../../base/index.ts';
import {
  type ApiError,
  describeApiError,
  type GrpcCode,
  parseApiError,
  stripStatusPrefix,
} from '../../engine/server/api/errors.ts';
import { message, string, uint32 } from '../../engine/server/codec/descriptor.ts';
import { RESPONSES, type RpcResponse } from '../../engine/server/codec/messages.ts';
import { encodeProtoJson } from './protoJson.ts';

/** Encodes the body of a unary response. */
export function encodeResponse(response: RpcResponse): Bytes {
  return encodeProtoJson<RpcResponse>(RESPONSES[response.type], response);
}

/** A message of a stream, with its newline. */
export function encodeStreamed(response: RpcResponse): Bytes {
  return `{"result":${encodeResponse(response)}}\n`;
}

/** An error as gRPC carries it. */
export interface GrpcStatus {
  readonly code: number;
  readonly message: Bytes;
}

/** gRPC status codes (google/rpc/code.proto). */
const CODES: Readonly<Record<GrpcCode, number>> = {
  Canceled: 1,
  Unknown: 2,
  InvalidArgument: 3,
  DeadlineExceeded: 4,
  NotFound: 5,
  AlreadyExists: 6,
  PermissionDenied: 7,
  ResourceExhausted: 8,
  FailedPrecondition: 9,
  Aborted: 10,
  OutOfRange: 11,
  Unimplemented: 12,
  Internal: 13,
  Unavailable: 14,
  DataLoss: 15,
  Unauthenticated: 16,
};

export const INVALID_ARGUMENT = 3;
export const UNKNOWN = 2;
const HTTP_STATUSES: Readonly<Record<number, number>> = {
  1: 499,
  3: 400,
  4: 504,
  5: 404,
  6: 409,
  7: 403,
  8: 429,
  9: 400,
  10: 409,
  11: 400,
  12: 501,
  14: 503,
  16: 401,
};

/** Maps a gRPC status to its HTTP status code. */
export function httpStatusOf({ code }: GrpcStatus): number {
  return HTTP_STATUSES[code] ?? 500;
}

export function grpcStatusOf(error: ApiError): GrpcStatus {
  const { grpc, text } = describeApiError(error);
  return { code: CODES[grpc], message: stripStatusPrefix(text) };
}

/** Converts a member's gRPC status back to an API error. */
export function errorOfStatus({ code, message }: GrpcStatus): ApiError {
  const found = Object.entries(CODES).find(([, number]) => number === code);
  return parseApiError((found?.[0] ?? 'Unknown') as GrpcCode, message); // a key of the table
}

/** google.rpc.Status. */
const Status = message<GrpcStatus>({ code: uint32('code'), message: string('message') });

export function encodeStatus(status: GrpcStatus): Bytes {
  return encodeProtoJson(Status, status);
}

/** Encodes the error message that ends a stream. */
export function encodeStreamError(status: GrpcStatus): Bytes {
  return `{"error":${encodeStatus(status)}}\n`;
}

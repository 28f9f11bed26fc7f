/** Encodes gRPC requests to a real etcd member and decodes its responses. etcd-io/etcd:api/etcdserverpb/rpc.proto */
import type { Bytes, Result } from '../../base/index.ts';
import { type ApiRequest, METHODS } from '../../engine/server/api/index.ts';
import { decode } from '../../engine/server/codec/decode.ts';
import { encode } from '../../engine/server/codec/encode.ts';
import { type Answer, type Asked, REQUESTS, RESPONSES, WatchRequest } from '../../engine/server/codec/messages.ts';

/** The method and first message of a call. */
export interface GrpcQuestion {
  /** `/etcdserverpb.KV/Put`. */
  readonly path: string;
  readonly message: Bytes;
}

/** A progress request for an open watch stream. */
export const PROGRESS_QUESTION: Bytes = encode(WatchRequest, { progress: {} });

/** Returns undefined if etcd has no such method, or the request is a message on an open stream. */
export function grpcQuestion(request: ApiRequest): GrpcQuestion | undefined {
  switch (request.type) {
    case 'watch':
      return { path: '/etcdserverpb.Watch/Watch', message: encode(WatchRequest, { create: request }) };
    case 'snapshot':
      return { path: '/etcdserverpb.Maintenance/Snapshot', message: '' };
    case 'watchProgress':
    case 'memberReplace':
    case 'inspect':
    case 'health':
      return undefined;
    default:
      return { path: `/etcdserverpb.${METHODS[request.type]}`, message: encode<Asked>(REQUESTS[request.type], request) };
  }
}

/** Decodes the response to a request of this type. Fails with protobuf-go's error message. */
export function readAnswer(type: Answer['type'], bytes: Bytes): Result<Answer, string> {
  return decode<Answer>(RESPONSES[type], bytes);
}

/** Encodes gRPC requests to a real etcd member and decodes its responses. etcd-io/etcd:api/etcdserverpb/rpc.proto */
import type { Bytes, Result } from '../../base/index.ts';
import { type ApiRequest, GRPC_METHODS } from '../../engine/server/api/index.ts';
import { decode } from '../../engine/server/codec/decode.ts';
import { encode } from '../../engine/server/codec/encode.ts';
import { REQUESTS, RESPONSES, type RpcRequest, type RpcResponse, WatchRequest } from '../../engine/server/codec/messages.ts';

/** The method and first message of a call. */
export interface GrpcRequest {
  /** `/etcdserverpb.KV/Put`. */
  readonly path: string;
  readonly message: Bytes;
}

/** A progress request for an open watch stream. */
export const PROGRESS_REQUEST: Bytes = encode(WatchRequest, { progress: {} });

/** Returns undefined if etcd has no such method, or the request is a message on an open stream. */
export function encodeGrpcRequest(request: ApiRequest): GrpcRequest | undefined {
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
      return { path: `/etcdserverpb.${GRPC_METHODS[request.type]}`, message: encode<RpcRequest>(REQUESTS[request.type], request) };
  }
}

/** Decodes the response to a request of this type. Fails with protobuf-go's error message. */
export function decodeGrpcResponse(type: RpcResponse['type'], bytes: Bytes): Result<RpcResponse, string> {
  return decode<RpcResponse>(RESPONSES[type], bytes);
}

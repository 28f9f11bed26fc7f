/** Shows one request in the three forms that clients use: an etcdctl command, the JSON gateway's body, and a gRPC message. */
import { type Bytes, utf8Decode } from '../base/index.ts';
import type { ApiRequest } from '../engine/server/api/index.ts';
import { type AnnotatedField, annotateFields } from '../engine/server/codec/annotate.ts';
import type { ProtoMessage } from '../engine/server/codec/descriptor.ts';
import { REQUESTS, RESPONSES, type RpcResponse, WatchRequest } from '../engine/server/codec/messages.ts';
import { encodeProtoJson } from './gateway/protoJson.ts';
import { UNARY_METHODS } from './gateway/requestRoutes.ts';
import { encodeResponse } from './gateway/responses.ts';
import { encodeGrpcResponse } from './grpc/callInterface.ts';
import { encodeGrpcRequest } from './grpc/clientCodec.ts';
import { quoteWord } from './parse/tokenize.ts';
import { etcdctlCommand, shellWord } from './print/etcdctlCommand.ts';

export interface GrpcMessage {
  /** The message after gRPC's five-byte prefix: a compression flag and a big-endian length. */
  readonly framed: Bytes;
  readonly fields: readonly AnnotatedField[];
}

export interface RequestForms {
  /** Undefined if etcdctl cannot send the request. */
  readonly etcdctl: string | undefined;
  /** Undefined, like `grpc`, for a request that is not a call of etcd's gRPC API. */
  readonly json: { readonly path: string; readonly body: string; readonly curl: string } | undefined;
  readonly grpc: (GrpcMessage & { readonly path: string }) | undefined;
  /** The request has a password, which all forms replace with `PASSWORD`. */
  readonly hidesPassword: boolean;
}

const STREAM_PATHS: Readonly<Record<string, string>> = {
  watch: '/watch',
  leaseKeepAlive: '/lease/keepalive',
  snapshot: '/maintenance/snapshot',
};

/**
 * @param endpoints client URLs; curl uses the first
 * @param user the name with which the client logs in, if it does
 */
export function requestForms(original: ApiRequest, endpoints: readonly string[], user?: Bytes): RequestForms {
  const hidesPassword = 'password' in original && original.password !== '';
  const request = 'password' in original && hidesPassword ? { ...original, password: 'PASSWORD' } : original;
  const etcdctl = etcdctlCommand(request, [
    ...(endpoints.length === 0 ? [] : [`--endpoints=${quoteWord(endpoints.join())}`]),
    ...(user === undefined ? [] : [`--user=${shellWord(user)}`]),
  ]);
  const grpc = encodeGrpcRequest(request);
  const wire = wireMessageOf(request);
  if (grpc === undefined || wire === undefined) return { etcdctl, json: undefined, grpc: undefined, hidesPassword };
  const path = `/v3${STREAM_PATHS[request.type] ?? [...UNARY_METHODS].find(([, type]) => type === request.type)?.[0]}`;
  const body = utf8Decode(encodeProtoJson(wire.descriptor, wire.value));
  const header = user === undefined ? '' : ' -H "Authorization: $TOKEN"';
  return {
    etcdctl,
    json: { path, body, curl: `curl ${endpoints[0] ?? 'http://127.0.0.1:2379'}${path}${header} -d ${quoteWord(body)}` },
    grpc: { path: grpc.path, ...frameMessage(wire.descriptor, grpc.message) },
    hidesPassword,
  };
}

/** A response as the gateway's body and as a gRPC message. */
export function responseForms(response: RpcResponse): { readonly json: string; readonly grpc: GrpcMessage } {
  return { json: utf8Decode(encodeResponse(response)), grpc: frameMessage(RESPONSES[response.type], encodeGrpcResponse(response)) };
}

function frameMessage(descriptor: ProtoMessage, message: Bytes): GrpcMessage {
  const size = message.length;
  return {
    framed: String.fromCharCode(0, size >>> 24, (size >>> 16) & 0xff, (size >>> 8) & 0xff, size & 0xff) + message,
    fields: annotateFields(descriptor, message),
  };
}

function wireMessageOf(request: ApiRequest): { readonly descriptor: ProtoMessage; readonly value: unknown } | undefined {
  switch (request.type) {
    case 'watch':
      return { descriptor: WatchRequest, value: { create: request } };
    case 'watchProgress':
    case 'memberReplace':
    case 'inspect':
    case 'health':
      return undefined;
    default:
      return { descriptor: REQUESTS[request.type], value: request };
  }
}

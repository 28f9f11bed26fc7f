// Tests the gRPC client codec: the server decodes every request that the client encodes, and responses recorded from a real etcd
// decode completely.
// @module-tag long
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { hexEncode, ZERO_ID } from '../../../src/base/index.ts';
import { toApiRequest, type UnaryWireRequest } from '../../../src/console/gateway/requestRoutes.ts';
import { errorOfStatus, grpcStatusOf } from '../../../src/console/gateway/responses.ts';
import { encodeGrpcResponse } from '../../../src/console/grpc/callInterface.ts';
import { decodeGrpcResponse, encodeGrpcRequest } from '../../../src/console/grpc/clientCodec.ts';
import { GRPC_UNARY } from '../../../src/console/grpc/methods.ts';
import { describeApiError } from '../../../src/console/index.ts';
import { decode } from '../../../src/engine/server/codec/decode.ts';
import { REQUESTS, WatchRequest } from '../../../src/engine/server/codec/messages.ts';
import type { ApiRequest } from '../../../src/engine/server/index.ts';
import { anyRequest } from '../../runs/anyRequest.ts';
import { scaled } from '../../scale.ts';

/** Request types that are streams or are not part of etcd's API. */
const OTHERS = ['snapshot', 'leaseKeepAlive', 'watchProgress', 'memberReplace', 'inspect', 'health'];

function received(request: ApiRequest): unknown {
  const { path = '', message = '' } = encodeGrpcRequest(request) ?? {};
  if (request.type === 'watch') {
    const output = decode(WatchRequest, message);
    return output.ok && output.value.create;
  }
  const type = GRPC_UNARY.get(path);
  const read = type && decode<UnaryWireRequest>(REQUESTS[type], message);
  return read?.ok && toApiRequest(read.value);
}

test('every encoded request decodes to the same request', async () => {
  const supportedRequests = anyRequest.filter(({ type }) => !OTHERS.includes(type));
  await fc.assert(
    fc.property(supportedRequests, (request) => {
      const isRefused = request.type === 'range' && request.key === '';
      const whole = request.type === 'watch' ? { fragment: false, watchId: ZERO_ID, ...request } : request;
      expect(received(request)).toEqual(isRefused ? 'emptyKey' : whole);
    }),
    { numRuns: scaled(2_000) },
  );
});

test('responses from a real etcd decode completely', () => {
  const path = new URL('../../recorded/etcdctl/golden/protobuf.json', import.meta.url);
  const golden = JSON.parse(readFileSync(path, 'utf8')) as readonly { readonly args?: readonly string[]; readonly hex?: string }[];
  const types = { put: 'put', get: 'range', del: 'deleteRange', txn: 'txn' } as const;
  let count = 0;
  for (const { args = [], hex = '' } of golden) {
    const type = types[args[0] as keyof typeof types]; // undefined for all others
    if (type === undefined || hex === '') continue;
    const read = decodeGrpcResponse(type, Buffer.from(hex, 'hex').toString('latin1'));
    expect(hexEncode(read.ok ? encodeGrpcResponse(read.value) : '')).toBe(hex);
    count++;
  }
  expect(count).toBeGreaterThan(8);
});

test('known errors round-trip through gRPC statuses, and unknown ones keep their text', () => {
  for (const code of ['compacted', 'invalidAuthToken', 'unknownMethod', 'noLeader'] as const)
    expect(errorOfStatus(grpcStatusOf({ code }))).toEqual({ code });
  const unknownError = errorOfStatus({ code: 12, message: 'unknown method Downgrade' });
  expect(describeApiError(unknownError)).toEqual({
    grpc: 'Unimplemented',
    text: 'rpc error: code = Unimplemented desc = unknown method Downgrade',
  });
  expect(grpcStatusOf(unknownError)).toEqual({ code: 12, message: 'unknown method Downgrade' });
});

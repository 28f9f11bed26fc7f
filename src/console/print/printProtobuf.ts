/** The `protobuf` writer: raw bytes of etcd's messages, without a newline. */
import type { Bytes } from '../../base/index.ts';
import { encode } from '../../engine/server/codec/encode.ts';
import { RESPONSES, ResponseHeader, type RpcResponse } from '../../engine/server/codec/messages.ts';
import type { PrintedResponse } from './printable.ts';

export function printProtobuf(response: PrintedResponse): Bytes {
  switch (response.type) {
    // The client library's lease responses have no encoding of their own, so etcdctl writes the embedded header.
    case 'leaseGrant':
    case 'leaseKeepAlive':
    case 'leaseTimeToLive':
    case 'leaseLeases':
      return encode(ResponseHeader, response.header);
    // The library's watch response lacks these two fields.
    case 'watch':
      return encode(RESPONSES.watch, { ...response, cancelReason: '', fragment: false });
    default:
      return encode<RpcResponse>(RESPONSES[response.type], response);
  }
}

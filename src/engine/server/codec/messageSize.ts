/** Computes the wire sizes of API requests and responses. Messages that are not part of etcd's API have size 0. */
import { ZERO_ID } from '../../../base/index.ts';
import type { ApiRequest, ApiResponse, ResponseHeader, TxnOperation, WatchEvent, WatchResponse } from '../api/index.ts';
import { sizeOf } from './encode.ts';
import { REQUESTS, RESPONSES, RequestOp, type RpcRequest, WatchRequest } from './messages.ts';

/** The default limit on a request message, both in the member and in the client library: 2 MiB. */
export const MAX_MESSAGE_SIZE = 2 * 1024 * 1024;

export function requestSize(request: ApiRequest): number {
  switch (request.type) {
    case 'watch':
      return sizeOf(WatchRequest, { create: request });
    case 'watchProgress':
      return sizeOf(WatchRequest, { progress: {} });
    case 'authUserAdd': // etcd's own client always sends `options`, even when empty
      return sizeOf(REQUESTS.authUserAdd, request) + (request.noPassword ? 0 : 2);
    case 'inspect':
    case 'health':
    case 'memberReplace':
      return 0;
    default:
      return sizeOf<RpcRequest>(REQUESTS[request.type], request);
  }
}

/** @param hasWholeHeader false measures the response as the store returns it, with only the revision in its header */
export function responseSize(response: ApiResponse, hasWholeHeader = true): number {
  if (response.type === 'inspect' || response.type === 'health' || response.type === 'memberReplace') return 0;
  const { revision } = response.header;
  const header = hasWholeHeader ? response.header : { clusterId: ZERO_ID, memberId: ZERO_ID, revision, raftTerm: 0 };
  return sizeOf<ApiResponse>(RESPONSES[response.type], hasWholeHeader ? response : { ...response, header });
}

/** Size of a response that contains only a header. */
export function headerOnlySize(header: ResponseHeader): number {
  return sizeOf(RESPONSES.compaction, { type: 'compaction', header });
}

/** Size of one transaction operation, wrapped in its RequestOp. */
export function operationSize(operation: TxnOperation): number {
  return sizeOf(RequestOp, operation);
}

/** Size that one event adds to a watch response. */
export function watchEventSize(event: WatchEvent): number {
  return sizeOf<Partial<WatchResponse>>(RESPONSES.watch, { events: [event] });
}

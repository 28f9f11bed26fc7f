/** The types that the output writers format: API responses and per-endpoint results. */
import type { Bytes } from '../../base/index.ts';
import type { RpcResponse } from '../../engine/server/codec/messages.ts';
import { formatGoDuration } from '../parse/goText.ts';

/** The responses that go through a writer. Commands format the others themselves. */
export type PrintedResponse = Exclude<
  RpcResponse,
  {
    type:
      | 'status'
      | 'hash'
      | 'hashKv'
      | 'compaction'
      | 'defragment'
      | 'snapshot'
      | 'watchProgress'
      | 'authenticate'
      | 'authEnable'
      | 'authDisable';
  }
>;

/** The result of a health check on one endpoint. */
export interface EndpointHealth {
  readonly endpoint: Bytes;
  /** µs; undefined if authentication failed, so no request was sent. */
  readonly took: number | undefined;
  /** Undefined if the endpoint is healthy. */
  readonly error: Bytes | undefined;
}

export function formatTook({ took }: EndpointHealth): Bytes {
  return took === undefined ? '' : formatGoDuration(took);
}

/** The response from one endpoint. */
export interface EndpointResponse<R> {
  readonly endpoint: Bytes;
  readonly response: R;
}

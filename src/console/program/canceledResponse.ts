/** The response with which etcd confirms that a client has canceled a watch. */
import type { ResponseHeader, WatchResponse } from '../../engine/server/api/index.ts';

export function canceledResponse(header: ResponseHeader): WatchResponse {
  return { type: 'watch', header, created: false, canceled: true, cancelReason: '', compactRevision: 0, events: [] };
}

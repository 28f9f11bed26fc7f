/** Replaces `node:zlib` in the browser, where gzip and gunzip fail with an error. */

export const constants = {};

export function gunzipSync(): never {
  throw new Error('gzip is not available in a page');
}

export const gzipSync: () => never = gunzipSync;

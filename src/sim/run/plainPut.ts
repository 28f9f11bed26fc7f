/** Builds the put that simulated clients and preset logs use. */
import { type Bytes, ZERO_ID } from '../../base/index.ts';
import type { PutRequest } from '../../engine/server/index.ts';

/** A put without a lease or options. */
export function plainPut(key: Bytes, value: Bytes): PutRequest {
  return { type: 'put', key, value, lease: ZERO_ID, prevKv: false, ignoreValue: false, ignoreLease: false };
}

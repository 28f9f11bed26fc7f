/** Simulates a put and then a get of one key on a fresh cluster, for showing their messages. */

import type { Bytes } from '../../base/index.ts';
import type { UnaryRequest } from '../../engine/server/index.ts';
import type { CallEnd } from '../environment/client/state.ts';
import { plainPut } from '../run/plainPut.ts';
import { rangeOf, scenarioOf, sendAndWait, startRun } from './shortRun.ts';

export interface Exchange {
  readonly request: UnaryRequest;
  readonly outcome: CallEnd;
}

export function simulatePutAndGet(key: Bytes, value: Bytes): Readonly<Record<'put' | 'get', Exchange>> {
  const run = startRun(scenarioOf(1));
  const exchange = (request: UnaryRequest): Exchange => ({ request, outcome: sendAndWait(run, 1, request) });
  return { put: exchange(plainPut(key, value)), get: exchange(rangeOf(key, '')) };
}

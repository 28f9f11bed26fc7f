/**
 * The requests of a background workload. Each is a pure function of the seed, the settings and its start time, so the workload has
 * no state to copy. Requests start at whole milliseconds, and a request's call number encodes its start time.
 */

import { below, chance, createPrng } from '../../base/index.ts';
import { DEFAULT_RANGE_OPTIONS } from '../../engine/kv/index.ts';
import type { ApiRequest } from '../../engine/server/index.ts';
import type { CallAction, Workload } from './action.ts';
import { callText } from './callText.ts';
import { plainPut } from './plainPut.ts';
import { MILLISECOND, SECOND, type SimTime } from './scenario.ts';

export const DEFAULT_WORKLOAD: Workload = { rate: 20, reads: 50, keys: 10 };
/** Requests per second. The page keeps every trace row in memory. */
export const MAX_WORKLOAD_RATE = 100;
export const MAX_WORKLOAD_KEYS = 1_000;

export const WORKLOAD_TIMEOUT: SimTime = 2 * SECOND;
export const WORKLOAD_KEY_PREFIX = 'load/';
/** The highest client ordinal that a trace row can hold. */
export const WORKLOAD_CLIENT = 255;
/** Far above the call numbers of consoles and external clients, which count from 1. */
const FIRST_CALL = 1e12;

/** A workload in progress. Like a real client, it keeps the endpoints that it was started with. */
export interface RunningWorkload extends Workload {
  readonly endpoints: readonly number[];
}

export function isWorkloadCall(call: number): boolean {
  return call >= FIRST_CALL;
}

export function workloadCallStart(call: number): SimTime {
  return Math.round(call - FIRST_CALL) * MILLISECOND; // rounding makes it a small integer again, which V8 does not box
}

/**
 * The first request at or after `time`. Every second is divided into `rate` slots, each with one request at a random time, so the
 * offered load is constant without being in step with the heartbeats.
 */
export function nextWorkloadCall(seed: number, { rate, reads, keys, endpoints }: RunningWorkload, time: SimTime): CallAction {
  const slotStartMs = (slot: number) => Math.floor((slot * 1_000) / rate);
  for (let slot = Math.floor((time * rate) / SECOND); ; slot++) {
    const prng = createPrng(seed, `workload ${slot}`);
    const startMs = slotStartMs(slot) + below(prng, slotStartMs(slot + 1) - slotStartMs(slot));
    if (startMs * MILLISECOND < time) continue;
    const first = below(prng, endpoints.length);
    const isRead = chance(prng, reads, 100);
    const key = `${WORKLOAD_KEY_PREFIX}${1 + below(prng, keys)}`;
    // Every value is unique, so that the checkers can tell which write a read saw.
    const request: ApiRequest = isRead
      ? { ...DEFAULT_RANGE_OPTIONS, type: 'range', key, rangeEnd: '', serializable: false }
      : plainPut(key, `${startMs}`);
    return {
      type: 'call',
      client: WORKLOAD_CLIENT,
      call: FIRST_CALL + startMs,
      endpoints: endpoints.slice(first).concat(endpoints.slice(0, first)), // a spread reserves spare room
      request,
      timeout: WORKLOAD_TIMEOUT,
      requireLeader: false,
      text: callText(request),
    };
  }
}

/**
 * The `index` column of a workload's call row, which has no journal entry to describe it: the key's number, negative for a read.
 */
export function encodeWorkloadRequest(request: ApiRequest): number {
  const key = 'key' in request ? Number(request.key.slice(WORKLOAD_KEY_PREFIX.length)) : 0;
  return request.type === 'range' ? -key : key;
}

/** The command of a workload's call. @param encoded the result of {@link encodeWorkloadRequest} */
export function workloadCallText(call: number, encoded: number): string {
  const key = `${WORKLOAD_KEY_PREFIX}${Math.abs(encoded)}`;
  return encoded < 0 ? `get ${key}` : `put ${key} ${call - FIRST_CALL}`;
}

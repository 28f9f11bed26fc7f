/** The work items that the kernel yields to its driver. */
import type { DiskRecord } from '../../engine/server/index.ts';
import type { Delivery, HostConfig, HostResult } from '../host/index.ts';
import type { SimTime } from '../run/scenario.ts';

/** Work that must be executed before the kernel continues. The items of one round may run in parallel. */
export type Work =
  | { readonly type: 'boot'; readonly config: HostConfig; readonly records: readonly DiskRecord[]; readonly at: SimTime }
  | { readonly type: 'run'; readonly member: number; readonly until: SimTime; readonly deliveries: readonly Delivery[] }
  /** The process has ended; there is no result. */
  | { readonly type: 'stop'; readonly member: number };

/** Yields work and receives its results in the same order. */
export type WorkGenerator<T = void> = Generator<readonly Work[], T, readonly (HostResult | undefined)[]>;

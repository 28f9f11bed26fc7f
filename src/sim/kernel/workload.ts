/** Runs the background workload. Its next request waits in its client's inbox like a timer, so the horizons account for it. */

import type { Workload } from '../run/action.ts';
import type { SimTime } from '../run/scenario.ts';
import { nextWorkloadCall, WORKLOAD_CLIENT, workloadCallStart } from '../run/workload.ts';
import { filterEvents, pushEvent } from './eventQueue.ts';
import { CLIENT_SOURCE, clientOf, type Kernel } from './state.ts';

/** Starts or changes the workload, or stops it if the rate is 0. Open requests run to their end. */
export function setWorkload(kernel: Kernel, { rate, reads, keys }: Workload, time: SimTime): void {
  if (kernel.workload !== undefined) {
    const client = clientOf(kernel, WORKLOAD_CLIENT);
    client.inbox = filterEvents(client.inbox, ({ event }) => event.type !== 'begin');
  }
  const endpoints = kernel.membership.members.filter(({ isLearner }) => !isLearner).map(({ id }) => kernel.places.get(id) ?? 0);
  kernel.workload = rate === 0 ? undefined : { rate, reads, keys, endpoints: endpoints.sort((a, b) => a - b) };
  scheduleWorkloadCall(kernel, time);
}

/** Queues the workload's first request at or after `time`. */
export function scheduleWorkloadCall(kernel: Kernel, time: SimTime): void {
  if (kernel.workload === undefined) return;
  const action = nextWorkloadCall(kernel.scenario.seed, kernel.workload, time);
  const client = clientOf(kernel, WORKLOAD_CLIENT);
  pushEvent(client.inbox, {
    time: workloadCallStart(action.call),
    source: CLIENT_SOURCE + WORKLOAD_CLIENT,
    sequence: client.sequence++,
    event: { type: 'begin', call: action.call, action },
  });
}

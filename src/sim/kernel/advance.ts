/**
 * The kernel's main loop. It plans deliveries that cannot affect each other, yields them to a driver, and commits the results in
 * its own deterministic order (ARCHITECTURE.md, rule 2). It never calls a member. Between two calls of {@link advance} its state is
 * plain data.
 */
import type { JournalEntry } from '../run/action.ts';
import type { SimTime } from '../run/scenario.ts';
import type { StopAt } from '../run/trace.ts';
import { runClient } from './clients.ts';
import { commitResults, performWork } from './commitWork.ts';
import { settleConnections } from './connections.ts';
import { executeAction } from './executeAction.ts';
import { nextEvent, planHorizons } from './horizons.ts';
import { horizonBeforeRefusal, takeDeliveries } from './messageTransport.ts';
import { bootWork } from './processLifecycle.ts';
import { hasStopRow, releaseRows } from './releaseRows.ts';
import { isNearRowBudget, maxLeadOf } from './rowBudget.ts';
import type { Kernel } from './state.ts';
import type { Work, WorkGenerator } from './workItems.ts';

/** How work is scheduled: each node up to its horizon, or one microsecond at a time. Both produce the same run. */
export type SchedulingMode = 'horizons' | 'oneByOne';

/** Sorting a few rows after every round is slower, and many pending rows burden the garbage collector. */
const ROWS_PER_RELEASE = 64;

/**
 * Simulates every event before `until`. Yields work, and expects the results in the same order.
 *
 * @returns the virtual time reached: `until`, just after the first row that matches `stop`, or the end of the row budget
 */
export function* advance(kernel: Kernel, until: SimTime, pacing: SchedulingMode, stop?: StopAt): WorkGenerator<SimTime> {
  if (!kernel.hasStarted) {
    kernel.hasStarted = true;
    yield* performWork(
      kernel,
      kernel.members.map((member) => bootWork(kernel, member, 0)),
    );
    settleConnections(kernel, 0);
  }
  const maxLead = maxLeadOf(kernel);
  while (kernel.now < Math.min(until, kernel.budgetEnd)) {
    const action = kernel.journal[kernel.done];
    const next = nextEvent(kernel);
    if (isNearRowBudget(kernel)) releaseRows(kernel, Math.min(next, until, action?.at ?? until));
    const end = Math.min(until, kernel.budgetEnd);
    const bound = Math.min(end, action?.at ?? end);
    if (next >= bound) {
      releaseRows(kernel, bound);
      kernel.now = bound;
      if (action !== undefined && action.at < end) {
        const released = kernel.released.rows.length;
        // The loop condition has read this entry.
        while (kernel.journal[kernel.done]?.at === bound) yield* executeAction(kernel, kernel.journal[kernel.done] as JournalEntry);
        // User actions at `bound` and member events at `bound` form one instant, so stop only if no such event is left.
        if (stop !== undefined && nextEvent(kernel) > bound) {
          releaseRows(kernel, bound + 1);
          if (hasStopRow(kernel, released, stop)) {
            kernel.now = bound + 1;
            return kernel.now;
          }
        }
        continue;
      }
      return kernel.now;
    }
    const work = planRound(kernel, next, Math.min(bound, next + maxLead), pacing === 'oneByOne' || stop !== undefined);
    if (work.length > 0) {
      // `performWork`, without a generator for each round.
      const stops = commitResults(kernel, work, yield work);
      if (stops.length > 0) yield stops;
    }
    if (stop === undefined && kernel.pendingRows.length < ROWS_PER_RELEASE) continue;
    const released = kernel.released.rows.length;
    releaseRows(kernel, Math.min(nextEvent(kernel), bound));
    if (stop !== undefined && hasStopRow(kernel, released, stop)) {
      kernel.now = next + 1;
      return kernel.now;
    }
  }
  return kernel.now;
}

/** Runs the clients, and returns the members' next set of deliveries that cannot affect each other. */
function planRound(kernel: Kernel, next: SimTime, bound: SimTime, isOneByOne: boolean): Work[] {
  const horizons = isOneByOne ? undefined : planHorizons(kernel, bound);
  for (const client of kernel.clients.values()) runClient(kernel, client, horizons?.clients ?? next + 1, next);
  const work: Work[] = [];
  for (const member of kernel.members) {
    const until = horizonBeforeRefusal(member, horizons?.members[member.ordinal - 1] ?? next + 1);
    const deliveries = takeDeliveries(kernel, member, until);
    if (!member.isUp || member.isPaused || (deliveries.length === 0 && member.nextLocal >= until)) continue;
    work.push({ type: 'run', member: member.ordinal, until, deliveries });
  }
  return work;
}

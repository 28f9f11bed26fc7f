/** Advances a paused run until the entry of a pending write is in flight, so that the user need not pause at the right moment. */
import type { Action, Run } from '../../../workers/index.ts';

const WRITES = ['put', 'deleteRange'];
/** A write that the leader has not sent after so many messages or fsyncs waits for something else. */
const MAX_STEPS = 6;

/** The number of the first call that writes a key. */
export function pendingWriteOf(waiting: readonly Action[]): number | undefined {
  return waiting.flatMap((action) => (action.type === 'call' && WRITES.includes(action.request.type) ? action.call : []))[0];
}

/** Stops when the first copy is half-way. Gives up if the user plays or rewinds. */
export async function sendEntry(run: Run): Promise<void> {
  const call = pendingWriteOf(run.state().waiting);
  const { latency, uneven } = run.scenario;
  const stride = Math.ceil(Math.min(latency, ...Object.values(uneven)) / 3);
  const end = run.live() + MAX_STEPS * run.frame().timing.slowestStep;
  for (let time = run.live() + stride; call !== undefined && time < end; time += stride) {
    await run.advanceTo(time);
    if (run.state().playing || !run.state().atLive) return;
    const { flights, entryOfCall } = run.frame();
    const entry = entryOfCall.get(call);
    const copies = flights.filter(({ kind, index }) => kind === 'append' && entry !== undefined && index >= entry.index);
    if (copies.length > 0)
      return run.advanceTo(Math.min(end, ...copies.map(({ sentAt, arrivesAt }) => Math.floor((sentAt + arrivesAt) / 2))));
  }
}

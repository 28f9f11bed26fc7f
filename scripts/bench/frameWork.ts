/** Reads the main thread's work per frame from a Chromium trace. */

export const TRACE_OPTIONS = { categories: ['toplevel', 'devtools.timeline', '__metadata'] };

interface TraceEvent {
  readonly name: string;
  readonly ph: string;
  readonly pid: number;
  readonly tid: number;
  readonly ts: number;
  readonly dur?: number;
  /** CPU time within `dur`. */
  readonly tdur?: number;
  readonly args?: { readonly name?: string };
}

/** Main-thread CPU time per frame in ms, from the end of one frame's task to the end of the next. */
export function workPerFrame(trace: string): number[] {
  const { traceEvents } = JSON.parse(trace) as { readonly traceEvents: readonly TraceEvent[] }; // Chromium's own format
  const mainThreads = new Set(
    traceEvents
      .filter((event) => event.name === 'thread_name' && event.args?.name === 'CrRendererMain')
      .map((event) => `${event.pid} ${event.tid}`),
  );
  const onMain = traceEvents.filter((event) => event.ph === 'X' && mainThreads.has(`${event.pid} ${event.tid}`));
  const callbacks = onMain.filter((event) => event.name === 'FireAnimationFrame').sort((a, b) => a.ts - b.ts);
  const thread = callbacks[0];
  if (thread === undefined) throw new Error('the trace has no frame');
  const tasks = onMain
    .filter((event) => event.pid === thread.pid && event.tid === thread.tid && /RunTask$/.test(event.name))
    .sort((a, b) => a.ts - b.ts);
  const workTimes: number[] = [];
  let work = 0;
  let next = 0;
  let coveredUntil = 0;
  for (const task of tasks) {
    const end = task.ts + (task.dur ?? 0);
    if (end <= coveredUntil) continue; // a task inside a task
    work += task.tdur ?? task.dur ?? 0;
    coveredUntil = end;
    let isFrame = false;
    while ((callbacks[next]?.ts ?? Number.POSITIVE_INFINITY) < end) {
      isFrame = true;
      next++;
    }
    if (!isFrame) continue;
    workTimes.push(work / 1_000);
    work = 0;
  }
  return workTimes;
}

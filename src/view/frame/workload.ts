/** The view state of the background workload: its results per second, and which log entries are its routine traffic. */

import { EndRow, isWorkloadCall, OUTCOME_CODE, ROW_KIND, type Row, SECOND, workloadCallStart } from '../../sim/index.ts';
import { isPendingCall } from './callFrame.ts';
import { hasPassed } from './discreteState.ts';
import { entryText } from './entryTexts.ts';
import type { Frame, MemberFrame } from './frame.ts';
import { logTerm } from './lookup.ts';
import type { WorkloadSample } from './timeline.ts';

/** Counts the row if it ends a request of the workload. Samples are replaced, not changed, so copies of the list share them. */
export function sampleWorkload(samples: WorkloadSample[], row: Row): void {
  const { kind, time, ref } = row;
  if (kind !== ROW_KIND.end || !isWorkloadCall(ref)) return;
  const second = Math.floor(time / SECOND);
  const sample = (samples.at(-1)?.second === second ? samples.pop() : undefined) ?? emptySample(second);
  const latency = time - workloadCallStart(ref);
  samples.push(
    EndRow.outcomeCode(row) === OUTCOME_CODE.ok
      ? {
          ...sample,
          ok: sample.ok + 1,
          totalLatency: sample.totalLatency + latency,
          maxLatency: Math.max(sample.maxLatency, latency),
        }
      : { ...sample, errors: sample.errors + 1 },
  );
}

/** One sample for each second from `first` to `last`, including those in which no request ended. */
export function workloadSamples(samples: readonly WorkloadSample[], first: number, last: number): readonly WorkloadSample[] {
  const all = Array.from({ length: Math.max(0, last - first + 1) }, (_, i) => emptySample(first + i));
  for (const sample of samples.slice(samples.findLastIndex(({ second }) => second < first) + 1))
    if (sample.second <= last) all[sample.second - first] = sample;
  return all;
}

/** Of the successful requests, µs; undefined if there were none. */
export function meanLatency({ ok, totalLatency }: WorkloadSample): number | undefined {
  return ok === 0 ? undefined : totalLatency / ok;
}

function emptySample(second: number): WorkloadSample {
  return { second, ok: 0, errors: 0, totalLatency: 0, maxLatency: 0 };
}

/** A request that is older than this is late, virtual µs. It covers a heartbeat interval at etcd's default. */
const ROUTINE_AGE = 250_000;

/**
 * Whether the leader's entries from `first` to `last` are all recent writes of the workload. Some are always on their way, so the
 * headline and the steps pass over them until they are late.
 */
export function isRoutineTraffic(frame: Frame, leader: MemberFrame, first: number, last: number): boolean {
  for (let index = first; index <= last; index++) {
    const call = entryText(frame.texts, logTerm(leader.log, index), index)?.call ?? 0;
    if (!isWorkloadCall(call) || hasPassed(frame, workloadCallStart(call) + ROUTINE_AGE + 1)) return false;
  }
  return true;
}

/** With more requests open, one change would not end before the next begins. */
const MAX_OPEN_CALLS = 4;

/** Whether requests change the frame faster than one can follow. */
export function hasBusyClients({ faults, calls }: Frame): boolean {
  if (faults.workload !== undefined) return true;
  return calls.filter(isPendingCall).length > MAX_OPEN_CALLS;
}

/**
 * Records how far each call has come, as phase rows. A forwarded proposal is matched to its call by the request id in its entry.
 */
import type { Id64 } from '../../base/index.ts';
import type { Message } from '../../engine/raft/index.ts';
import { requestIdOf, type TimedOutput } from '../host/index.ts';
import { CALL_PHASES, makeRow, type RecordedPhase, ROW_KIND } from '../run/trace.ts';
import { isWorkloadCall } from '../run/workload.ts';
import { addRow } from './releaseRows.ts';
import type { Kernel } from './state.ts';

/** Call after the output has been committed, so that the row follows the send row of a forwarded proposal. */
export function recordPhase(kernel: Kernel, member: number, timed: TimedOutput): void {
  const { output } = timed;
  switch (output.type) {
    case 'waiting':
      addPhaseRow(kernel, member, timed, output.call, output.for, output.index);
      return;
    case 'proposed':
      addPhaseRow(kernel, member, timed, output.call, 'proposed');
      return;
    case 'send':
      if (output.message.type === 'MsgProp') addPhaseRow(kernel, member, timed, callOf(kernel, output.message), 'forwarded');
      return;
    case 'proposalDropped':
      addPhaseRow(kernel, member, timed, callOf(kernel, output.message), 'dropped');
      return;
    default:
  }
}

/** 0 if no client requested the proposal, or if a leader has appended it already. */
function callOf({ calls }: Kernel, { entries: [entry] }: Message): number {
  return entry === undefined ? 0 : (calls.get(requestIdOf(entry) as Id64) ?? 0); // '' is not an id and matches nothing
}

function addPhaseRow(
  kernel: Kernel,
  a: number,
  { time, sequence }: TimedOutput,
  call: number,
  phase: RecordedPhase,
  index = 0,
): void {
  if (call === 0 || isWorkloadCall(call)) return;
  addRow(kernel, a, sequence, makeRow(time, ROW_KIND.phase, { a, index, p: CALL_PHASES.indexOf(phase), ref: call }));
}

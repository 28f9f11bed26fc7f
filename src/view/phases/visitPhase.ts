/** Gives the time and the row of a phase that the user has chosen. */

import type { Frame } from '../frame/frame.ts';
import type { OperationPhase } from '../frame/operations.ts';
import { type PhaseRowData, type RowPhase, rowOf } from './phaseRow.ts';

export interface PhaseVisit {
  /** The id of the operation. */
  readonly id: string;
  readonly phase: OperationPhase;
}

/** A round trip and an fsync take at most this many steps. */
const STEPS_PER_PHASE = 3;

/**
 * Returns the middle of a phase. A phase that is stuck is shown as soon as its replies are due, because by its middle the leader
 * may have changed. A write may be committed after its request has ended.
 */
export function visitTimeOf({ from = 0, until }: RowPhase, live: number, { slowestStep }: Frame['timing']): number {
  const half = Math.floor(((until ?? live) - from) / 2);
  return from + Math.max(0, Math.min(half, STEPS_PER_PHASE * slowestStep));
}

/** Several phases can share an instant, so the chosen one is made the current one. */
export function visitedRow(frame: Frame, { id, phase }: PhaseVisit): PhaseRowData | undefined {
  const operation = frame.operations.find((each) => each.id === id);
  const row = operation && rowOf(frame, operation);
  return row && { ...row, current: phase, status: row.current === phase && row.status !== 'done' ? row.status : 'moving' };
}

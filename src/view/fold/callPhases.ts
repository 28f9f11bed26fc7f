/** Folds the phase of each call: from its phase rows, and from the loss of the message or process that has it. */
import { PhaseRow, type Row } from '../../sim/index.ts';
import type { CallPhase } from '../frame/callPhase.ts';
import type { CallFrame } from '../frame/frame.ts';
import { updateCall } from './calls.ts';
import type { Fold } from './state.ts';

export function foldPhase(fold: Fold, row: Row): void {
  const call = fold.calls.get(row.ref);
  if (call === undefined || call.phase.type === 'appended' || call.phase.type === 'login') return;
  const phase = phaseOf(fold, call, row);
  if (phase !== undefined) updateCall(fold, row.ref, { phase });
}

/** Undefined if the row is about an earlier attempt. */
function phaseOf(fold: Fold, { member, phase }: CallFrame, row: Row): CallPhase | undefined {
  const type = PhaseRow.phase(row);
  if (type === 'forwarded') {
    const flight = fold.flights.get(fold.members[row.a - 1]?.lastForwarded?.id ?? 0);
    return flight && { type: flight.lostAt === undefined ? type : 'lost', from: flight.from, to: flight.to, flight: flight.id };
  }
  if (type === 'dropped') return 'to' in phase && phase.to === row.a ? { ...phase, type } : undefined;
  if (row.a !== member) return undefined;
  return type === 'apply' ? { type, index: row.index } : { type };
}

/** A message is lost after it was sent. */
export function loseForwarded(fold: Fold, flight: number): void {
  for (const { id, phase } of fold.calls.values())
    if (phase.type === 'forwarded' && phase.flight === flight) updateCall(fold, id, { phase: { ...phase, type: 'lost' } });
}

/** A process ends, with the forwarded proposals that have reached it and that it has neither appended nor forwarded. */
export function dropReceived(fold: Fold, { a: member, time }: Row): void {
  for (const { id, phase } of fold.calls.values())
    if (phase.type === 'forwarded' && phase.to === member && (fold.flights.get(phase.flight)?.arrivesAt ?? 0) <= time)
      updateCall(fold, id, { phase: { ...phase, type: 'dropped' } });
}

/** No process has accepted the request. */
export function foldRefusedConnection(fold: Fold, { b: member, ref }: Row): void {
  if (fold.calls.get(ref)?.member === member) updateCall(fold, ref, { phase: { type: 'notConnected' } });
}

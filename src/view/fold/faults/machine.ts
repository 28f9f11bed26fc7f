/** The views of disk and clock faults. */

import { durationText, offsetText } from '../../../base/index.ts';
import { type FaultOf, FaultySyncRow, faultsOfMachine, machineOf, type Row, withMachineFault } from '../../../sim/index.ts';
import type { ActionDescription, ActiveFault } from '../../frame/faultTypes.ts';
import type { Frame } from '../../frame/frame.ts';
import type { Fold } from '../state.ts';
import { changeMember } from './conditions.ts';
import type { FaultViews } from './faultView.ts';

export const MACHINE_VIEWS: FaultViews<'disk' | 'clock'> = {
  disk: {
    describe: describeDisk,
    effect(conditions, { member, syncTime = conditions.frame.environment.diskSync }) {
      changeMember(conditions, member, { syncTime: syncTime === 'stall' ? Number.POSITIVE_INFINITY : syncTime });
    },
    isHarmful: ({ syncTime }) => syncTime !== undefined,
    fold: foldMachine,
    undo({ member }, frame) {
      const before = currentFaults(frame, member).filter(({ type }) => type === 'disk');
      return before.length === 0 ? [{ type: 'disk', member }] : before;
    },
    active: (frame) => activeOf(frame, 'disk'),
  },
  clock: {
    describe: describeClock,
    effect(conditions, { member, rate, jump }) {
      if (rate !== undefined || jump === undefined) changeMember(conditions, member, { clockRate: rate ?? 1 });
    },
    isHarmful: ({ rate = 1, jump = 0 }) => rate !== 1 || jump !== 0,
    fold: foldMachine,
    undo({ member, rate, jump }, frame) {
      if (rate === undefined && jump === undefined) return currentFaults(frame, member).filter(({ type }) => type === 'clock');
      const before = machineOf(frame.faults.machines, member).clock.rate;
      // A wrong rate also moves the wall clock, so a clock that was correct is corrected again.
      if (currentFaults(frame, member).every(({ type }) => type !== 'clock') && rate !== undefined)
        return [{ type: 'clock', member }];
      return [{ type: 'clock', member, ...(rate !== undefined && { rate: before }), ...(jump !== undefined && { jump: -jump }) }];
    },
    active: (frame) => activeOf(frame, 'clock'),
  },
};

/** Applies a `faultySync` row. */
export function foldFaultySync(fold: Fold, row: Row): void {
  const sync = FaultySyncRow.isRunning(row)
    ? { since: FaultySyncRow.since(row), isBlocking: FaultySyncRow.blocksReadyLoop(row) }
    : undefined;
  fold.faults = { ...fold.faults, syncs: { ...fold.faults.syncs, [row.a]: sync } };
}

function foldMachine(fold: Fold, fault: FaultOf<'disk' | 'clock'>, time: number): void {
  fold.faults = { ...fold.faults, machines: withMachineFault(fold.faults.machines, fault, time) };
}

function currentFaults({ faults, time }: Frame, member: number): readonly FaultOf<'disk' | 'clock'>[] {
  return faultsOfMachine(faults.machines, member, time);
}

/** One entry per member. The error of a clock with a wrong rate grows all the time, so only the rate is listed. */
function activeOf(frame: Frame, type: 'disk' | 'clock'): readonly ActiveFault[] {
  return frame.members.flatMap(({ ordinal: member }) => {
    const fault = currentFaults(frame, member).find((each) => each.type === type);
    if (fault === undefined) return [];
    return { description: fault.type === 'disk' ? describeDisk(fault) : describeClock(fault), undo: [{ type, member }] };
  });
}

function describeDisk({ member, syncTime }: FaultOf<'disk'>): ActionDescription {
  if (typeof syncTime === 'number') return { is: 'diskSlow', members: [member], text: durationText(syncTime) };
  return { is: syncTime === 'stall' ? 'diskStall' : 'diskOk', members: [member], text: '' };
}

function describeClock({ member, rate, jump }: FaultOf<'clock'>): ActionDescription {
  if (rate !== undefined) return { is: 'clockRate', members: [member], text: `×${rate}` };
  if (jump === undefined) return { is: 'clockOk', members: [member], text: '' };
  return { is: 'clockJump', members: [member], text: offsetText(jump) };
}

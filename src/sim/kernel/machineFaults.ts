/** Applies disk and clock faults, and passes them on to the running members. */
import { withMachineFault } from '../environment/machine.ts';
import type { FaultOf } from '../run/action.ts';
import type { SimTime } from '../run/scenario.ts';
import { notifyMember } from './inbox.ts';
import type { Kernel } from './state.ts';

/** After a resume (-1) and before all other input of the instant, so that a process never reads an outdated clock. */
const SEQUENCE = -0.5;

export function applyMachineFault(kernel: Kernel, fault: FaultOf<'disk' | 'clock'>, time: SimTime): void {
  const machines = withMachineFault(kernel.machines, fault, time);
  kernel.machines = machines;
  for (const member of kernel.members) {
    // Members compare their wall clocks, so a clock fault concerns them all.
    if (!member.isUp || (fault.type === 'disk' && member.ordinal !== fault.member)) continue;
    // A paused process gets only the last state: an earlier rate, extended to the resume, could make its clock run backwards.
    member.inbox = member.inbox.filter(({ input }) => input.type !== 'machines');
    notifyMember(member, { time, source: 0, sequence: SEQUENCE, input: { type: 'machines', machines } });
  }
}

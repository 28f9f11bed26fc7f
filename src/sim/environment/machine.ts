/**
 * The disk and clock faults of the machines that members run on. They outlive a member's process. The state is immutable, and the
 * kernel and the view derive it from the journal with the same function.
 */
import type { FaultOf } from '../run/action.ts';
import type { SimTime } from '../run/scenario.ts';

export interface Machine {
  /** Duration of an fsync, µs; `stall`: it never returns. Undefined: the scenario's. */
  readonly syncTime: SimTime | 'stall' | undefined;
  readonly clock: MachineClock;
}

/** A monotonic clock that is linear in virtual time, and the wall clock that follows it. */
export interface MachineClock {
  /** The virtual time of the last change of rate, and the monotonic clock's reading then. */
  readonly since: SimTime;
  readonly reading: number;
  /** Its µs per virtual µs. */
  readonly rate: number;
  /** The wall clock minus the monotonic clock, µs. */
  readonly wallOffset: number;
}

/** By ordinal. A machine that never had a fault is absent. */
export type Machines = Readonly<Partial<Record<number, Machine>>>;

const HEALTHY: Machine = { syncTime: undefined, clock: { since: 0, reading: 0, rate: 1, wallOffset: 0 } };

export function machineOf(machines: Machines | undefined, member: number): Machine {
  return machines?.[member] ?? HEALTHY;
}

export function withMachineFault(machines: Machines | undefined, fault: FaultOf<'disk' | 'clock'>, at: SimTime): Machines {
  const { syncTime, clock } = machineOf(machines, fault.member);
  const machine = fault.type === 'disk' ? { syncTime: fault.syncTime, clock } : { syncTime, clock: changeClock(clock, fault, at) };
  return { ...machines, [fault.member]: machine };
}

function changeClock(clock: MachineClock, { rate, jump }: FaultOf<'clock'>, at: SimTime): MachineClock {
  const reading = monotonicTime(clock, at);
  // A monotonic clock cannot be set, so a repair corrects only the wall clock, as NTP does.
  if (rate === undefined && jump === undefined) return { since: at, reading, rate: 1, wallOffset: at - reading };
  const wallOffset = clock.wallOffset + (jump ?? 0);
  if (rate === undefined) return { since: clock.since, reading: clock.reading, rate: clock.rate, wallOffset };
  return { since: at, reading, rate, wallOffset };
}

/** The monotonic clock's reading at a virtual time. */
export function monotonicTime({ since, reading, rate }: MachineClock, time: SimTime): number {
  return reading + Math.floor((time - since) * rate);
}

/** The virtual time at which the monotonic clock shows `value`, at its present rate. */
export function virtualTime({ since, reading, rate }: MachineClock, value: number): SimTime {
  return since + Math.ceil((value - reading) / rate);
}

/** How far the wall clock is ahead of virtual time, µs; negative if it is behind. */
export function wallClockError(clock: MachineClock, time: SimTime): number {
  return monotonicTime(clock, time) + clock.wallOffset - time;
}

/** The faults that bring a healthy machine into this one's state at `time`: its disk, its clock's rate, its wall clock. */
export function faultsOfMachine(machines: Machines | undefined, member: number, time: SimTime): FaultOf<'disk' | 'clock'>[] {
  const { syncTime, clock } = machineOf(machines, member);
  const jump = wallClockError(clock, time);
  const faults: FaultOf<'disk' | 'clock'>[] = [];
  if (syncTime !== undefined) faults.push({ type: 'disk', member, syncTime });
  if (clock.rate !== 1) faults.push({ type: 'clock', member, rate: clock.rate });
  if (jump !== 0) faults.push({ type: 'clock', member, jump });
  return faults;
}

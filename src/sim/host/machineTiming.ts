/** The timing of a host's ticks and disk syncs, under the disk and clock faults of its machine. */
import type { MemberId } from '../../engine/raft/index.ts';
import { type MemberInput, tickIntervalOf } from '../../engine/server/index.ts';
import { type Machine, type MachineClock, type Machines, machineOf, wallClockError } from '../environment/machine.ts';
import type { SimTime } from '../run/scenario.ts';
import type { Host, Sync } from './state.ts';

type HostMachines = Pick<Host, 'config' | 'machines'>;

function ownMachine({ config, machines }: HostMachines): Machine {
  return machineOf(machines, config.ordinal);
}

/** The clock that the member reads. All times in its state are readings of this clock. */
export function clockOf(host: HostMachines): MachineClock {
  return ownMachine(host).clock;
}

/** Virtual µs between two ticks. */
export function tickLengthOf(host: HostMachines): SimTime {
  return Math.ceil(tickIntervalOf(host.config.member.options) / clockOf(host).rate);
}

export function createSync(host: Host, startedAt: SimTime, position: number): Sync {
  const duration = ownMachine(host).syncTime ?? host.config.diskSync;
  return { startedAt, doneAt: duration === 'stall' ? Number.POSITIVE_INFINITY : startedAt + duration, position };
}

/** The sync in progress, if the disk is slow or stalled. */
export function faultySync(host: Host): Sync | undefined {
  return ownMachine(host).syncTime === undefined ? undefined : host.sync;
}

/** Adopts new faults, and reschedules the next tick and the sync in progress. */
export function changeMachines(host: Host, machines: Machines, now: SimTime): void {
  const before = ownMachine(host);
  host.machines = machines;
  const { clock, syncTime } = ownMachine(host);
  if (clock.rate !== before.clock.rate) host.nextTick = now + Math.ceil(((host.nextTick - now) * before.clock.rate) / clock.rate);
  if (host.sync === undefined || syncTime === before.syncTime) return;
  const sync = createSync(host, host.sync.startedAt, host.sync.position);
  host.sync = { ...sync, doneAt: Math.max(now, sync.doneAt) };
}

/**
 * When Raft will have had so many more ticks. It gets none while a synchronous write blocks etcd's Ready loop, and one for all of
 * those when the write ends. Infinity if that write is stalled.
 */
export function timeAfterRaftTicks(host: Host, ticks: number): SimTime {
  const length = tickLengthOf(host);
  const { hasPendingTick } = host.member.clock;
  const doneAt = host.config.member.storageWrites === 'sync' ? faultySync(host)?.doneAt : undefined;
  if (doneAt === undefined) return host.nextTick + (ticks - 1 - (hasPendingTick ? 1 : 0)) * length;
  if (doneAt === Number.POSITIVE_INFINITY) return doneAt;
  const missed = Math.max(0, Math.ceil((doneAt - host.nextTick) / length));
  const ticksLeft = ticks - (hasPendingTick || missed > 0 ? 1 : 0);
  return ticksLeft === 0 ? doneAt : host.nextTick + (missed + ticksLeft - 1) * length;
}

/** A tick, with what the member's prober would measure of the other machines' wall clocks if any is wrong. */
export function tickInput(host: Host, time: SimTime): MemberInput {
  const { machines, config, added } = host;
  if (machines === undefined) return { type: 'tick' };
  const own = wallClockError(clockOf(host), time);
  const wallClockLeads: { peer: MemberId; lead: number }[] = [];
  const measure = (ordinal: number, peer: MemberId) => {
    const lead = own - wallClockError(machineOf(machines, ordinal).clock, time);
    if (lead !== 0) wallClockLeads.push({ peer, lead });
  };
  config.ids.forEach((id, i) => {
    measure(i + 1, id);
  });
  added.forEach(measure);
  return { type: 'tick', wallClockLeads };
}

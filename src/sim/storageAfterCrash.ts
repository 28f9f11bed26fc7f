/** Reads a member's disk as a boot does: as it is, or as a crash would leave it. */
import type { MemoryStorage } from '../engine/raft/index.ts';
import { readDisk } from '../engine/server/index.ts';
import { cloneDisk, type Disk, diskCrash, diskRecords } from './environment/disk.ts';
import type { Host } from './host/index.ts';
import { hostConfigOf } from './kernel/processLifecycle.ts';
import type { Kernel, KernelMember } from './kernel/state.ts';
import type { SimTime } from './run/scenario.ts';
import { loseUnsavedData } from './unsafe/crashDamage.ts';

/** The log and hard state with which a stopped member would restart. */
export function storageOnDisk(kernel: Kernel, member: KernelMember): MemoryStorage {
  return readDisk(hostConfigOf(kernel, member).member, diskRecords(member.disk)).storage;
}

/** The log and hard state with which the host's member would restart after a crash at `time`. */
export function storageAfterCrash(host: Host, disk: Disk, time: SimTime): MemoryStorage {
  const copy = cloneDisk(disk);
  diskCrash(copy);
  loseUnsavedData(copy, time);
  return readDisk(host.config.member, diskRecords(copy)).storage;
}

/** Executes `restore`: starts the cluster again from the scenario's snapshot, as a new generation. */
import { ZERO_ID } from '../../base/index.ts';
import { createDisk, diskSynced, diskWrite } from '../environment/disk.ts';
import type { FaultOf } from '../run/action.ts';
import { clusterOf, initialDiskRecords, withBumpedRevision } from '../run/initialCluster.ts';
import type { SimTime } from '../run/scenario.ts';
import { performWork } from './commitWork.ts';
import { settleConnections } from './connections.ts';
import { bootWork } from './processLifecycle.ts';
import type { Kernel } from './state.ts';
import type { WorkGenerator } from './workItems.ts';

export function* restoreCluster(kernel: Kernel, { size, bumpRevision }: FaultOf<'restore'>, at: SimTime): WorkGenerator {
  const scenario = withBumpedRevision(kernel.scenario, bumpRevision);
  const isAllWiped = kernel.members.every(({ id, dataDir }) => id === ZERO_ID || dataDir === 'wiped');
  if (scenario?.members !== size || !isAllWiped) return;
  const { members } = clusterOf(scenario);
  const records = initialDiskRecords(scenario);
  const generation = kernel.lastEmittedChange.length;
  // The snapshot's index is the number of members, as it was in the first generation.
  const forcedFrom = { generation: 0, commit: size };
  kernel.lastEmittedChange.push(size);
  kernel.membership = { generation, index: 0, members };
  const restored = kernel.members.slice(0, size);
  for (const [i, member] of restored.entries()) {
    member.id = members[i]?.id ?? ZERO_ID;
    member.generation = generation;
    member.dataDir = 'initial';
    member.disk = createDisk();
    diskSynced(member.disk, diskWrite(member.disk, records[i] ?? [], false));
  }
  const boots = restored.map((member) => bootWork(kernel, member, at));
  yield* performWork(
    kernel,
    boots.map((boot, i) => (i === 0 ? { ...boot, config: { ...boot.config, forcedFrom } } : boot)),
  );
  settleConnections(kernel, at);
}

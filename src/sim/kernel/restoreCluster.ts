/** Executes `restore`: starts a cluster from a snapshot, as a new generation. */
import { type Bytes, ZERO_ID } from '../../base/index.ts';
import { createDisk, diskSynced, diskWrite } from '../environment/disk.ts';
import type { FaultOf } from '../run/action.ts';
import { initialStoreOf, restoredClusterOf } from '../run/initialCluster.ts';
import type { SimTime } from '../run/scenario.ts';
import { performWork } from './commitWork.ts';
import { settleConnections } from './connections.ts';
import { bootWork } from './processLifecycle.ts';
import { wipeMember } from './startMember.ts';
import { type Kernel, memberOf } from './state.ts';
import type { WorkGenerator } from './workItems.ts';

export function* restoreCluster(kernel: Kernel, action: FaultOf<'restore'>, at: SimTime): WorkGenerator {
  const { size, snapshot } = action;
  const target = restoredClusterOf(kernel.scenario, action);
  const isAllWiped = kernel.members.every(({ id, dataDir }) => id === ZERO_ID || dataDir === 'wiped');
  if (target === undefined || !isAllWiped || target.ordinals.some((ordinal) => kernel.members[ordinal - 1]?.isDestroyed)) return;
  const { ordinals, cluster, records } = target;
  const generation = kernel.lastEmittedChange.length;
  // The snapshot's index is the number of members.
  const forcedFrom = { generation: 0, commit: size };
  kernel.lastEmittedChange.push(size);
  kernel.membership = { generation, index: 0, members: cluster.members };
  kernel.restoredCluster = cluster;
  if (snapshot !== undefined) releaseKeys(kernel, snapshot, generation, size);
  const restored = ordinals.map((ordinal) => memberOf(kernel, ordinal));
  for (const [i, member] of restored.entries()) {
    member.id = cluster.members[i]?.id ?? ZERO_ID;
    // The checkers recognize a restore by a wiped member that boots with a log, so a spare machine is wiped too.
    if (member.dataDir !== 'wiped') wipeMember(kernel, member, at);
    member.generation = generation;
    member.dataDir = 'initial';
    member.disk = createDisk();
    diskSynced(member.disk, diskWrite(member.disk, records, false));
  }
  const boots = restored.map((member) => bootWork(kernel, member, at));
  yield* performWork(
    kernel,
    boots.map((boot, i) => (i === 0 ? { ...boot, config: { ...boot.config, forcedFrom } } : boot)),
  );
  settleConnections(kernel, at);
}

/** Frames know only the scenario's initial store, so the keys of another snapshot are released as changes at its index. */
function releaseKeys({ scenario, released }: Kernel, snapshot: Bytes, generation: number, index: number): void {
  const { values } = initialStoreOf({ ...scenario, snapshot });
  for (const key of new Set([...initialStoreOf(scenario).values.keys(), ...values.keys()]))
    released.changes.push({ index, key, value: values.get(key), generation, isRestored: true });
}

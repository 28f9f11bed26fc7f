/** Adds to an explanation the members that wait for an fsync on a slow or stalled disk. */
import { actionRef, machineOf } from '../../sim/index.ts';
import type { ClusterState, Status } from './clusterState.ts';
import type { Reason } from './reasons.ts';

/** Names the first of `members` that waits for such an fsync. The cause becomes the action that gave its disk the fault. */
export function withSlowDisk<S extends Status>(cluster: ClusterState, members: readonly number[], status: S): S {
  if (status.reasons.some(({ type }) => type === 'slowDisk')) return status;
  for (const member of members) {
    const { syncTime } = machineOf(cluster.run.kernel.machines, member);
    const host = cluster.run.hosts.get(member);
    if (syncTime === undefined || host?.sync === undefined) continue;
    const reason: Reason = {
      type: 'slowDisk',
      member,
      took: syncTime === 'stall' ? undefined : syncTime,
      isBlocking: host.config.member.storageWrites === 'sync',
    };
    const entry = cluster.history.run.kernel.journal.findLast(
      ({ at, action }) => at < cluster.time && action.type === 'disk' && action.member === member,
    );
    return { ...status, reasons: [...status.reasons, reason], cause: entry === undefined ? status.cause : actionRef(entry) };
  }
  return status;
}

/** Detects log replay after a restart. */
import type { Member } from './memberState.ts';

/**
 * Whether the member is reapplying entries that were committed before it restarted. Replay rebuilds the state that etcd would load
 * from its database, so it must not repeat log lines or metrics.
 */
export function isReplay(member: Member): boolean {
  return member.appliedIndex < member.replayTo;
}

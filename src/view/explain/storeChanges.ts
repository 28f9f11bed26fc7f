/** Explains what etcd did to the store by itself: a lease's expiry, an automatic compaction, an alarm, or restarted TTLs. */
import { alarmAt } from '../frame/alarms.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { keyChanges } from '../frame/keyChanges.ts';
import { appliedTerm, isInherited } from '../results/leaseFacts.ts';
import type { Finding } from './explanation.ts';
import type { Situation } from './latestEvent.ts';

export function explainInternalWrite(frame: Frame, leader: MemberFrame, { latest }: Situation): Finding | undefined {
  if (latest.entry === undefined) return undefined;
  const { kind, key, index } = latest.entry;
  const isApplied = index <= leader.appliedIndex;
  if (kind === 'compact')
    return isApplied && latest.isRecent ? { activity: { type: 'autoCompacted', revision: Number(key) } } : undefined;
  const changes = isApplied ? keyChanges(frame, index) : undefined;
  return { activity: { type: 'leaseExpired', changes }, why: { type: 'revoked', lease: key, index, changes } };
}

export function explainAlarm(frame: Frame, leader: MemberFrame): Finding | undefined {
  const alarm = alarmAt(frame, leader);
  return alarm === undefined ? undefined : { activity: { type: 'alarm', alarm }, why: { type: 'alarm', alarm } };
}

/** The leader has inherited a lease, and nothing has happened since. */
export function explainRestartedLeases(frame: Frame, leader: MemberFrame, { latest }: Situation): Finding | undefined {
  const start = appliedTerm(frame, frame.newCluster?.generation ?? 0, leader.appliedIndex);
  if (start?.term !== leader.term || start.at < latest.at) return undefined;
  const hasLease = [...frame.callIndex.leaseEntries.keys()].some((lease) => isInherited(frame, lease, start, leader.appliedIndex));
  return hasLease ? { why: { type: 'leasesRestarted', leader: leader.name } } : undefined;
}

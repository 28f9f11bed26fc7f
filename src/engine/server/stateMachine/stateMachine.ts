/**
 * The replicated state machine: state that is identical on all members that have applied the same entries. Snapshots contain it
 * (`stateSnapshot.ts`).
 */
import { byText } from '../../../base/index.ts';
import { type Kv, kvState } from '../../kv/index.ts';
import type { AlarmMember } from '../api/index.ts';
import type { AuthState } from './auth.ts';
import { keysOfLease, type Leases, storeLeases } from './leases.ts';
import type { Membership } from './membership.ts';

export interface StateMachine {
  readonly kv: Kv;
  leases: Leases;
  /** Immutable; replaced on change. */
  auth: AuthState;
  /** Sorted by member, then by type. Immutable; replaced on change. */
  alarms: readonly AlarmMember[];
  membership: Membership;
  /** The downgrade target version, such as `3.5.0`; '' if no downgrade is in progress. */
  downgrade: string;
}

/** The whole state as plain data in a canonical order, for digests and tests. */
export function stateView({ kv, leases, auth, alarms, membership, downgrade }: StateMachine) {
  const leaseViews = storeLeases(leases).map((lease) => ({ ...lease, keys: keysOfLease(leases, lease.id) }));
  const view = { kv: kvState(kv), leases: leaseViews, auth, alarms, membership, downgrade };
  return view satisfies Record<keyof StateMachine, unknown>;
}

/** Adds an alarm unless it is already active. */
export function withAlarm(alarms: readonly AlarmMember[], alarm: AlarmMember): readonly AlarmMember[] {
  if (alarms.some((other) => isSameAlarm(other, alarm))) return alarms;
  return [...alarms, alarm].sort((a, b) => byText(a.memberId, b.memberId) || byText(String(b.alarm), String(a.alarm)));
}

export function isSameAlarm(a: AlarmMember, b: AlarmMember): boolean {
  return a.memberId === b.memberId && a.alarm === b.alarm;
}

/** Captures and installs the state machine's contents, for snapshots on disk and snapshots sent to lagging followers. */
import { installSnapshot, type KvSnapshot, snapshotKv, storedSizeOf } from '../../kv/index.ts';
import type { AlarmMember } from '../api/index.ts';
import type { AuthState } from './auth.ts';
import { databaseSize } from './databaseSize.ts';
import { restoreLeases, type StoredLease, storeLeases } from './leases.ts';
import type { Membership } from './membership.ts';
import type { StateMachine } from './stateMachine.ts';

/** The applied state of a member: plain data that can be sent. Its key-values are shared with the store. */
export interface StateSnapshot {
  readonly kv: KvSnapshot;
  readonly membership: Membership;
  /** Sorted by id. */
  readonly leases: readonly StoredLease[];
  readonly auth: AuthState;
  readonly alarms: readonly AlarmMember[];
  readonly downgrade: string;
}

/** Captures the current applied state in O(versions). */
export function captureState(machine: StateMachine): StateSnapshot {
  const { membership, auth, alarms, downgrade } = machine;
  return { kv: snapshotKv(machine.kv), membership, leases: storeLeases(machine.leases), auth, alarms, downgrade };
}

/** Replaces the applied state. All watchers become unsynced. */
export function installState(machine: StateMachine, state: StateSnapshot): void {
  installSnapshot(machine.kv, state.kv);
  machine.membership = state.membership;
  machine.leases = restoreLeases(
    state.leases,
    state.kv.versions.map(({ kv }) => kv),
  );
  machine.auth = state.auth;
  machine.alarms = state.alarms;
  machine.downgrade = state.downgrade;
}

/** The transfer size in bytes, estimated as the size of the database file that etcd would send. */
export function stateSize({ kv }: StateSnapshot): number {
  return databaseSize(kv.versions.reduce((size, version) => size + storedSizeOf(version), 0));
}

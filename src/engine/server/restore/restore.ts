/**
 * Creates the disk records of a new cluster from a snapshot, like `etcdutl snapshot restore`
 * (etcd-io/etcd:etcdutl/snapshot/v3_snapshot.go). Keys, revisions, leases, users and alarms are preserved; the old membership and
 * log are discarded.
 */
import { assert, byText, ZERO_ID } from '../../../base/index.ts';
import type { KvSnapshot } from '../../kv/index.ts';
import type { ConfState, HardState, Snapshot } from '../../raft/index.ts';
import type { MemberInfo } from '../api/index.ts';
import type { DiskRecord } from '../process/inputsAndOutputs.ts';
import { membershipOf } from '../stateMachine/membership.ts';
import type { StateSnapshot } from '../stateMachine/stateSnapshot.ts';
import { NO_BUMP, type RestoreOptions } from './restoreOptions.ts';
import { MAX_RESTORED_REVISION } from './validateSnapshot.ts';

/** The log of a restored member begins in this term. */
const FIRST_TERM = 1;

/**
 * Returns the initial disk records for each member of the new cluster. The snapshot's index is the member count, as if the log had
 * begun with the usual conf change per member.
 *
 * @param members the members of the new cluster, before they have published their attributes
 */
export function restoredRecords(
  saved: StateSnapshot,
  members: readonly MemberInfo[],
  options: RestoreOptions = NO_BUMP,
): readonly DiskRecord[] {
  const bump = options.bumpRevision;
  assert(
    Number.isInteger(bump) && bump >= 0 && saved.kv.revision + bump <= MAX_RESTORED_REVISION,
    'a revision is raised to one that can be counted',
    { bump },
  );
  assert(bump > 0 === options.markCompacted, '--mark-compacted required if --revision-bump > 0', { ...options });
  const voters = members.map(({ id }) => id).sort(byText);
  const index = voters.length;
  const confState: ConfState = { voters, votersOutgoing: [], learners: [], learnersNext: [], autoLeave: false };
  const snapshot: Snapshot = { index, term: FIRST_TERM, data: '', confState };
  const membership = membershipOf(members, saved.membership.clusterVersion);
  const kv = bump === 0 ? saved.kv : bumpRevision(saved.kv, bump);
  const state: StateSnapshot = { ...saved, membership, kv };
  // etcd records a vote for the first member on every disk.
  const hardState: HardState = { term: FIRST_TERM, vote: voters[0] ?? ZERO_ID, commit: index };
  return [
    { type: 'snapshot', snapshot, state },
    { type: 'hardState', hardState },
  ];
}

/**
 * Raises the revision and marks everything below it as compacted. Clients that saw revisions lost since the snapshot then never see
 * them reused for other contents, and a watch from one of them gets a compaction error.
 */
function bumpRevision(kv: KvSnapshot, amount: number): KvSnapshot {
  // An empty store is at revision 1, but etcdutl finds no versions in it and counts from 0.
  const revision = (kv.versions.at(-1)?.kv.modRevision ?? 0) + amount;
  // etcdutl persists the revision by storing an empty record at it: a version of the empty key, which no request can read.
  const marker = { key: '', value: '', createRevision: revision, modRevision: revision, version: 1, lease: ZERO_ID };
  return { ...kv, revision, compactRevision: revision, versions: [...kv.versions, { sub: 0, kv: marker }] };
}

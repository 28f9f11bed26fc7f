/** Rebuilds a store from a snapshot and the committed entries after it, by booting a member that is in no cluster. */
import { assert, toId64, ZERO_ID } from '../../base/index.ts';
import { type Entry, etcdRules } from '../../engine/raft/index.ts';
import { bootMember, captureState, type DiskRecord, etcdServerRules, type StateSnapshot } from '../../engine/server/index.ts';
import { clusterOf, type Scenario } from '../../sim/index.ts';

const OUTSIDER_ID = toId64(1);

export type SnapshotRecord = Extract<DiskRecord, { type: 'snapshot' }>;

/** The content of a keep file. */
export interface CommittedLog {
  /** Supplies the server options under which the entries were applied. */
  readonly scenario: Scenario;
  /** undefined: the entries start at index 1. */
  readonly base: SnapshotRecord | undefined;
  readonly entries: readonly Entry[];
}

/** Throws if the entries cannot be applied. */
export function replay({ scenario, base, entries }: CommittedLog): StateSnapshot {
  const { term, index } = entries.at(-1) ?? base?.snapshot ?? { term: 0, index: 0 };
  const records: DiskRecord[] = base === undefined ? [] : [base];
  records.push({ type: 'entries', entries }, { type: 'hardState', hardState: { term, vote: ZERO_ID, commit: index } });
  const member = bootMember(
    {
      // Not a voter: it never campaigns, and no entry removes it.
      id: OUTSIDER_ID,
      isJoining: true,
      cluster: clusterOf(scenario),
      boot: scenario.boot,
      attributes: { name: 'replay', peerUrls: [], clientUrls: [] },
      options: scenario.options ?? {},
      snapshotCount: Number.MAX_SAFE_INTEGER,
      catchUpEntries: 0,
      storageWrites: 'sync',
      diskStart: 0,
      seed: 1,
      preVote: true,
      checkQuorum: true,
      epoch: 0,
      raftRules: etcdRules,
      serverRules: etcdServerRules,
    },
    records,
    0,
  );
  assert(member.appliedIndex === index, 'a member applies its committed entries at boot', { applied: member.appliedIndex, index });
  return captureState(member);
}

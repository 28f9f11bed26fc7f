/**
 * `--force-new-cluster`: rewrites a member's log so that it is the only member of its cluster
 * (etcd-io/etcd:server/etcdserver/bootstrap.go, bootstrapWALFromSnapshot; server/storage/util.go, CreateConfigChangeEnts).
 */
import type { Id64 } from '../../../base/index.ts';
import { type ConfChangeV1, encodeConfChange, type HardState, makeEntry } from '../../raft/index.ts';
import type { DiskRecord } from '../process/inputsAndOutputs.ts';
import { encodeMemberContext, findMember, type Membership } from '../stateMachine/membership.ts';
import { unpublishedMember } from './membershipRequests.ts';

/** The records without the entries after the commit index. */
export function committedRecords(records: readonly DiskRecord[], commit: number): DiskRecord[] {
  return records.flatMap((record): DiskRecord | DiskRecord[] => {
    if (record.type !== 'entries') return record;
    const entries = record.entries.filter(({ index }) => index <= commit);
    return entries.length === 0 ? [] : { type: 'entries', entries };
  });
}

/** Conf changes that remove all other members, marked as committed although no quorum has agreed to them. */
export function forcedRecords(self: Id64, membership: Membership, hardState: HardState): DiskRecord[] {
  const changes = membership.members
    .filter(({ id }) => id !== self)
    .map(({ id }): ConfChangeV1 => ({ version: 1, type: 'ConfChangeRemoveNode', nodeId: id, context: undefined, id: undefined }));
  if (findMember(membership, self) === undefined) {
    const context = encodeMemberContext(unpublishedMember(self, ['http://localhost:2380']), undefined);
    changes.unshift({ version: 1, type: 'ConfChangeAddNode', nodeId: self, context, id: undefined });
  }
  const { term, commit } = hardState;
  const entries = changes.map((change, i) => makeEntry(term, commit + 1 + i, 'EntryConfChange', encodeConfChange(change)));
  if (entries.length === 0) return [];
  return [
    { type: 'entries', entries },
    { type: 'hardState', hardState: { ...hardState, commit: commit + entries.length } },
  ];
}

/** Builds response headers from a member's state. */
import { ZERO_ID } from '../../../base/index.ts';
import { currentRevision } from '../../kv/index.ts';
import type { ResponseHeader } from '../api/index.ts';
import type { Member } from './memberState.ts';

/** The empty header of defragment and move-leader responses. */
export const NO_HEADER: ResponseHeader = { clusterId: ZERO_ID, memberId: ZERO_ID, revision: 0, raftTerm: 0 };

export function headerOf(member: Member): ResponseHeader {
  return {
    clusterId: member.config.cluster.clusterId,
    memberId: member.config.id,
    revision: currentRevision(member.kv),
    raftTerm: member.appliedTerm,
  };
}

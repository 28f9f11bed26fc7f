/** Generates request ids, which match applied entries to their waiting clients. */
import type { Id64 } from '../../../base/index.ts';
import type { Member } from './memberState.ts';

/**
 * Returns an id that is unique in the cluster: the low 16 bits of the member id, then a counter that began at the process start
 * time in ms · 256 (etcd-io/etcd:pkg/idutil/id.go).
 */
export function nextRequestId(member: Member): Id64 {
  member.calls.idCount++;
  return (member.config.id.slice(12) + member.calls.idCount.toString(16).padStart(12, '0')) as Id64; // 4 + 12 hex digits
}

/** Whether this member generated the id, before or after a restart. Also true if another member's id has the same low 16 bits. */
export function isLocalRequestId(member: Member, requestId: Id64): boolean {
  return requestId.slice(0, 4) === member.config.id.slice(12);
}

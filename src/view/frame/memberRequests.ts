/** Names the members that a membership change or a leadership transfer is about. Its request has only their ids or peer URLs. */
import type { Id64 } from '../../base/index.ts';
import type { ApiRequest } from '../../engine/server/index.ts';

export interface MembershipRequest {
  readonly type: 'moveLeader' | 'memberAdd' | 'learnerAdd' | 'memberPromote' | 'memberRemove' | 'memberReplace';
  /** The request acts on the existing member with this id. */
  readonly id?: Id64;
  readonly added?: string;
}

export function memberRequestOf(request: ApiRequest): MembershipRequest | undefined {
  const { type } = request;
  if (type === 'moveLeader') return { type, id: request.targetId };
  if (type === 'memberAdd') return { type: request.isLearner ? 'learnerAdd' : type, added: hostOf(request) };
  if (type === 'memberReplace') return { type, id: request.id, added: hostOf(request) };
  return type === 'memberPromote' || type === 'memberRemove' ? { type, id: request.id } : undefined;
}

/**
 * Names a member by the host in its peer URL, because a member has no name until it starts. Returns the whole URL if the host is
 * not a simulated machine.
 */
export function hostOf({ peerUrls }: { readonly peerUrls: readonly string[] }): string {
  return String(peerUrls).replace(/^http:\/\/(n\d):2380$/, '$1');
}

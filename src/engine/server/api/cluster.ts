/** Request and response types of etcd's Cluster service: listing and changing members. */
import type { Id64 } from '../../../base/index.ts';
import type { ResponseHeader } from './header.ts';

/** etcd: membershippb.Member as clients see it. */
export interface MemberInfo {
  readonly id: Id64;
  /** '' until the member has published itself. */
  readonly name: string;
  readonly peerUrls: readonly string[];
  readonly clientUrls: readonly string[];
  readonly isLearner: boolean;
}

/** etcd: MemberListRequest. */
export interface MemberListRequest {
  readonly type: 'memberList';
  readonly linearizable: boolean;
}

export interface MemberListResponse {
  readonly type: 'memberList';
  readonly header: ResponseHeader;
  readonly members: readonly MemberInfo[];
}

/** etcd: MemberAddRequest. */
export interface MemberAddRequest {
  readonly type: 'memberAdd';
  readonly peerUrls: readonly string[];
  readonly isLearner: boolean;
}

export interface MemberAddResponse {
  readonly type: 'memberAdd';
  readonly header: ResponseHeader;
  readonly member: MemberInfo;
  readonly members: readonly MemberInfo[];
}

/** etcd: MemberRemoveRequest. */
export interface MemberRemoveRequest {
  readonly type: 'memberRemove';
  readonly id: Id64;
}

/** etcd: MemberUpdateRequest. */
export interface MemberUpdateRequest {
  readonly type: 'memberUpdate';
  readonly id: Id64;
  readonly peerUrls: readonly string[];
}

/** etcd: MemberPromoteRequest. */
export interface MemberPromoteRequest {
  readonly type: 'memberPromote';
  readonly id: Id64;
}

/** Response to a membership change: the resulting members, sorted by id. */
export type MembersResponse<Type extends string> = Type extends string
  ? { readonly type: Type; readonly header: ResponseHeader; readonly members: readonly MemberInfo[] }
  : never;

/**
 * Replaces a voter with a new member in one step, using joint consensus (Raft §6). This is an extension: etcd's Raft library
 * supports it, but etcd's gRPC API does not expose it.
 */
export interface MemberReplaceRequest {
  readonly type: 'memberReplace';
  /** The voter to remove. */
  readonly id: Id64;
  /** Peer URLs of the new member. */
  readonly peerUrls: readonly string[];
}

export type MemberReplaceResponse = Omit<MemberAddResponse, 'type'> & { readonly type: 'memberReplace' };

export type ClusterRequest =
  MemberListRequest | MemberAddRequest | MemberRemoveRequest | MemberUpdateRequest | MemberPromoteRequest | MemberReplaceRequest;
export type ClusterResponse =
  | MemberListResponse
  | MemberAddResponse
  | MemberReplaceResponse
  | MembersResponse<'memberRemove' | 'memberUpdate' | 'memberPromote'>;

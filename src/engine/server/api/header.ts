/** The response header shared by all API responses. */
import type { Id64 } from '../../../base/index.ts';

/**
 * etcd: ResponseHeader. Omitted fields are 0 or `ZERO_ID`: membership responses have no revision, operations inside a transaction
 * have only the revision, and defragment and move-leader have no header at all.
 */
export interface ResponseHeader {
  readonly clusterId: Id64;
  /** The member that answered. */
  readonly memberId: Id64;
  readonly revision: number;
  readonly raftTerm: number;
}

/** A response that contains only a header. Distributes over a union of type names. */
export type HeaderOnlyResponse<Type extends string> = Type extends string
  ? { readonly type: Type; readonly header: ResponseHeader }
  : never;

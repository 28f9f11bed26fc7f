/** The questions that can be asked about a run. Each is answered as of the playhead. */

/** Members are ordinals, and times are virtual µs. */
export type WhySubject =
  /** Why the member has its role, or is not running. */
  | { readonly type: 'role'; readonly member: number }
  /** Why the member is in its term. */
  | { readonly type: 'term'; readonly member: number }
  /** Why the event happened. This covers votes, watch events and lease expiries. */
  | { readonly type: 'event'; readonly ref: { readonly at: number } }
  /** Why a message between members was sent or, once it is lost, why it was lost. */
  | { readonly type: 'flight'; readonly flight: number; readonly sentAt: number }
  /** Why the entry is committed, uncommitted or overwritten. */
  | { readonly type: 'entry'; readonly term: number; readonly index: number }
  /** Why the request is waiting, has failed or has succeeded. */
  | { readonly type: 'call'; readonly call: number }
  /** Why the watch with this call number received the event of this revision. */
  | { readonly type: 'watchEvent'; readonly call: number; readonly revision: number }
  /** Why the lease expired. `id` is in hex. */
  | { readonly type: 'lease'; readonly id: string }
  /** Why the leader of `term` won it, and `other` did not. */
  | { readonly type: 'election'; readonly term: number; readonly other: number };

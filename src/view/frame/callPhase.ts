/** Defines the phase of a call in a frame. `../fold/callPhases.ts` computes it. */

/** How far the latest attempt of a call has come, as recorded by the members. A response does not change it. */
export type CallPhase =
  /** No attempt has been sent, or no process accepted the latest. */
  | { readonly type: 'notConnected' }
  /** It is on its way, or its member serves it without Raft or has not read it. */
  | { readonly type: 'sent' }
  /** It waits until its member is ready for clients, knows a leader, or has a read index. */
  | { readonly type: 'ready' | 'leader' | 'readIndex' }
  /** ReadIndex is done, and the read waits until its member has applied `index`. */
  | { readonly type: 'apply'; readonly index: number }
  /** Its member's Raft has it, and has not forwarded it yet. */
  | { readonly type: 'proposed' }
  /** The latest message that carried it. 'dropped': its receiver discarded it, or ended before it could act on it. */
  | { readonly type: 'forwarded' | 'lost' | 'dropped'; readonly from: number; readonly to: number; readonly flight: number }
  /** See the call's `index` and `term`. */
  | { readonly type: 'appended'; readonly leader: number };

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

/** Where a request without a response is. Members are identified by name. `member` is the one that the client has asked, unless stated otherwise. */
export type RequestState =
  /** No member has it. `isCutOff`: its client is isolated. */
  | { readonly type: 'notConnected'; readonly isCutOff: boolean }
  | { readonly type: 'notRunning'; readonly member: string; readonly isPaused: boolean }
  /** The member has yet to apply its own attributes, or with `awaitsLogin` the login that issued the client's token. */
  | { readonly type: 'notReady'; readonly member: string; readonly awaitsLogin: boolean }
  /** The member knows no leader; or forwards it after the fsync in progress. */
  | { readonly type: 'noLeader' | 'proposed'; readonly member: string }
  /** The member of a read is blocked in fsync, so its ReadIndex request may not have left. */
  | { readonly type: 'readBlocked'; readonly member: string }
  /** `member` sent the latest message that carried it. 'paused' and 'unread': it has arrived, and `to` has not acted on it. */
  | {
      readonly type: 'forwarded';
      readonly member: string;
      readonly to: string;
      readonly status: 'inFlight' | 'held' | 'lost' | 'dropped' | 'paused' | 'unread';
    }
  /** `leader` has appended it, and it is not committed. `uncommitted`: with a switch, a quorum may have acknowledged it. */
  | { readonly type: 'appended' | 'uncommitted'; readonly member: string; readonly leader: string }
  /** The entry that `leader` has appended can never be committed, and the client still waits. */
  | { readonly type: 'lost'; readonly member: string; readonly leader: string; readonly index: number; readonly term: number }
  /** The member has not applied the write's committed entry, or the index that ReadIndex gave the read. */
  | { readonly type: 'committed' | 'readApply'; readonly member: string; readonly index: number; readonly applied: number }
  | { readonly type: 'readIndex'; readonly member: string; readonly leader: string };

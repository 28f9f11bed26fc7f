/** Defines the phase of a call in a frame. `../fold/callPhases.ts` computes it. */

/** How far the latest attempt of a call has come, as recorded by the members. A response does not change it. */
export type CallPhase =
  /** No attempt has been sent, or no process accepted the latest. */
  | { readonly type: 'notConnected' }
  /** It is on its way, or its member serves it without Raft or has not read it. */
  | { readonly type: 'sent' }
  /** It waits until its member is ready for clients, knows a leader, or has a read index. */
  | { readonly type: 'ready' | 'leader' | 'readIndex' }
  /** Its member has no space for it and raises an alarm, or the attempt only renews the client's token. */
  | { readonly type: 'alarm' | 'login' }
  /** ReadIndex is done, and the read waits until its member has applied `index`. */
  | { readonly type: 'apply'; readonly index: number }
  /** Its member's Raft has it, and has not forwarded it yet. */
  | { readonly type: 'proposed' }
  /** The latest message that carried it. 'dropped': its receiver discarded it, or ended before it could act on it. */
  | { readonly type: 'forwarded' | 'lost' | 'dropped'; readonly from: number; readonly to: number; readonly flight: number }
  /** See the call's `index` and `term`. */
  | { readonly type: 'appended'; readonly leader: number };

/** For the data of a sentence about members that are down. Chinese has a word for that only after a crash. */
export interface StopKind {
  readonly isNoCrash?: true;
}

/**
 * Says where an unanswered request is waiting. Members are identified by name. Unless stated otherwise, `member` is the member that
 * the client sent the request to.
 */
export type RequestState =
  /** No member has the request. `isCutOff` means that the client is isolated. */
  | { readonly type: 'notConnected'; readonly isCutOff: boolean }
  | ({ readonly type: 'notRunning'; readonly member: string; readonly isPaused: boolean } & StopKind)
  /** The member has not applied its own attributes yet. If `awaitsLogin` is set, it has not applied the client's login. */
  | { readonly type: 'notReady'; readonly member: string; readonly awaitsLogin: boolean }
  /** The member knows no leader ('noLeader'), or will forward the request after its current fsync ('proposed'). */
  | {
      readonly type: 'noLeader' | 'proposed';
      readonly member: string;
      /** The request is a read, which may have waited for a leader's confirmation before the member lost that leader. */
      readonly isRead?: true;
    }
  /** The member has no space for the write, and refuses it once it has raised the alarm. */
  | { readonly type: 'raisesAlarm'; readonly member: string }
  /** The member of a read is blocked in fsync, so its ReadIndex request may not have left. */
  | { readonly type: 'readBlocked'; readonly member: string }
  /** `member` was the last to forward the request. With 'paused' or 'unread', `to` has received it but not handled it. */
  | {
      readonly type: 'forwarded';
      readonly member: string;
      readonly to: string;
      readonly status: 'inFlight' | 'held' | 'lost' | 'dropped' | 'paused' | 'unread';
    }
  /**
   * `leader` has appended the write, but not committed it. The type is 'uncommitted' if an unsafe switch may prevent the commit
   * even after a quorum has acknowledged the entry.
   */
  | { readonly type: 'appended' | 'uncommitted'; readonly member: string; readonly leader: string }
  /** The entry that `leader` has appended can never be committed, and the client still waits. */
  | { readonly type: 'lost'; readonly member: string; readonly leader: string; readonly index: number; readonly term: number }
  /** The member has not applied the write's committed entry, or the index that ReadIndex gave the read. */
  /** `isUnaware` means that the member's own commit index is still below the entry. */
  | {
      readonly type: 'committed';
      readonly member: string;
      readonly index: number;
      readonly applied: number;
      readonly isUnaware: boolean;
    }
  | { readonly type: 'readApply'; readonly member: string; readonly index: number; readonly applied: number }
  | { readonly type: 'readIndex'; readonly member: string; readonly leader: string };

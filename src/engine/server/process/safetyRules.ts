/** The server's safety rules, as pure functions injected at boot so that they can be replaced. Raft's are in `engine/raft`. */

export interface ServerRules {
  /**
   * May the client of a write be answered? Only when its entry was committed and applied here: then a quorum has it on disk.
   * Raft §8, "the leader … returns the result of that execution to the client".
   */
  readonly mayAnswerWrite: (write: { readonly applied: boolean; readonly isLeader: boolean }) => boolean;
  /** Must a linearizable read wait for ReadIndex? Always, because a leader may have been replaced without knowing it. Raft §8. */
  readonly needsReadIndex: (member: { readonly isLeader: boolean }) => boolean;
  /**
   * May the primary lessor revoke expired leases? Only while Raft still leads: a stalled disk delays the lessor's demotion.
   * etcd: ensureLeadership.
   */
  readonly mayRevokeExpired: (member: { readonly isLeader: boolean }) => boolean;
}

/** etcd's rules. */
export const etcdServerRules: ServerRules = {
  mayAnswerWrite: ({ applied }) => applied,
  needsReadIndex: () => true,
  mayRevokeExpired: ({ isLeader }) => isLeader,
};

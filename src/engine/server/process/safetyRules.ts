/** The server's safety rules, as pure functions injected at boot so that tests can break them. Raft's are in `engine/raft`. */

export interface ServerRules {
  /**
   * May the client of a write be answered? Only when its entry was committed and applied here: then a quorum has it on disk.
   * Raft §8, "the leader … returns the result of that execution to the client".
   */
  readonly mayAnswerWrite: (write: { readonly applied: boolean }) => boolean;
}

/** etcd's rules. */
export const etcdServerRules: ServerRules = {
  mayAnswerWrite: ({ applied }) => applied,
};

/** The server's replaceable rule and lab hooks, injected at boot. Raft's are in `engine/raft`. */
import type { RaftRole } from '../../raft/index.ts';

/**
 * May the primary lessor revoke expired leases? Only while Raft still leads: a stalled disk delays the lessor's demotion.
 * etcd: ensureLeadership.
 */
function mayRevokeExpired(role: RaftRole): boolean {
  return role === 'StateLeader';
}

/** Not part of etcd: a correct member has none of these (see `src/engine/raft/labHooks.ts`). */
interface ServerLabHooks {
  /** Whether a write is answered as soon as it is proposed. */
  readonly answersBeforeCommit?: (role: RaftRole) => boolean;
  /** Whether a linearizable read is answered without ReadIndex. */
  readonly skipsReadIndex?: (role: RaftRole) => boolean;
}

export interface ServerRules {
  readonly mayRevokeExpired: typeof mayRevokeExpired;
  readonly lab: ServerLabHooks;
}

/** etcd's rules. */
export const etcdServerRules: ServerRules = { mayRevokeExpired, lab: {} };

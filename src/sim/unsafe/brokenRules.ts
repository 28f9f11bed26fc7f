/** The table of unsafe switches: the rules that each one replaces and the hooks that it sets. The engine never sees their names. */
import { ZERO_ID } from '../../base/index.ts';
import { etcdRules, type RaftRole, type RaftRules } from '../../engine/raft/index.ts';
import { etcdServerRules, type MemberConfig, type ServerRules } from '../../engine/server/index.ts';
import type { ListedSwitch } from '../run/unsafeSwitches.ts';

export interface KernelRules {
  readonly raft: RaftRules;
  readonly server: ServerRules;
}

/** etcd's own rules. */
export const ETCD_RULES: KernelRules = { raft: etcdRules, server: etcdServerRules };

const isLeader = (role: RaftRole): boolean => role === 'StateLeader';

interface Replacement {
  readonly raft?: Partial<RaftRules>;
  readonly server?: Partial<ServerRules>;
}

/** Switches that replace the same rule have the same `sharedRule` (`../run/unsafeSwitches.ts`). */
const REPLACEMENTS: Readonly<Record<ListedSwitch, Replacement>> = {
  'count-only-own-vote': { raft: { electionResult: (yes) => (yes > 0 ? 'VoteWon' : 'VotePending') } },
  'skip-up-to-date-check': { raft: { isUpToDate: () => true } },
  'commit-old-term-entries': { raft: { mayCommit: (quorumIndex, committed) => quorumIndex > committed } },
  'forget-vote': { raft: { lab: { durableHardState: (hardState) => ({ ...hardState, vote: ZERO_ID }) } } },
  'no-fsync': {}, // acts on the disk: `crashDamage.ts`
  'half-is-quorum': { raft: { quorumSize: (voterCount) => Math.max(1, Math.ceil(voterCount / 2)) } },
  'local-read': { server: { lab: { skipsReadIndex: isLeader } } },
  'answer-before-commit': { server: { lab: { answersBeforeCommit: isLeader } } },
  // The same as Raft's ReadOnlyLeaseBased: a leader trusts its lease until CheckQuorum makes it step down.
  'lease-read': { raft: { mustConfirmRead: () => false } },
  'no-joint-consensus': { raft: { needsJoint: () => false, maySwitchInOneStep: () => true } },
  'skip-prev-log-check': { raft: { matchesPrevious: (termAtIndex) => termAtIndex !== undefined } },
  'raw-heartbeat-commit': { raft: { heartbeatCommit: (_matchIndex, committed) => committed } },
  'always-truncate': { raft: { lab: { appendFrom: (entries) => entries[0]?.index ?? 0 } } },
  'applied-index-without-data': {}, // acts on the disk: `crashDamage.ts`
  'read-before-first-commit': { raft: { mayTakeReads: () => true } },
  'revoke-without-quorum': { server: { mayRevokeExpired: () => true } },
  'longest-log-wins': { raft: { isUpToDate: (_logTerm, index, _lastTerm, lastIndex) => index >= lastIndex } },
  'last-term-only': { raft: { isUpToDate: (logTerm, _index, lastTerm) => logTerm >= lastTerm } },
  'never-step-down': { raft: { lab: { keepsRole: isLeader } } },
  'match-from-log-length': { raft: { lab: { acknowledgedIndex: (lastIndex) => lastIndex } } },
  'keep-match-index': { raft: { lab: { initialMatchIndex: (previous, lastIndex) => Math.min(previous, lastIndex) } } },
  'obey-old-leader': { raft: { lab: { acceptsOlderAppend: (role) => role === 'StateFollower' } } },
  'append-clears-vote': {
    raft: {
      lab: { voteAfterAppend: () => ZERO_ID },
      isVoteFree: (vote, _lead, candidate, isFuturePreVote) => etcdRules.isVoteFree(vote, ZERO_ID, candidate, isFuturePreVote),
    },
  },
  'count-stale-votes': { raft: { lab: { countsOlderVote: (role) => role === 'StateCandidate' } } },
  'strictly-newer-log': {
    raft: {
      isUpToDate: (logTerm, index, lastTerm, lastIndex) => logTerm > lastTerm || (logTerm === lastTerm && index > lastIndex),
    },
  },
  'keep-vote': { raft: { lab: { voteInNewTerm: (vote) => vote } } },
  'commit-scan-stops': { raft: { lab: { blocksCommit: (firstUncommittedTerm, term) => firstUncommittedTerm !== term } } },
  'term-and-length': { raft: { isUpToDate: (logTerm, index, lastTerm, lastIndex) => logTerm >= lastTerm && index >= lastIndex } },
  'next-index-from-1': { raft: { lab: { initialNextIndex: (matchIndex) => matchIndex + 1 } } },
  'ignore-rejection-hint': { raft: { lab: { retryIndex: (rejected) => rejected - 1 } } },
};

/** etcd's rules, except for those that these switches replace. */
export function rulesOf(unsafe: readonly ListedSwitch[] = []): KernelRules {
  return unsafe.reduce<KernelRules>((rules, name) => {
    const { raft, server } = REPLACEMENTS[name];
    return {
      raft: { ...rules.raft, ...raft, lab: { ...rules.raft.lab, ...raft?.lab } },
      server: { ...rules.server, ...server, lab: { ...rules.server.lab, ...server?.lab } },
    };
  }, ETCD_RULES);
}

/** A member's config as plain data, which can be posted to a worker or stored. */
export type PlainMemberConfig = Omit<MemberConfig, 'raftRules' | 'serverRules'>;

export function withRules(config: PlainMemberConfig, unsafe: readonly ListedSwitch[] | undefined): MemberConfig {
  const { raft, server } = rulesOf(unsafe);
  return { ...config, raftRules: raft, serverRules: server };
}

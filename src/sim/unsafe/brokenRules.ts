/** The table of unsafe switches: the rules that each one replaces in the engine, which never sees a switch's name. */
import { ZERO_ID } from '../../base/index.ts';
import { etcdRules, type RaftRules } from '../../engine/raft/index.ts';
import { etcdServerRules, type MemberConfig, type ServerRules } from '../../engine/server/index.ts';
import type { ListedSwitch } from '../run/unsafeSwitches.ts';

export interface KernelRules {
  readonly raft: RaftRules;
  readonly server: ServerRules;
}

/** etcd's own rules. */
export const ETCD_RULES: KernelRules = { raft: etcdRules, server: etcdServerRules };

interface Replacement {
  readonly raft?: Partial<RaftRules>;
  readonly server?: Partial<ServerRules>;
}

/** Switches that replace the same rule are listed in `SAME_RULE` (`../run/unsafeSwitches.ts`). */
const REPLACEMENTS: Readonly<Record<ListedSwitch, Replacement>> = {
  'count-only-own-vote': { raft: { electionResult: (yes) => (yes > 0 ? 'VoteWon' : 'VotePending') } },
  'skip-up-to-date-check': { raft: { isUpToDate: () => true } },
  'commit-old-term-entries': { raft: { mayCommit: (quorumIndex, committed) => quorumIndex > committed } },
  'forget-vote': { raft: { durableHardState: (hardState) => ({ ...hardState, vote: ZERO_ID }) } },
  'no-fsync': {}, // acts on the disk: `crashDamage.ts`
  'half-is-quorum': { raft: { quorumSize: (voterCount) => Math.max(1, Math.ceil(voterCount / 2)) } },
  'local-read': { server: { needsReadIndex: ({ isLeader }) => !isLeader } },
  'answer-before-commit': { server: { mayAnswerWrite: ({ applied, isLeader }) => applied || isLeader } },
  // The same as Raft's ReadOnlyLeaseBased: a leader trusts its lease until CheckQuorum makes it step down.
  'lease-read': { raft: { mustConfirmRead: () => false } },
  'no-joint-consensus': { raft: { needsJoint: () => false, maySwitchInOneStep: () => true } },
  'skip-prev-log-check': { raft: { matchesPrevious: (termAtIndex) => termAtIndex !== undefined } },
  'raw-heartbeat-commit': { raft: { heartbeatCommit: (_matchIndex, committed) => committed } },
  'always-truncate': { raft: { appendFrom: (entries) => entries[0]?.index ?? 0 } },
  'applied-index-without-data': {}, // acts on the disk: `crashDamage.ts`
  'read-before-first-commit': { raft: { mayTakeReads: () => true } },
  'revoke-without-quorum': { server: { mayRevokeExpired: () => true } },
  'longest-log-wins': { raft: { isUpToDate: (_logTerm, index, _lastTerm, lastIndex) => index >= lastIndex } },
  'last-term-only': { raft: { isUpToDate: (logTerm, _index, lastTerm) => logTerm >= lastTerm } },
  'never-step-down': { raft: { stepsDown: (role) => role !== 'StateLeader' } },
  'match-from-log-length': { raft: { acknowledgedIndex: (_index, lastIndex) => lastIndex } },
  'keep-match-index': { raft: { initialMatchIndex: (previous, lastIndex) => Math.min(previous, lastIndex) } },
  'obey-old-leader': { raft: { acceptsOlderAppend: (role) => role === 'StateFollower' } },
  'append-clears-vote': {
    raft: {
      voteAfterAppend: () => ZERO_ID,
      isVoteFree: (vote, _lead, candidate, isFuturePreVote) => etcdRules.isVoteFree(vote, ZERO_ID, candidate, isFuturePreVote),
    },
  },
  'count-stale-votes': { raft: { countsOlderVote: (role) => role === 'StateCandidate' } },
  'strictly-newer-log': {
    raft: {
      isUpToDate: (logTerm, index, lastTerm, lastIndex) => logTerm > lastTerm || (logTerm === lastTerm && index > lastIndex),
    },
  },
  'keep-vote': { raft: { voteInNewTerm: (vote) => vote } },
  'commit-scan-stops': {
    raft: {
      mayCommit: (quorumIndex, committed, termAtIndex, term, firstTerm) =>
        firstTerm === term && etcdRules.mayCommit(quorumIndex, committed, termAtIndex, term),
    },
  },
  'term-and-length': { raft: { isUpToDate: (logTerm, index, lastTerm, lastIndex) => logTerm >= lastTerm && index >= lastIndex } },
  'next-index-from-1': { raft: { initialNextIndex: () => 1 } },
  'ignore-rejection-hint': { raft: { retryIndex: (_hint, rejected) => rejected - 1 } },
};

/** etcd's rules, except for those that these switches replace. */
export function rulesOf(unsafe: readonly ListedSwitch[] = []): KernelRules {
  return unsafe.reduce<KernelRules>((rules, name) => {
    const { raft, server } = REPLACEMENTS[name];
    return { raft: { ...rules.raft, ...raft }, server: { ...rules.server, ...server } };
  }, ETCD_RULES);
}

/** A member's config as plain data, which can be posted to a worker or stored. */
export type PlainMemberConfig = Omit<MemberConfig, 'raftRules' | 'serverRules'>;

export function withRules(config: PlainMemberConfig, unsafe: readonly ListedSwitch[] | undefined): MemberConfig {
  const { raft, server } = rulesOf(unsafe);
  return { ...config, raftRules: raft, serverRules: server };
}

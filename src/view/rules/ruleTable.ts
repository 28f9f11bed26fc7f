/** The rules of the Raft paper's Figure 2 and Figure 13 (InstallSnapshot), and where etcd departs from them. */
import type { UnsafeSwitch } from '../../sim/index.ts';

/** The rules by section, in the figures' order. */
export const RULE_SECTIONS = {
  state: ['persist'],
  requestVote: ['voteTerm', 'voteOnce', 'voteUpToDate'],
  appendEntries: ['appendTerm', 'appendPrev', 'appendConflict', 'appendNew', 'appendCommit'],
  installSnapshot: ['snapshotSend', 'snapshotTerm', 'snapshotRetain', 'snapshotReplace'],
  allServers: ['apply', 'higherTerm'],
  followers: ['followerTimeout'],
  candidates: ['startElection', 'winElection', 'leaderFound', 'candidateTimeout'],
  leaders: ['heartbeat', 'clientCommand', 'replicate', 'appendSucceeded', 'appendFailed', 'leaderCommit'],
} as const;

export type RuleSection = keyof typeof RULE_SECTIONS;
export type RuleId = (typeof RULE_SECTIONS)[RuleSection][number];

export const RULE_IDS: readonly RuleId[] = Object.values(RULE_SECTIONS).flat();

/** Each departure, and the rule at which it is shown. `RuleUse` describes them. */
export const DEPARTURES = {
  persistedCommit: 'persist',
  ignoredOldVote: 'voteTerm',
  leaderKnown: 'voteOnce',
  belowCommit: 'appendPrev',
  wholeSnapshot: 'snapshotSend',
  configAtApply: 'apply',
  staleMessage: 'higherTerm',
  preVote: 'followerTimeout',
  transfer: 'startElection',
  noOp: 'winElection',
  campaignLost: 'candidateTimeout',
  separateHeartbeats: 'heartbeat',
  checkQuorum: 'heartbeat',
  forwarding: 'clientCommand',
  readIndex: 'clientCommand',
  sendBeforeFsync: 'replicate',
  rejectionHints: 'appendFailed',
} as const satisfies Record<string, RuleId>;

type DepartureId = keyof typeof DEPARTURES;

export type AnyRule = RuleId | DepartureId;

export const DEPARTURE_IDS = Object.keys(DEPARTURES) as readonly DepartureId[]; // the keys of a literal

/** The rules and departures that a switch removes or weakens. */
export const REMOVED_BY: Readonly<Partial<Record<UnsafeSwitch, readonly AnyRule[]>>> = {
  'count-only-own-vote': ['winElection'],
  'skip-up-to-date-check': ['voteUpToDate'],
  'commit-old-term-entries': ['leaderCommit'],
  'forget-vote': ['persist'],
  'no-fsync': ['persist'],
  'half-is-quorum': ['winElection', 'leaderCommit'],
  'local-read': ['readIndex'],
  'answer-before-commit': ['clientCommand'],
  'lease-read': ['readIndex'],
  'skip-prev-log-check': ['appendPrev'],
  'raw-heartbeat-commit': ['separateHeartbeats'],
  'always-truncate': ['appendConflict'],
  'read-before-first-commit': ['readIndex'],
  'no-check-quorum': ['checkQuorum'],
};

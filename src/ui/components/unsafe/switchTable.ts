/** How the page presents each unsafe switch: where it is listed, and its pseudo-code. */
import type { TopicId } from '../../../lessons/index.ts';
import { isUnsafeSwitch, type UnsafeSwitch } from '../../../workers/index.ts';

/** The sections of the lab, starting with the boxes of Figure 2. */
export const SWITCH_GROUPS = [
  'state',
  'requestVote',
  'appendEntries',
  'allServers',
  'candidates',
  'leaders',
  'etcdReplication',
  'beyond',
] as const;

interface SwitchListing {
  readonly group: (typeof SWITCH_GROUPS)[number];
  readonly topic: TopicId;
  /** Sorts the switches of a topic. */
  readonly position: number;
  /** Its number in *Find the bug*, if its mistake shows in a single decision. Links use it, so a new one takes the next number. */
  readonly mystery: number | undefined;
}

interface SwitchPresentation {
  readonly listing: SwitchListing;
  /** One line of pseudo-code, in the names of Figure 2 where it has them. */
  readonly code: readonly [original: string, changed: string];
  /** False if the rule at which the Rules panel shows it still holds. */
  readonly strikesOutRule: boolean;
}

const UP_TO_DATE = 'upToDate = lastLogTerm > myLastTerm or (lastLogTerm == myLastTerm and lastLogIndex >= myLastIndex)';
const NEW_TERM = 'if term > currentTerm: currentTerm = term;';
const COMMIT = 'if onMajority(N) and log[N].term == currentTerm: commitIndex = N';
const SCAN = 'for N in commitIndex + 1 .. myLastIndex: if log[N].term != currentTerm:';
const READ = 'confirmLeadership(); waitUntilApplied(readIndex); read()';

/** In the lab's order, which must not give the verdicts away. */
export const SWITCH_TABLE: Readonly<Record<UnsafeSwitch, SwitchPresentation>> = {
  'no-fsync': {
    listing: { group: 'state', topic: 'replication', position: 3, mystery: undefined },
    code: ['write(); fsync(); respond()', 'write(); respond()'],
    strikesOutRule: true,
  },
  'forget-vote': {
    listing: { group: 'state', topic: 'elections', position: 2, mystery: undefined },
    code: ['persist(currentTerm, votedFor, log)', 'persist(currentTerm, log)'],
    strikesOutRule: true,
  },
  'skip-up-to-date-check': {
    listing: { group: 'requestVote', topic: 'logSafety', position: 1, mystery: 14 },
    code: [UP_TO_DATE, 'upToDate = true'],
    strikesOutRule: true,
  },
  'strictly-newer-log': {
    listing: { group: 'requestVote', topic: 'logSafety', position: 2, mystery: 6 },
    code: [UP_TO_DATE, UP_TO_DATE.replace('>=', '>')],
    strikesOutRule: true,
  },
  'longest-log-wins': {
    listing: { group: 'requestVote', topic: 'logSafety', position: 3, mystery: 9 },
    code: [UP_TO_DATE, 'upToDate = lastLogIndex >= myLastIndex'],
    strikesOutRule: true,
  },
  'last-term-only': {
    listing: { group: 'requestVote', topic: 'logSafety', position: 4, mystery: 1 },
    code: [UP_TO_DATE, 'upToDate = lastLogTerm >= myLastTerm'],
    strikesOutRule: true,
  },
  'term-and-length': {
    listing: { group: 'requestVote', topic: 'logSafety', position: 5, mystery: 11 },
    code: [UP_TO_DATE, 'upToDate = lastLogTerm >= myLastTerm and lastLogIndex >= myLastIndex'],
    strikesOutRule: true,
  },
  'append-clears-vote': {
    listing: { group: 'requestVote', topic: 'elections', position: 4, mystery: undefined },
    code: ['on AppendEntries: resetTimer()', 'on AppendEntries: resetTimer(); votedFor = null'],
    strikesOutRule: true,
  },
  'obey-old-leader': {
    listing: { group: 'appendEntries', topic: 'partitions', position: 2, mystery: 5 },
    code: ['if term < currentTerm: reject()', 'if term < currentTerm and role != follower: reject()'],
    strikesOutRule: true,
  },
  'skip-prev-log-check': {
    listing: { group: 'appendEntries', topic: 'logSafety', position: 6, mystery: 12 },
    code: [
      'if prevLogIndex > myLastIndex or log[prevLogIndex].term != prevLogTerm: reject()',
      'if prevLogIndex > myLastIndex: reject()',
    ],
    strikesOutRule: true,
  },
  'always-truncate': {
    listing: { group: 'appendEntries', topic: 'logSafety', position: 7, mystery: 10 },
    code: ['if log[entry.index].term != entry.term: deleteFrom(entry.index)', 'deleteFrom(entry.index)'],
    strikesOutRule: true,
  },
  'keep-vote': {
    listing: { group: 'allServers', topic: 'elections', position: 3, mystery: 4 },
    code: [`${NEW_TERM} votedFor = null`, 'if term > currentTerm: currentTerm = term'],
    strikesOutRule: true,
  },
  'never-step-down': {
    listing: { group: 'allServers', topic: 'elections', position: 6, mystery: 2 },
    code: [`${NEW_TERM} role = follower`, `${NEW_TERM} if role != leader: role = follower`],
    strikesOutRule: true,
  },
  'count-only-own-vote': {
    listing: { group: 'candidates', topic: 'elections', position: 1, mystery: undefined },
    code: ['if votes >= quorum: becomeLeader()', 'if votes >= 1: becomeLeader()'],
    strikesOutRule: true,
  },
  'half-is-quorum': {
    listing: { group: 'candidates', topic: 'partitions', position: 1, mystery: undefined },
    code: ['quorum = floor(voters / 2) + 1', 'quorum = ceil(voters / 2)'],
    strikesOutRule: true,
  },
  'count-stale-votes': {
    listing: { group: 'candidates', topic: 'elections', position: 5, mystery: 7 },
    code: ['if voteGranted and term == currentTerm: countVote(sender)', 'if voteGranted: countVote(sender)'],
    strikesOutRule: true,
  },
  'next-index-from-1': {
    listing: { group: 'candidates', topic: 'replication', position: 2, mystery: undefined },
    code: ['on elected: nextIndex[i] = myLastIndex + 1', 'on elected: nextIndex[i] = 1'],
    strikesOutRule: false,
  },
  'answer-before-commit': {
    listing: { group: 'leaders', topic: 'replication', position: 1, mystery: undefined },
    code: ['append(entry); waitUntilApplied(entry); respond()', 'append(entry); respond()'],
    strikesOutRule: true,
  },
  'match-from-log-length': {
    listing: { group: 'leaders', topic: 'replication', position: 5, mystery: 3 },
    code: ['on success: matchIndex[i] = prevLogIndex + len(entries)', 'on success: matchIndex[i] = myLastIndex'],
    strikesOutRule: true,
  },
  'commit-old-term-entries': {
    listing: { group: 'leaders', topic: 'logSafety', position: 10, mystery: 13 },
    code: [COMMIT, 'if onMajority(N): commitIndex = N'],
    strikesOutRule: true,
  },
  'commit-scan-stops': {
    listing: { group: 'leaders', topic: 'logSafety', position: 11, mystery: 8 },
    code: [`${SCAN} continue`, `${SCAN} break`],
    strikesOutRule: true,
  },
  'keep-match-index': {
    listing: { group: 'etcdReplication', topic: 'logSafety', position: 8, mystery: undefined },
    code: ['on elected: matchIndex[i] = 0', 'on elected: matchIndex[i] = min(matchIndex[i], myLastIndex)'],
    strikesOutRule: false,
  },
  'raw-heartbeat-commit': {
    listing: { group: 'etcdReplication', topic: 'logSafety', position: 9, mystery: undefined },
    code: ['heartbeat.commit = min(commitIndex, matchIndex[i])', 'heartbeat.commit = commitIndex'],
    strikesOutRule: true,
  },
  'ignore-rejection-hint': {
    listing: { group: 'etcdReplication', topic: 'replication', position: 4, mystery: undefined },
    code: ['on rejection: nextIndex[i] = hint + 1', 'on rejection: nextIndex[i] -= 1'],
    strikesOutRule: true,
  },
  'local-read': {
    listing: { group: 'beyond', topic: 'partitions', position: 4, mystery: undefined },
    code: [READ, 'if role == leader: read()'],
    strikesOutRule: true,
  },
  'lease-read': {
    listing: { group: 'beyond', topic: 'partitions', position: 5, mystery: undefined },
    code: [READ, 'waitUntilApplied(readIndex); read()'],
    strikesOutRule: true,
  },
  'read-before-first-commit': {
    listing: { group: 'beyond', topic: 'partitions', position: 6, mystery: undefined },
    code: ['mayRead = log[commitIndex].term == currentTerm', 'mayRead = true'],
    strikesOutRule: true,
  },
  'no-check-quorum': {
    listing: { group: 'beyond', topic: 'partitions', position: 3, mystery: undefined },
    code: ['on electionTimeout: if not heardFromMajority(): role = follower', 'on electionTimeout: pass'],
    strikesOutRule: true,
  },
  'no-joint-consensus': {
    listing: { group: 'beyond', topic: 'operations', position: 1, mystery: undefined },
    code: ['changeConfig(joint(old, new)); changeConfig(new)', 'changeConfig(new)'],
    strikesOutRule: true,
  },
  'applied-index-without-data': {
    listing: { group: 'beyond', topic: 'operations', position: 2, mystery: undefined },
    code: ['saveAtomically(lastApplied, change)', 'save(lastApplied); save(change)'],
    strikesOutRule: true,
  },
  'revoke-without-quorum': {
    listing: { group: 'beyond', topic: 'dataModel', position: 1, mystery: undefined },
    code: ['if lease.expired and stillLeader(): revoke(lease)', 'if lease.expired: revoke(lease)'],
    strikesOutRule: true,
  },
};

/** The switches whose listing matches, in the table's order unless `sortBy` is given. */
export function listSwitches(
  matches: (listing: SwitchListing) => boolean,
  sortBy?: 'position' | 'mystery',
): readonly UnsafeSwitch[] {
  const rank = (name: UnsafeSwitch) => (sortBy && SWITCH_TABLE[name].listing[sortBy]) ?? 0;
  return Object.keys(SWITCH_TABLE)
    .filter(isUnsafeSwitch)
    .filter((name) => matches(SWITCH_TABLE[name].listing))
    .sort((a, b) => rank(a) - rank(b));
}

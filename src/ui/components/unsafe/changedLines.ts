/** The line of pseudo-code that each switch changes, in the names of Figure 2 where it has them. */
import type { UnsafeSwitch } from '../../../workers/index.ts';

const UP_TO_DATE = 'upToDate = lastLogTerm > myLastTerm or (lastLogTerm == myLastTerm and lastLogIndex >= myLastIndex)';
const NEW_TERM = 'if term > currentTerm: currentTerm = term;';
const COMMIT = 'if onMajority(N) and log[N].term == currentTerm: commitIndex = N';
const SCAN = 'for N in commitIndex + 1 .. myLastIndex: if log[N].term != currentTerm:';
const READ = 'confirmLeadership(); waitUntilApplied(readIndex); read()';

export const CHANGED_LINES: Readonly<Record<UnsafeSwitch, readonly [original: string, changed: string]>> = {
  'count-only-own-vote': ['if votes >= quorum: becomeLeader()', 'if votes >= 1: becomeLeader()'],
  'skip-up-to-date-check': [UP_TO_DATE, 'upToDate = true'],
  'commit-old-term-entries': [COMMIT, 'if onMajority(N): commitIndex = N'],
  'forget-vote': ['persist(currentTerm, votedFor, log)', 'persist(currentTerm, log)'],
  'no-fsync': ['write(); fsync(); respond()', 'write(); respond()'],
  'half-is-quorum': ['quorum = floor(voters / 2) + 1', 'quorum = ceil(voters / 2)'],
  'local-read': [READ, 'if role == leader: read()'],
  'answer-before-commit': ['append(entry); waitUntilApplied(entry); respond()', 'append(entry); respond()'],
  'lease-read': [READ, 'waitUntilApplied(readIndex); read()'],
  'no-joint-consensus': ['changeConfig(joint(old, new)); changeConfig(new)', 'changeConfig(new)'],
  'skip-prev-log-check': [
    'if prevLogIndex > myLastIndex or log[prevLogIndex].term != prevLogTerm: reject()',
    'if prevLogIndex > myLastIndex: reject()',
  ],
  'raw-heartbeat-commit': ['heartbeat.commit = min(commitIndex, matchIndex[i])', 'heartbeat.commit = commitIndex'],
  'always-truncate': ['if log[entry.index].term != entry.term: deleteFrom(entry.index)', 'deleteFrom(entry.index)'],
  'applied-index-without-data': ['saveAtomically(lastApplied, change)', 'save(lastApplied); save(change)'],
  'read-before-first-commit': ['mayRead = log[commitIndex].term == currentTerm', 'mayRead = true'],
  'no-check-quorum': ['on electionTimeout: if not heardFromMajority(): role = follower', 'on electionTimeout: pass'],
  'revoke-without-quorum': ['if lease.expired and stillLeader(): revoke(lease)', 'if lease.expired: revoke(lease)'],
  'longest-log-wins': [UP_TO_DATE, 'upToDate = lastLogIndex >= myLastIndex'],
  'last-term-only': [UP_TO_DATE, 'upToDate = lastLogTerm >= myLastTerm'],
  'never-step-down': [`${NEW_TERM} role = follower`, `${NEW_TERM} if role != leader: role = follower`],
  'match-from-log-length': ['on success: matchIndex[i] = prevLogIndex + len(entries)', 'on success: matchIndex[i] = myLastIndex'],
  'keep-match-index': ['on elected: matchIndex[i] = 0', 'on elected: matchIndex[i] = min(matchIndex[i], myLastIndex)'],
  'obey-old-leader': ['if term < currentTerm: reject()', 'if term < currentTerm and role != follower: reject()'],
  'append-clears-vote': ['on AppendEntries: resetTimer()', 'on AppendEntries: resetTimer(); votedFor = null'],
  'count-stale-votes': ['if voteGranted and term == currentTerm: countVote(sender)', 'if voteGranted: countVote(sender)'],
  'strictly-newer-log': [UP_TO_DATE, UP_TO_DATE.replace('>=', '>')],
  'keep-vote': [`${NEW_TERM} votedFor = null`, 'if term > currentTerm: currentTerm = term'],
  'commit-scan-stops': [`${SCAN} continue`, `${SCAN} break`],
  'term-and-length': [UP_TO_DATE, 'upToDate = lastLogTerm >= myLastTerm and lastLogIndex >= myLastIndex'],
  'next-index-from-1': ['on elected: nextIndex[i] = myLastIndex + 1', 'on elected: nextIndex[i] = 1'],
  'ignore-rejection-hint': ['on rejection: nextIndex[i] = hint + 1', 'on rejection: nextIndex[i] -= 1'],
};

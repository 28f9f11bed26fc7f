/** Messages of the exercises on the store. */
import type { StoreMisconception } from '../../practice/index.ts';

const misconceptions: Readonly<Record<StoreMisconception, readonly [belief: string, correction: string]>> = {
  revisionPerKey: ['Each key has its own revision counter', 'The whole store has one counter, and a change to any key raises it.'],
  getAddsRevision: ['A get raises the revision', 'Only a command that changes a key raises it.'],
  deleteAddsNoRevision: ['Only a put raises the revision', 'Deleting a key is a change too, and gets a new revision.'],
  emptyDeleteCounts: ['Every del is a change', 'A del that finds no key creates no revision and no event.'],
  revisionPerDeletedKey: ['Each deleted key takes a revision', 'One del creates one revision, however many keys it deletes.'],
  sameValueIsIgnored: [
    'Putting the same value changes nothing',
    'Every put raises the key’s version and mod_revision, and is an event for its watches.',
  ],
  deleteKeepsMetadata: [
    'A deleted key keeps its version and revisions',
    'A delete resets them to 0. The next put creates the key again, with version 1 and a new create_revision.',
  ],
  putResetsCreate: [
    'Every put sets create_revision',
    'A put to an existing key changes its mod_revision, and keeps its create_revision.',
  ],
  versionCountsUpdates: ['A new key has version 0', 'It has version 1. Version 0 means that the key does not exist.'],
  versionIsRevision: [
    'Version and revision are the same',
    'A version counts the puts of one key, starting again after a delete. A revision counts the changes of the whole store.',
  ],
  keyIsPrefix: [
    'A key that ends in / includes the keys below it',
    'etcd has no directories. Without --prefix, only that exact key matches.',
  ],
  prefixIsDirectory: [
    'A prefix is a directory',
    'It matches every key that starts with those characters, whether a / follows or not.',
  ],
  compactionIsInclusive: [
    'Compacting at N removes revision N too',
    'It removes only the revisions before N, so --rev=N still works.',
  ],
  compactionDropsAllHistory: ['Compaction removes all history', 'The revision that it names and all later ones stay readable.'],
  compactedIsSkipped: [
    'etcd skips ahead to the oldest revision that it has',
    'A request for a compacted revision fails, so the client knows that history is missing.',
  ],
  compactedIsReadable: [
    'Old revisions stay readable after compaction',
    'After compacting at N, every --rev below N fails, even for keys that have not changed.',
  ],
  compactionDropsOldKeys: [
    'Compaction removes everything written earlier',
    'It keeps the value that each key has at that revision, however old it is.',
  ],
  getIsBeforeRevision: ['--rev=N reads the store before change N', 'It reads the store just after that change.'],
  getIsOnlyRevision: ['--rev=N returns only what was written at N', 'It also returns older values that were still current at N.'],
  getIsSinceRevision: ['get --rev=N returns what has changed since N', 'A watch does that. A get reads the store as it was at N.'],
  getListsVersions: [
    'A get lists a key’s earlier values too',
    'It returns one value for each key: the one at the revision that it reads.',
  ],
  deleteErasesHistory: [
    'A delete erases the key’s history',
    'Its earlier values stay readable with --rev until they are compacted.',
  ],
  deleteAwaitsCompaction: [
    'A get returns a deleted key until compaction',
    'A delete takes effect at once. Only a --rev from before the delete finds the deleted value.',
  ],
  watchSendsCurrent: ['A watch first sends the existing values', 'It sends only changes. Use a get for the existing values.'],
  watchReplaysAll: ['A watch starts with the whole history', 'Without --rev, it gets only the changes made after it was opened.'],
  watchIsAfterRevision: ['watch --rev=N starts after N', 'It includes the change at revision N.'],
  watchSkipsHistory: [
    'A watch sees only future changes',
    'With --rev=N it first replays the changes from N on, or fails if N is compacted.',
  ],
  watchSendsLatest: ['A watch sends only each key’s latest change', 'It sends every change, in the order of revisions.'],
  watchSkipsDeletes: ['A watch reports only puts', 'It also gets a DELETE event for each deleted key.'],
  watchFiresOnce: ['A watch ends after its first event', 'It stays open, and gets the later changes too.'],
  absentKeyFails: [
    'Every compare on a missing key is false',
    'Its version, create_revision and mod_revision count as 0, so comparing them with 0 is true.',
  ],
  valueDetectsWrites: [
    'Comparing the value detects any write in between',
    'It sees only the current value, which may have been written again. Compare mod_revision to detect every write.',
  ],
  sharedSnapshot: [
    'Racing txns both compare the same state',
    'They are applied one at a time in log order, so T2’s compare sees what T1 did.',
  ],
  oldStateMatches: [
    'A compare holds if it was true when the client read the key',
    'It is evaluated when the txn is applied, after all earlier writes.',
  ],
  firstTxnWins: [
    'The first txn always wins, and the second loses',
    'Each txn’s own compare decides its branch. Both can be true, and the first can be false.',
  ],
  lastTxnWins: [
    'The later txn wins',
    'A later txn cannot change an earlier one’s branch. Each is decided by its own compare, in log order.',
  ],
  raceFailsBoth: [
    'Racing txns conflict, so both fail',
    'etcd applies them one at a time. A txn takes else only if its own compare is false.',
  ],
};

export const storeExercises = {
  questions: {
    keyMetadata: 'Which version, create_revision and mod_revision does the last command show?',
    get: 'What does the get return?',
    watch: 'Which events does the watch receive?',
    txn: 'Which branch does each txn take?',
  },
  start: 'The store starts empty, at revision 1.',
  order: {
    keyMetadata: 'The commands run in order.',
    get: 'The commands run in order.',
    watch: 'The commands run in order, the watch in a second terminal.',
    txn: 'After the other commands, two clients send the txns T1 and T2 at the same time. T1 is first in the Raft log. A compare tests a key’s value, version, create_revision (create) or mod_revision (mod).',
  },
  revisionAfter: 'revision afterwards',

  noKeys: 'No keys, and no error',
  noEvents: 'No events, and no error',
  compacted: 'An error, because the revision is compacted',
  branches: (first: string, second: string) => `T1 takes “${first}”, T2 takes “${second}”`,

  misconception: (belief: string) => `Possible misconception: “${belief}.”`,
  misconceptions,
  captions: {
    keyMetadata:
      'A put that creates the key sets create_revision, and version 1. Each further put adds 1 to the version. Every put sets mod_revision.',
    get: 'A get reads the store as it was at --rev. Without --rev, it reads the latest revision.',
    watch: 'A watch starts at --rev. Without --rev, it starts with the next change.',
  },
  txnCaption: (position: number): string => (position === 0 ? 'T1 is applied first.' : 'T2 is applied to the store as T1 left it.'),
};

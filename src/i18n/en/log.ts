/** Messages of the replicated log. */

export const log = {
  plainTitle: 'Log',
  title: 'Raft log',
  indexLabel: 'Index',
  termLabel: 'term',
  cellNumber: 'cell number = term',
  /** The legend below large cells. */
  cellParts: 'index above, term inside',
  dashedCells: 'dashed: new, not yet on disk',
  nextIndexMeaning: 'nextIndex: the next entry to send',
  zoomIn: 'Zoom in: show the text of every entry',
  zoomOut: 'Zoom out: show more entries',
  progress: 'nextIndex and matchIndex',
  member: 'Member',
  /** The header of the second column while it only says which members are down. */
  status: 'Status',
  moreEntries: (more: number) => `+${more} more`,
  committedTo: (index: number) => `committed to ${index}`,
  commitLabel: 'commit index',
  /** Beside a cell's term. */
  notes: { conflict: 'conflict', notApplied: 'not applied' },
  index: (index: number) => `Index ${index}`,
  scroll: 'Scroll through the log',
  scrollValue: (from: number, to: number, newest: number) => `entries ${from} to ${to} of ${newest}`,
  shownRange: (from: number, to: number, newest: number) => `${from}–${to} of ${newest}`,
  latest: 'Latest',
  startUp: 'start-up',
  openStartUp: (end: number) => `Show entries 1 to ${end}, which etcd wrote at start-up`,
  internal: 'internal',
  openInternal: (first: number, last: number) =>
    `Show entries ${first} to ${last}, which etcd wrote for itself and which change no key`,
  discarded: 'discarded',
  describeDiscarded: (command: string, index: number, count: number) =>
    count === 1 ? `Discarded entry ${index}: ${command}` : `Discarded ${count} entries, among them entry ${index}: ${command}`,
  /** Precedes the client's name in a cell. The column is sized for `asked`, so its two outcomes must be no longer. */
  lockSteps: {
    lock: { asked: 'asks: ', holding: 'lock: ', waiting: 'wait: ', released: 'unlock: ' },
    election: { asked: 'elect: ', holding: 'won: ', waiting: 'wait: ', released: 'resign: ' },
  },
  /** The text of a cell that has no key; at most 7 characters. */
  short: {
    noop: 'no-op',
    txn: 'txn',
    lease: 'lease',
    revoke: 'revoke',
    conf: 'config',
    compact: 'compact',
    query: 'query',
    other: '',
  },
  alarmQuery: 'alarm query',
  /** Cell labels for etcd's internal entries, by entry kind. */
  internalEntries: { memberAttributes: 'attrs', clusterVersion: 'version' },
  roles: {
    leader: 'leader',
    stale: 'stale leader',
    follower: 'follower',
    candidate: 'candidate',
    preCandidate: 'pre-cand.',
  },
  /** It must fit the column of commit indexes. Chinese needs every cause, because its word for down also means a crash. */
  down: (stopLabel?: string): string => (stopLabel === 'wiped' ? 'wiped' : 'down'),
  entry: {
    noop: (term: number) => `no-op entry from the new leader of term ${term}`,
    put: (key: string, value: string) => `put ${key} ${value}`,
    delete: (key: string) => `delete ${key}`,
    txn: 'transaction',
    lease: 'lease',
    revoke: (lease: string) => `revoke lease ${lease}`,
    conf: 'membership change',
    compact: 'compaction',
    alarm: 'a query or change of alarms',
    alarmQuery: 'a query for active alarms, which changes nothing; endpoint health makes one',
    given: 'given entry',
    other: 'entry',
    memberAttributes: (name: string) => `member attributes: ${name}’s name and client URLs`,
    clusterVersion: (version: string) => `cluster version ${version}`,
  },
  position: (term: number, index: number) => `term ${term} · index ${index}`,
  fill: {
    memory: (name: string) => `in memory on ${name}, not yet persisted`,
    disk: (name: string) => `persisted on ${name}`,
    committed: (name: string) => `committed on ${name}`,
    applied: (name: string) => `applied on ${name}`,
  },
  /** The same for screen readers, which cannot compare the cell with the commit bar. */
  commitment: {
    memory: (name: string) => `in memory on ${name}, not yet persisted`,
    disk: (name: string) => `persisted on ${name}, which does not know it to be committed`,
    committed: (name: string) => `committed on ${name}, not yet applied`,
    applied: (name: string) => `committed and applied on ${name}`,
  },
  madeRevision: (revision: number) => `revision ${revision}`,
  changedNothing: 'no key changed',
  example: 'example data written by the page',
  doomed: 'can never be committed: a later term has committed entries without it',
  replacedBy: (term: number) => `conflicts with the committed entry of term ${term}`,
  absent: (name: string, index: number) => `${name} has no entry ${index} yet`,
  compacted: (name: string, index: number, to: number) =>
    `${name} has compacted its log up to index ${to}: entry ${index} is covered by a snapshot`,
  membership: { learner: 'learner', joining: 'not started', removed: 'removed' },
  catchingUp: 'catching up',

  legend: {
    region: 'Legend',
    colour: 'Colour shows the term.',
    red: 'Red marks a fault.',
    fill: 'Entries:',
    memory: 'in memory',
    disk: 'on disk',
    committed: 'committed',
    settled: 'applied by all running',
  },
};

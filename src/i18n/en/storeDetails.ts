/** Messages of the Store's details: keys, watches, leases, locks, and the selected version of a key. */
import type { MemberWatch, PastLock } from '../../view/index.ts';

export const storeDetails = {
  label: 'Details:',
  names: { keys: 'Keys', watches: 'Watches', leases: 'Leases' },
  defaultMember: 'Most up-to-date member',
  version: {
    title: 'Selected version',
    deleted: (revision: number) => `deleted at revision ${revision}`,
    noLease: 'none',
    truncated: (size: string) => `… (${size} in all)`,
    toEntry: (index: number) => `Raft index ${index} →`,
    toEntryTitle: 'Show the log entry that made this change',
    back: (revision: number) => `← Back to revision ${revision} in the Store`,
    show: (revision: number) => `${revision} (show in the Store)`,
  },
  stopped: (name: string) => `${name} is down`,
  stoppedWhy: (name: string) =>
    `It cannot serve reads, so no keys are shown. Its store and log are on disk: when ${name} restarts, it opens the store and applies the remaining committed entries.`,
  joining: (name: string) => `${name} has not started yet`,
  joiningWhy: 'It has no data yet. When it starts, it catches up from the leader.',
  showOther: (name: string) => `Show ${name} instead`,
  keys: {
    at: (revision: number) => `at revision ${revision}`,
    find: 'Key prefix',
    findShort: 'prefix',
    more: (shown: number, all: number) => `Showing ${shown} of ${all} keys. Filter by prefix to find the others.`,
    showMore: 'Show more',
    newest: 'Show latest',
    columns: {
      key: 'key',
      value: 'value',
      valueAt: (revision: number) => `value at ${revision}`,
      version: 'version',
      created: 'create_revision',
      modified: 'mod_revision',
      lease: 'lease',
      index: 'Raft index',
    },
    showEntry: (key: string, index: number) => `Inspect entry ${index}, which changed ${key}`,
    deletedAt: (revision: number) => `deleted at ${revision}`,
    select: (revision: number) => `Select revision ${revision}`,
    follow: (key: string) => `Show ${key} under each member`,
    emptyTitle: 'No keys yet',
    emptyAction: 'Put a key',
    noMatches: (prefix: string) => `No key begins with ${prefix}.`,
    notYet: (revision: number) => `There were no keys at revision ${revision}.`,
  },
  watches: {
    note: (open: number) => `${open} active`,
    emptyTitle: 'No active watches',
    emptyWhy: 'A watch streams every change to a key.',
    emptyAction: (key: string) => `Watch ${key}`,
    synced: 'Synced',
    syncedWhy: (name: string, revision: number) => `with ${name}, at revision ${revision}`,
    behind: 'Behind',
    behindWhy: (name: string, revision: number, clusterRevision: number) =>
      `${name} is at revision ${revision}, the cluster at ${clusterRevision}`,
    catchingUp: 'Catching up',
    catchingUpWhy: (at: number, revision: number, missed: string) =>
      `at revision ${at} of ${revision}, reading history; pending: ${missed}`,
    blocked: 'Blocked',
    blockedWhy: (at: number, revision: number, missed: string) =>
      `at revision ${at} of ${revision}, stream buffer full; pending: ${missed}`,
    missed: (count: number) => (count === 1 ? '1 event' : count >= 1000 ? '1,000 events or more' : `${count} events`),
    ahead: 'Waiting',
    aheadWhy: (start: number, revision: number) => `for revision ${start}; the store is at ${revision}`,
    disconnected: 'Disconnected',
    disconnectedWhy: (next: number) =>
      next === 0 ? 'the client is reconnecting' : `the client is reconnecting, to resume from revision ${next}`,
    cancelled: 'Cancelled',
    compactedWhy: (revision: number) =>
      `compacted to revision ${revision}, so events may be lost: read the keys again, then watch from that read’s revision + 1`,
    ended: 'Ended',
    endedWhy: 'by the client',
    eventInFlight: 'event in flight',
    range: (watch: Pick<MemberWatch, 'key' | 'range' | 'rangeEnd'>) => {
      switch (watch.range) {
        case 'key':
          return watch.key;
        case 'prefix':
          return `${watch.key}…`;
        case 'from':
          return `from ${watch.key} on`;
        case 'all':
          return 'all keys';
        case 'range':
          return `${watch.key} up to ${watch.rangeEnd}`;
      }
    },
    from: (revision: number) => (revision === 0 ? 'events since its creation' : `from revision ${revision}`),
    only: { put: 'puts only', delete: 'deletes only' },
    withPrevious: 'with prev_kv',
    endedHeading: 'Ended',
  },
  leases: {
    emptyTitle: 'No leases yet',
    emptyWhy: 'A lease has a time to live (TTL). When it expires, its keys are deleted.',
    emptyAction: 'Grant a 60 s lease',
    remaining: (seconds: string, ttl: string) => `${seconds} of ${ttl} s`,
    remainingWhy: (leader: string) => `by the clock of leader ${leader}`,
    /** Shown after an election, which restarts the lease's TTL. */
    remainingAfterReset: (seconds: string) => `${seconds} s left`,
    remainingAfterResetWhy: (leader: string) => `new leader ${leader} reset the TTL, plus one election timeout`,
    paused: 'Paused',
    pausedWhy: 'leases cannot expire without a leader',
    expired: 'Expired',
    expiredWhy: 'being revoked through the Raft log',
    keys: (count: number) => (count === 0 ? 'no keys' : count === 1 ? '1 key' : `${count} keys`),
    note: (count: number) => (count === 1 ? '1 lease' : `${count} leases`),
  },
  events: {
    title: (count: number) => (count === 0 ? 'No events yet' : count === 1 ? '1 event' : `${count} events, newest first`),
    revision: (revision: number) => `rev ${revision}`,
    more: (count: number) => `Show ${count} earlier`,
    fewer: 'Show fewer',
    omitted: (count: number) => `${count} earlier events are not listed. Rewind to see them.`,
  },
  expired: {
    title: 'Recently expired',
    at: (clock: string) => `Revoked at ${clock}`,
    entry: (index: number) => `entry ${index}`,
    deleted: (count: number) => (count === 0 ? 'no keys deleted' : count === 1 ? '1 key deleted' : `${count} keys deleted`),
    why: 'Why?',
  },
  locks: {
    region: 'Locks and elections',
    kinds: { lock: 'Lock', election: 'Election' },
    order: 'lowest create_revision first',
    holds: (kind: PastLock['kind']): string => (kind === 'lock' ? 'holder' : 'elected'),
    waits: (position: number) => `waiter ${position}`,
    otherKey: (key: string) => `key ${key}`,
    lease: (id: string) => `lease ${id}`,
    more: (count: number) => `${count} more waiting`,
  },
};

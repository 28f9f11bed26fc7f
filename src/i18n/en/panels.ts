/** Messages of the side panels: keys, watches, leases and server log. */
import type { MemberWatch } from '../../view/index.ts';

export const panels = {
  rail: 'Panels',
  names: {
    inspector: 'Inspector',
    keys: 'Keys',
    watches: 'Watches',
    leases: 'Leases',
    memberLog: 'Server log',
    invariants: 'Invariants',
    rules: 'Rules',
  },
  /** Labels for the panel rail, which is 52 px wide. The invariants panel has its indicator instead. */
  short: { inspector: 'Inspect', keys: 'Keys', watches: 'Watches', leases: 'Leases', memberLog: 'Server log', rules: 'Rules' },
  inspect: 'Inspect',
  /** The indicator and the timeline. The panel's own messages are in `invariants.ts`. */
  invariants: {
    hold: 'Invariants hold',
    qualified: { unchecked: 'Not checked', excused: 'Excused damage', undecided: 'Partly checked' },
    compact: { unchecked: 'Not checked', excused: 'Damage', undecided: 'Undecided' },
    names: {
      electionSafety: 'Election Safety',
      leaderAppendOnly: 'Leader Append-Only',
      logMatching: 'Log Matching',
      leaderCompleteness: 'Leader Completeness',
      stateMachineSafety: 'State Machine Safety',
      durability: 'Durability',
      replicaAgreement: 'Replica agreement',
      linearizability: 'Linearizability',
      watches: 'Watch guarantees',
      leases: 'Lease safety',
    },
    /** Adds soft hyphens to the words that are too long for the rail. */
    hyphenate: (name: string) => name.replace(/Complete|Lineariz|agree|guaran/, '$&\u00ad'),
    state: (isRisk: boolean): string => (isRisk ? 'At risk' : 'Violated'),
    verdict: (name: string, isRisk: boolean) => `${name}: ${isRisk ? 'at risk' : 'violated'}.`,
    marker: (name: string) => `${name} violated`,
    stopped: (name: string) => `Paused at a violation of ${name}.`,
  },
  /** Beside the headline. */
  why: 'Why?',
  whyTitle: 'Explain this in the inspector',
  inspectVote: (name: string) => `Inspect ${name}’s vote`,
  close: (name: string) => `Close ${name}`,
  open: (name: string, key: string) => `${name} (${key})`,
  memberPicker: 'Member to inspect',
  followLeader: 'Current leader',
  member: (name: string, role: string) => (role === '' ? name : `${name}, ${role}`),
  loading: 'Loading …',
  missing: 'Part of this page failed to load. Reload the page to try again.',
  stopped: (name: string) => `${name} is down`,
  stoppedWhy: (name: string) =>
    `It cannot serve reads, so no keys are shown. Its store and log are on disk: when ${name} restarts, it opens the store and applies the remaining committed entries.`,
  joining: (name: string) => `${name} has not started yet`,
  joiningWhy: 'It has no data yet. When it starts, it catches up from the leader.',
  showOther: (name: string) => `Show ${name} instead`,
  keys: {
    at: (revision: number) => `revision ${revision}`,
    colourLegend: 'colour: term of the write',
    find: 'Key prefix',
    findShort: 'prefix',
    more: (shown: number, all: number) => `Showing ${shown} of ${all} keys. Filter by prefix to find the others.`,
    versionHistory: 'Version history of all keys',
    keyVersions: (key: string) => `Versions of ${key}`,
    value: (key: string, value: string, version: number, revision: number, term: number) =>
      `${key} = ${value}, version ${version}, revision ${revision}${term === 0 ? '' : `, term ${term}`}`,
    deletion: (key: string, revision: number, term: number) =>
      `${key} deleted at revision ${revision}${term === 0 ? '' : `, term ${term}`}`,
    version: (version: number, term: number) => (term === 0 ? `v${version}` : `v${version} · term ${term}`),
    versionShort: (version: number) => `v${version}`,
    deleted: 'deleted',
    revision: 'revision',
    compacted: (revision: number) => `compacted at ${revision}`,
    ruler: 'Revision to show',
    rulerValue: (revision: number, newest: number) => (revision === newest ? `${revision}, latest` : `${revision} of ${newest}`),
    storeAtRevision: 'store at revision',
    ofNewest: (newest: number) => `of ${newest}`,
    drag: 'drag to rewind',
    newest: 'Latest',
    columns: {
      key: 'key',
      value: 'value',
      valueAt: (revision: number) => `value at ${revision}`,
      version: 'version',
      created: 'create_revision',
      modified: 'mod_revision',
      lease: 'lease',
    },
    deletedAt: (revision: number) => `deleted at ${revision}`,
    select: (revision: number) => `Select revision ${revision}`,
    follow: (key: string) => `Show ${key} under each member`,
    emptyTitle: 'No keys yet',
    emptyWhy: 'Keys appear here with their version history.',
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
    open: 'Active',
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
  memberLog: {
    level: 'Minimum level',
    find: 'Filter lines',
    findShort: 'text',
    pretty: 'Pretty',
    json: 'JSON',
    form: 'Log format',
    lines: 'Log lines',
    empty: 'No log lines yet.',
    none: 'No matching lines.',
    earlier: (count: number) => `${count} earlier lines`,
    jumpToTime: 'Jump to this time',
  },
};

/** Messages of the panels and the server log. */

export const panels = {
  names: {
    inspector: 'Inspector',
    memberLog: 'Server log',
    invariants: 'Invariants',
    rules: 'Rules',
  },
  inspect: 'Inspect',
  /** The indicator and the timeline. The panel's own messages are in `invariants.ts`. */
  invariants: {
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
    state: (isRisk: boolean): string => (isRisk ? 'At risk' : 'Violated'),
    verdict: (name: string, isRisk: boolean) => `${name}: ${isRisk ? 'at risk' : 'violated'}.`,
    marker: (name: string) => `${name} violated`,
    stopped: (name: string) => `Paused at a violation of ${name}.`,
  },
  /** Beside the headline. */
  why: 'Why?',
  whyTitle: 'Explain this in the inspector',
  close: (name: string) => `Close ${name}`,
  memberPicker: 'Member to inspect',
  followLeader: 'Current leader',
  member: (name: string, role: string) => (role === '' ? name : `${name}, ${role}`),
  loading: 'Loading …',
  missing: 'Part of this page failed to load. Reload the page to try again.',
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
    unloggedAlarms: 'etcd 3.6 can raise an alarm without logging it. To see the active alarms, run',
    earlier: (count: number) => `${count} earlier lines`,
    jumpToTime: 'Jump to this time',
  },
};

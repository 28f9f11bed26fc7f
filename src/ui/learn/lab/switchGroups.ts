/** The order of the switches in the lab: by the boxes of Figure 2, and within a box not by verdict. */
import type { UnsafeSwitch } from '../../../workers/index.ts';

interface SwitchGroup {
  readonly id: 'state' | 'requestVote' | 'appendEntries' | 'allServers' | 'candidates' | 'leaders' | 'etcdReplication' | 'beyond';
  readonly names: readonly UnsafeSwitch[];
}

export const SWITCH_GROUPS: readonly SwitchGroup[] = [
  { id: 'state', names: ['no-fsync', 'forget-vote'] },
  {
    id: 'requestVote',
    names: [
      'skip-up-to-date-check',
      'strictly-newer-log',
      'longest-log-wins',
      'last-term-only',
      'term-and-length',
      'append-clears-vote',
    ],
  },
  { id: 'appendEntries', names: ['obey-old-leader', 'skip-prev-log-check', 'always-truncate'] },
  { id: 'allServers', names: ['keep-vote', 'never-step-down'] },
  {
    id: 'candidates',
    names: ['count-only-own-vote', 'half-is-quorum', 'count-stale-votes', 'next-index-from-1'],
  },
  {
    id: 'leaders',
    names: ['answer-before-commit', 'match-from-log-length', 'commit-old-term-entries', 'commit-scan-stops'],
  },
  { id: 'etcdReplication', names: ['keep-match-index', 'raw-heartbeat-commit', 'ignore-rejection-hint'] },
  {
    id: 'beyond',
    names: [
      'local-read',
      'lease-read',
      'read-before-first-commit',
      'no-check-quorum',
      'no-joint-consensus',
      'applied-index-without-data',
      'revoke-without-quorum',
    ],
  },
];

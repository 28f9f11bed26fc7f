/** The order of the switches in the lab, by topic. */
import type { UnsafeSwitch } from '../../../workers/index.ts';

interface SwitchGroup {
  readonly id: 'elections' | 'replication' | 'storage' | 'clients';
  readonly names: readonly UnsafeSwitch[];
}

export const SWITCH_GROUPS: readonly SwitchGroup[] = [
  { id: 'elections', names: ['count-only-own-vote', 'skip-up-to-date-check', 'half-is-quorum', 'no-check-quorum'] },
  {
    id: 'replication',
    names: ['skip-prev-log-check', 'always-truncate', 'raw-heartbeat-commit', 'commit-old-term-entries', 'no-joint-consensus'],
  },
  { id: 'storage', names: ['no-fsync', 'forget-vote', 'applied-index-without-data'] },
  {
    id: 'clients',
    names: ['answer-before-commit', 'local-read', 'lease-read', 'read-before-first-commit', 'revoke-without-quorum'],
  },
];

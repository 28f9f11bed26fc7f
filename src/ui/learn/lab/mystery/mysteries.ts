/** The switches of *Find the bug*: those whose mistake shows in the values of a single decision. */
import type { UnsafeSwitch } from '../../../../workers/index.ts';

/** Links name a mystery by its position, so new ones go at the end. */
export const MYSTERIES: readonly UnsafeSwitch[] = [
  'last-term-only',
  'never-step-down',
  'match-from-log-length',
  'keep-vote',
  'obey-old-leader',
  'strictly-newer-log',
  'count-stale-votes',
  'commit-scan-stops',
  'longest-log-wins',
  'always-truncate',
  'term-and-length',
  'skip-prev-log-check',
  'commit-old-term-entries',
  'skip-up-to-date-check',
];

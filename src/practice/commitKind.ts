/** "How far may you commit?", asked of a leader when a follower acknowledges new entries. */
import { majorityOf, startsWith } from '../figures/index.ts';
import type { RaftCase, RaftKindDefinition } from './raftKind.ts';

const CASES = {
  plain: { type: 'burst', oneEntry: false, rules: ['leaderCommit'] },
  withOlderTerms: { type: 'replication', rules: ['leaderCommit'] },
  belowAcknowledged: { type: 'burst', memberCount: 5, oneEntry: false, rules: ['leaderCommit'] },
  noMajority: { type: 'replication', memberCount: 5, rules: ['leaderCommit'] },
  oldTermOnMajority: {
    type: 'replication',
    oneEntry: true,
    logs: (leader, other) => !startsWith(other, leader),
    rules: ['leaderCommit'],
  },
} as const satisfies Record<string, RaftCase>;

/** With fewer entries to commit, there would be little to choose from. */
const MIN_UNCOMMITTED = 2;

export const COMMIT: RaftKindDefinition<'commit', keyof typeof CASES> = {
  cases: CASES,
  messageType: 'appendEntriesReply',
  caseOf({ state: { currentTerm, log, commitIndex, matchIndex = [] }, message }) {
    const isNews = message.term === currentTerm && message.matchIndex > Math.max(commitIndex, matchIndex[message.from - 1] ?? 0);
    if (!isNews || log.length - commitIndex < MIN_UNCOMMITTED) return undefined;
    const descending = matchIndex.with(message.from - 1, message.matchIndex).sort((a, b) => b - a);
    const onMajority = descending[majorityOf(descending.length) - 1] ?? 0;
    if (onMajority <= commitIndex) return 'noMajority';
    if (log[onMajority - 1] !== currentTerm) return 'oldTermOnMajority';
    if (onMajority < message.matchIndex) return 'belowAcknowledged';
    return log[commitIndex] === currentTerm ? 'plain' : 'withOlderTerms';
  },
  optionsOf: ({ state: { log, commitIndex } }) =>
    Array.from({ length: log.length - commitIndex + 1 }, (_, i) => ({ commitIndex: commitIndex + i })),
  outcomeOf: ({ commitIndex }) => ({ commitIndex }),
};

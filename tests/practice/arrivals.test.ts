/** Situations in which etcd departs from Figure 2 are too rare in a sample of exercises, so these tests search for them. */
import { expect, it } from 'vitest';
import { firstArrival } from '../../src/practice/arrivals.ts';
import type { RaftQuestion } from '../../src/practice/index.ts';
import { createInlineRun, freshScenario, type JournalEntry, linksAmong, MILLISECOND, type Scenario } from '../../src/sim/index.ts';

const SCENARIO: Scenario = { ...freshScenario(5, 1), preVote: false, checkQuorum: false };

function find(actions: readonly JournalEntry['action'][], isWanted: (question: RaftQuestion) => boolean): RaftQuestion | undefined {
  const journal = actions.map((action, order) => ({ at: MILLISECOND, order, action }));
  const filter = { isWanted: (question: RaftQuestion): question is RaftQuestion => isWanted(question) };
  return firstArrival(createInlineRun(SCENARIO, { journal }), 900 * MILLISECOND, filter)?.question;
}

it('skips a vote request to a member that has not voted but knows the leader', () => {
  const actions = [
    { type: 'drop', links: [[1, 3]], message: 'MsgVote' },
    {
      type: 'slow',
      links: [
        [2, 3],
        [2, 4],
        [2, 5],
      ],
      latency: 100 * MILLISECOND,
    },
  ] as const;
  const isWanted = ({ state, message }: RaftQuestion) => message.type === 'requestVote' && state.member === 3;
  expect(find([...actions, { type: 'electionTimeout', members: [2] }], isWanted)).toBeDefined();
  expect(find([...actions, { type: 'electionTimeout', members: [1, 2] }], isWanted)).toBeUndefined();
});

it('skips an append below the commit index', () => {
  const isWanted = ({ state, message }: RaftQuestion) =>
    message.type === 'appendEntries' && message.prevLogIndex < state.commitIndex;
  const links = linksAmong([1, 2, 3, 4, 5]);
  const actions = [
    { type: 'reorder', links, delay: 150 * MILLISECOND },
    { type: 'duplicate', links, percent: 100 },
    { type: 'electionTimeout', members: [1] },
  ] as const;
  expect(find(actions, ({ state }) => state.commitIndex > 0)).toBeDefined();
  expect(find(actions, isWanted)).toBeUndefined();
});

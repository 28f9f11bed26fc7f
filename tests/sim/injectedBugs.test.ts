/**
 * Injects broken Raft rules, one at a time, through the engine's rules parameter. The checkers must detect each, and report
 * nothing for the same run with the correct rules.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { runExperiment } from '../../src/cli/sim/executePlan.ts';
import { planRun } from '../../src/cli/sim/randomPlan.ts';
import { etcdRules, type RaftRules } from '../../src/engine/raft/index.ts';
import { etcdServerRules, type ServerRules } from '../../src/engine/server/index.ts';
import { type CheckedInvariant, type KernelRules, SECOND } from '../../src/sim/index.ts';

function rulesWith(raft: Partial<RaftRules>, server: Partial<ServerRules> = {}): KernelRules {
  return { raft: { ...etcdRules, ...raft }, server: { ...etcdServerRules, ...server } };
}

interface Search {
  /** A seed that is known to expose a rare bug, which saves the runs before it. If it no longer does, the next ones are tried. */
  readonly firstSeed?: number;
  readonly storage?: 'sync' | 'async';
  readonly rate?: number;
  readonly seconds?: number;
}

/** The first of 40 runs that violates `wanted`. */
function findViolation(
  rules: KernelRules,
  wanted: CheckedInvariant,
  { firstSeed = 1, storage = 'sync', rate = 10, seconds = 20 }: Search,
) {
  for (let seed = firstSeed; seed < firstSeed + 40; seed++) {
    const members = seed % 2 === 0 ? 3 : 5;
    const faults = new Set(['crash', 'cut', 'partition'] as const);
    const plan = planRun({ seed, members, duration: seconds * SECOND, faults, clients: 4, rate, storage });
    if (runExperiment(plan, { rules }).violations.some(({ rule }) => rule === wanted)) return plan;
  }
  return undefined;
}

const ANSWERS_EARLY = rulesWith({}, { mayAnswerWrite: () => true });
const HALF_IS_QUORUM = rulesWith({ quorumSize: (n) => Math.floor(n / 2) });

test.each<[string, KernelRules, CheckedInvariant, Search]>([
  ['answers before the commit: the write is lost', ANSWERS_EARLY, 'readBack', {}],
  ['answers before the commit: the history is not linearizable', ANSWERS_EARLY, 'linearizability', {}],
  ['answers before the commit: a revision is used twice', ANSWERS_EARLY, 'revisionOrder', {}],
  ['commits with half of the members', HALF_IS_QUORUM, 'quorumCommit', {}],
  ['elects with half of the members', HALF_IS_QUORUM, 'electionSafety', {}],
  ['votes twice in a term', rulesWith({ isVoteFree: () => true }), 'oneVote', { firstSeed: 9 }],
  ['votes for a log that is behind', rulesWith({ isUpToDate: () => true }), 'leaderCompleteness', { firstSeed: 26 }],
  ['appends behind a gap', rulesWith({ matchesPrevious: () => true }), 'threw', {}],
  // Leaders are so frequent that a longer run adds nothing.
  ['lets any member lead', rulesWith({ quorumSize: () => 1 }), 'leaderCompleteness', { seconds: 3 }],
  // A client seldom stays with a deposed leader, so it takes many calls to hit one.
  ['reads without asking a quorum', rulesWith({ mustConfirmRead: () => false }), 'linearizability', { firstSeed: 11, rate: 30 }],
  // With synchronous storage a follower's answers wait for its server as well.
  ['acknowledges before the sync', rulesWith({ waitsForDisk: () => false }), 'quorumCommit', { firstSeed: 30, storage: 'async' }],
])('an engine is caught that %s', (_, rules, wanted, search) => {
  const plan = findViolation(rules, wanted, search);
  expect(plan).toBeDefined();
  expect(plan && runExperiment(plan).violations).toEqual([]);
});

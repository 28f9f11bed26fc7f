/**
 * Injects broken rules, one at a time, into random runs: those of unsafe switches, and some that have no switch. The checkers must
 * detect each, and report nothing for the same run with the correct rules.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { runExperiment } from '../../src/cli/sim/executePlan.ts';
import { planRun } from '../../src/cli/sim/randomPlan.ts';
import type { RaftRules } from '../../src/engine/raft/index.ts';
import { type CheckedInvariant, ETCD_RULES, type KernelRules, rulesOf, SECOND } from '../../src/sim/index.ts';

function rulesWith(raft: Partial<RaftRules>): KernelRules {
  return { ...ETCD_RULES, raft: { ...ETCD_RULES.raft, ...raft } };
}

interface Search {
  /** A seed that is known to expose a rare bug, which saves the runs before it. If it no longer does, the next ones are tried. */
  readonly firstSeed?: number;
  /** Omitted: 3 or 5, by seed. */
  readonly members?: number;
  readonly storage?: 'sync' | 'async';
  readonly rate?: number;
  readonly seconds?: number;
}

/** The first of 40 runs that violates `wanted`. */
function findViolation(
  rules: KernelRules,
  wanted: CheckedInvariant,
  { firstSeed = 1, members: size, storage = 'sync', rate = 10, seconds = 20 }: Search,
) {
  for (let seed = firstSeed; seed < firstSeed + 40; seed++) {
    const members = size ?? (seed % 2 === 0 ? 3 : 5);
    const faults = new Set(['crash', 'cut', 'partition'] as const);
    const plan = planRun({ seed, members, duration: seconds * SECOND, faults, clients: 4, rate, storage });
    if (runExperiment(plan, { rules }).violations.some(({ rule }) => rule === wanted)) return plan;
  }
  return undefined;
}

const ANSWERS_EARLY = rulesOf(['answer-before-commit']);
const HALF_IS_QUORUM = rulesOf(['half-is-quorum']);

test.each<[string, KernelRules, CheckedInvariant, Search]>([
  ['answers before the commit: the write is lost', ANSWERS_EARLY, 'readBack', {}],
  ['answers before the commit: the history is not linearizable', ANSWERS_EARLY, 'linearizability', {}],
  ['answers before the commit: a revision is used twice', ANSWERS_EARLY, 'revisionOrder', {}],
  ['commits with half of the members', HALF_IS_QUORUM, 'quorumCommit', { members: 4 }],
  ['elects with half of the members', HALF_IS_QUORUM, 'leaderCompleteness', { members: 4, firstSeed: 2 }],
  ['votes twice in a term', rulesWith({ isVoteFree: () => true }), 'oneVote', { firstSeed: 9 }],
  ['votes for a log that is behind', rulesOf(['skip-up-to-date-check']), 'leaderCompleteness', { firstSeed: 26 }],
  ['appends behind a gap', rulesWith({ matchesPrevious: () => true }), 'threw', {}],
  // Leaders are so frequent that a longer run adds nothing.
  ['lets any member lead', rulesWith({ quorumSize: () => 1 }), 'leaderCompleteness', { seconds: 3 }],
  // A client seldom stays with a deposed leader, so it takes many calls to hit one.
  ['reads without asking a quorum', rulesOf(['lease-read']), 'linearizability', { firstSeed: 11, rate: 30 }],
  // With synchronous storage a follower's answers wait for its server as well.
  ['acknowledges before the sync', rulesWith({ waitsForDisk: () => false }), 'quorumCommit', { firstSeed: 30, storage: 'async' }],
])('an engine is caught that %s', (_, rules, wanted, search) => {
  const plan = findViolation(rules, wanted, search);
  expect(plan).toBeDefined();
  expect(plan && runExperiment(plan).violations).toEqual([]);
});

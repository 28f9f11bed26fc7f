/**
 * The lab's prepared runs: each violates the invariants that its switch endangers, and none once the rule is restored.
 *
 * @module-tag long
 */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { pack, unpack } from '../../src/base/index.ts';
import { compiledLabFile, compiledPath, compileLabRun } from '../../src/cli/lesson/compileBuiltIn.ts';
import { checkSavedRun } from '../../src/cli/sim/checkRunFile.ts';
import { loadLabRun } from '../../src/lessons/index.ts';
import { hashResponses, type ResponseHashes, resultDigest, type SavedRun } from '../../src/runs/index.ts';
import {
  advanceInline,
  createInlineRun,
  deserializeCluster,
  type Invariant,
  invariantOf,
  SECOND,
  type SerializedCluster,
  serializeCluster,
  switchesOf,
  UNSAFE_SWITCHES,
  type UnsafeSwitch,
  withSwitches,
} from '../../src/sim/index.ts';
import { SWITCH_GROUPS } from '../../src/ui/learn/lab/switchGroups.ts';

/** The invariants that each run is meant to violate, and those that it violates as a consequence. */
const VIOLATED: Readonly<Record<UnsafeSwitch, { readonly shown: readonly Invariant[]; readonly also?: readonly Invariant[] }>> = {
  'count-only-own-vote': {
    shown: ['electionSafety', 'logMatching', 'stateMachineSafety'],
    also: ['durability', 'replicaAgreement', 'linearizability'],
  },
  'skip-up-to-date-check': {
    shown: ['leaderCompleteness', 'stateMachineSafety'],
    also: ['durability', 'replicaAgreement', 'linearizability'],
  },
  'commit-old-term-entries': { shown: ['leaderCompleteness', 'stateMachineSafety'], also: ['replicaAgreement'] },
  'forget-vote': { shown: ['electionSafety'] },
  'no-fsync': { shown: ['leaderCompleteness', 'stateMachineSafety', 'durability'], also: ['replicaAgreement', 'linearizability'] },
  'half-is-quorum': {
    shown: ['leaderCompleteness', 'stateMachineSafety', 'durability'],
    also: ['replicaAgreement', 'linearizability'],
  },
  'local-read': { shown: ['linearizability'] },
  'answer-before-commit': { shown: ['linearizability'], also: ['durability'] },
  'lease-read': { shown: ['linearizability'] },
  'no-joint-consensus': { shown: ['leaderCompleteness', 'stateMachineSafety'], also: ['durability'] },
  'skip-prev-log-check': { shown: ['logMatching', 'stateMachineSafety'], also: ['replicaAgreement'] },
  'raw-heartbeat-commit': { shown: ['stateMachineSafety'], also: ['replicaAgreement'] },
  'always-truncate': { shown: ['leaderCompleteness', 'stateMachineSafety'], also: ['durability', 'replicaAgreement'] },
  'applied-index-without-data': { shown: ['replicaAgreement'], also: ['linearizability'] },
  'read-before-first-commit': { shown: ['linearizability'] },
  'no-check-quorum': { shown: [] },
  'revoke-without-quorum': { shown: ['leases'] },
};

const violatedIn = (run: SavedRun) =>
  [...new Set(checkSavedRun(run).violations.map(({ rule }) => invariantOf(rule) ?? rule))].sort();

describe.each(UNSAFE_SWITCHES)('%s', (name) => {
  it('violates its invariants, and none with the rule restored', async () => {
    const { run } = await loadLabRun(name);
    const { shown, also = [] } = VIOLATED[name];
    expect(switchesOf(run.scenario)).toEqual([name]);
    expect(violatedIn(run)).toEqual([...shown, ...also].sort());
    expect(violatedIn({ ...run, scenario: withSwitches(run.scenario, []), end: run.end + 5 * SECOND })).toEqual([]);
  });

  it('continues identically from a checkpoint at each caption', async () => {
    const { scenario, journal, marks, digests, end } = (await loadLabRun(name)).run;
    const answers: ResponseHashes = new Map();
    let run = createInlineRun(scenario, { journal });
    for (const { at } of marks) {
      hashResponses(answers, advanceInline(run, at).notifications);
      const stored = unpack(structuredClone(pack([serializeCluster(run)])))(0) as SerializedCluster; // as packed
      run = deserializeCluster(stored, scenario, journal);
    }
    hashResponses(answers, advanceInline(run, end).notifications);
    expect(resultDigest(run, answers)).toBe(digests.at(-1)?.digest);
  });
});

it('lists every switch in the lab, once', () => {
  expect(SWITCH_GROUPS.flatMap(({ names }) => names).sort()).toEqual([...UNSAFE_SWITCHES].sort());
});

it('commits the waiting put once CheckQuorum is restored', async () => {
  const { scenario, journal, end } = (await loadLabRun('no-check-quorum')).run;
  const appliedKeys = (names: readonly UnsafeSwitch[]) =>
    advanceInline(createInlineRun(withSwitches(scenario, names), { journal }), end).changes.map(({ key }) => key);
  expect(appliedKeys(['no-check-quorum'])).toEqual([]);
  expect(appliedKeys([])).toEqual(['x']);
});

it('meets its expectations in both languages, and is up to date: npm run lesson -- --ours', async () => {
  const runs = await Promise.all(UNSAFE_SWITCHES.map(compileLabRun));
  expect(runs.flatMap(({ compiled }) => compiled.report.filter(({ isFailure }) => isFailure))).toEqual([]);
  for (const { text } of runs.flatMap(({ compiled }) => compiled.scenes.flatMap(({ marks }) => marks)))
    expect(text).toEqual({ en: expect.not.stringMatching(/\p{Script=Han}/u), zh: expect.stringMatching(/\p{Script=Han}/u) });
  expect(readFileSync(compiledPath('lab.json'), 'utf8')).toBe(compiledLabFile(runs));
});

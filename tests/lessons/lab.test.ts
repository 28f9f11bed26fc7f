/**
 * The lab's prepared runs: each shows exactly the verdict of its switch, and nothing once the rule is restored.
 *
 * @module-tag long
 */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { pack, unpack, utf8Encode } from '../../src/base/index.ts';
import { compiledLabFile, compiledPath, compileLabRun } from '../../src/cli/lesson/compileBuiltIn.ts';
import { checkSavedRun } from '../../src/cli/sim/checkRunFile.ts';
import { loadLabRun } from '../../src/lessons/index.ts';
import { hashResponses, type ResponseHashes, resultDigest, type SavedRun } from '../../src/runs/index.ts';
import {
  advanceInline,
  clusterKindOf,
  createInlineRun,
  deserializeCluster,
  type Invariant,
  invariantOf,
  type JournalEntry,
  MESSAGE_CODE,
  needsPaperCluster,
  plainPut,
  ROW_KIND,
  SECOND,
  SendRow,
  type SerializedCluster,
  serializeCluster,
  switchesOf,
  switchVerdictOf,
  UNSAFE_SWITCHES,
  type UnsafeSwitch,
  withSwitches,
} from '../../src/sim/index.ts';
import { listSwitches, SWITCH_GROUPS } from '../../src/ui/components/unsafe/switchTable.ts';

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
  'longest-log-wins': { shown: ['leaderCompleteness'] },
  'last-term-only': { shown: ['leaderCompleteness'] },
  'never-step-down': { shown: ['electionSafety'] },
  'match-from-log-length': { shown: ['leaderCompleteness', 'stateMachineSafety', 'durability'], also: ['replicaAgreement'] },
  'keep-match-index': { shown: ['stateMachineSafety'], also: ['replicaAgreement'] },
  'obey-old-leader': { shown: ['leaderCompleteness', 'stateMachineSafety'], also: ['durability', 'replicaAgreement'] },
  'append-clears-vote': { shown: ['electionSafety'] },
  'count-stale-votes': { shown: ['electionSafety'] },
  'strictly-newer-log': { shown: [] },
  'keep-vote': { shown: [] },
  'commit-scan-stops': { shown: [] },
  'term-and-length': { shown: [] },
  'next-index-from-1': { shown: [] },
  'ignore-rejection-hint': { shown: [] },
};

const LATE_KEY = utf8Encode('late');

const violatedIn = (run: SavedRun) =>
  [...new Set(checkSavedRun(run).violations.map(({ rule }) => invariantOf(rule) ?? rule))].sort();

/** The run without this switch. The paper's cluster keeps CheckQuorum off. */
function restored(run: SavedRun, name: UnsafeSwitch): SavedRun {
  const others = switchesOf(run.scenario).filter((other) => other !== name);
  return { ...run, scenario: withSwitches(run.scenario, others) };
}

const play = ({ scenario, journal, end }: SavedRun) => advanceInline(createInlineRun(scenario, { journal }), end);
const writtenKeys = (run: SavedRun) => play(run).changes.map(({ key }) => key);

describe.each(UNSAFE_SWITCHES)('%s', (name) => {
  it('violates its invariants, and none with the rule restored', async () => {
    const { run } = await loadLabRun(name);
    const { shown, also = [] } = VIOLATED[name];
    const isPaper = needsPaperCluster([name]);
    expect(switchesOf(run.scenario)).toEqual(isPaper ? ['no-check-quorum', name] : [name]);
    if (isPaper) expect(clusterKindOf(run.scenario)).toBe('paper');
    expect(shown.length > 0).toBe(switchVerdictOf(name) === 'unsafe');
    expect(violatedIn(run)).toEqual([...shown, ...also].sort());
    expect(violatedIn({ ...restored(run, name), end: run.end + 5 * SECOND })).toEqual([]);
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
  expect(SWITCH_GROUPS.flatMap((id) => listSwitches(({ group }) => group === id)).sort()).toEqual([...UNSAFE_SWITCHES].sort());
});

describe.each(UNSAFE_SWITCHES.filter((name) => switchVerdictOf(name) === 'stuck'))('%s is stuck', (name) => {
  it('commits its last put only with the rule restored', async () => {
    const { run } = await loadLabRun(name);
    const key = name === 'no-check-quorum' ? 'x' : 'z';
    expect(writtenKeys(run)).not.toContain(key);
    expect(writtenKeys(restored(run, name))).toContain(key);
  });

  it('stays safe and commits no put for 30 more election timeouts, although its majority could', async () => {
    const { run } = await loadLabRun(name);
    const puts = Array.from(
      { length: 30 },
      (_, i): JournalEntry => ({
        at: run.end + i * SECOND,
        order: run.journal.length + i,
        action: {
          type: 'call',
          client: 100,
          call: 100 + i,
          endpoints: [1 + (i % run.scenario.members)],
          request: plainPut(LATE_KEY, LATE_KEY),
          timeout: 5 * SECOND,
          requireLeader: false,
          text: 'put late late',
        },
      }),
    );
    const longer = { ...run, journal: [...run.journal, ...puts], end: run.end + 30 * SECOND };
    expect(writtenKeys(longer)).toEqual(writtenKeys(run));
    expect(violatedIn(longer)).toEqual([]);
    expect(writtenKeys(restored(longer, name))).toContain(LATE_KEY);
  });
});

// The AppendEntries from the new leader n2 to n3 that carry entries, by their number of entries. The last has the final put.
it.each([
  { name: 'next-index-from-1', changed: [9, 1, 1], original: [1, 1] },
  // A heartbeat response makes the leader repeat one probe.
  { name: 'ignore-rejection-hint', changed: [1, 2, 3, 4, 5, 5, 6, 7, 1], original: [1, 7, 1] },
] as const)('$name is harmless: it commits its last put, and sends more', async ({ name, changed, original }) => {
  const { run } = await loadLabRun(name);
  const appends = (variant: SavedRun) =>
    play(variant)
      .rows.filter((row) => row.kind === ROW_KIND.send && SendRow.code(row) === MESSAGE_CODE.append && row.a === 2 && row.b === 3)
      .map(SendRow.entryCount);
  expect(switchVerdictOf(name)).toBe('harmless');
  expect(writtenKeys(run)).toContain('z');
  expect([appends(run), appends(restored(run, name))]).toEqual([changed, original]);
});

it('meets its expectations in both languages, and is up to date: npm run lesson -- --ours', async () => {
  const runs = await Promise.all(UNSAFE_SWITCHES.map(compileLabRun));
  expect(runs.flatMap(({ compiled }) => compiled.report.filter(({ isFailure }) => isFailure))).toEqual([]);
  for (const { text } of runs.flatMap(({ compiled }) => compiled.scenes.flatMap(({ marks }) => marks)))
    expect(text).toEqual({ en: expect.not.stringMatching(/\p{Script=Han}/u), zh: expect.stringMatching(/\p{Script=Han}/u) });
  expect(readFileSync(compiledPath('lab.json'), 'utf8')).toBe(compiledLabFile(runs));
});

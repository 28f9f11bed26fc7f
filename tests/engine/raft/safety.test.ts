/**
 * Checks Raft's safety properties (safetyChecker.ts) under random scripts of member, disk and link faults (chaos.ts): Election
 * Safety, Log Matching, Leader Completeness, State Machine Safety, equal committed prefixes and linearizable reads. A failing
 * script is shrunk and printed. TEST_SCALE multiplies the number of scripts, and PROPERTY_SEED selects others.
 *
 * @module-tag long
 */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { ZERO_ID } from '../../../src/base/index.ts';
import { etcdRules, type Raft, type RaftRules } from '../../../src/engine/raft/index.ts';
import { PROPERTY_SEED, scaled } from '../../scale.ts';
import { type Action, createWorld, describeScript, LEADER, MEMBERS, play, type Scenario } from './chaos.ts';

const SCRIPTS = scaled(600);

const scenarios: fc.Arbitrary<Scenario> = fc.record({
  voters: fc.integer({ min: 3, max: 5 }),
  isAsync: fc.boolean(),
  minVoters: fc.constantFrom(1, 2),
  config: fc.record({
    preVote: fc.boolean(),
    checkQuorum: fc.boolean(),
    maxInflightMsgs: fc.constantFrom(1, 2, 256),
    maxSizePerMsg: fc.constantFrom(1, 30, Number.POSITIVE_INFINITY),
    stepDownOnRemoval: fc.boolean(),
  }),
});

const member = fc.nat(MEMBERS - 1);
const anyOrLeader = fc.oneof(member, fc.constant(LEADER));
const leader = fc.constant(LEADER);
const at = fc.nat(59);
const allMembers = 2 ** MEMBERS - 1;
/** Usually all members, or all but one or two, because less than a quorum makes no progress. */
const among = fc.oneof(
  { weight: 2, arbitrary: fc.constant(allMembers) },
  { weight: 4, arbitrary: fc.tuple(member, member).map(([one, other]) => allMembers & ~(1 << one) & ~(1 << other)) },
  { weight: 1, arbitrary: fc.integer({ min: 1, max: allMembers }) },
);
/** Few enough to end in the middle of an election or an append, or enough for both. */
const messages = fc.oneof(fc.integer({ min: 1, max: 15 }), fc.constant(80));
const type = fc.constantFrom('ConfChangeAddNode', 'ConfChangeRemoveNode', 'ConfChangeAddLearnerNode');
const operations = fc.array(fc.record({ type, member }), { minLength: 1, maxLength: 3 });

/** An action on a single member. */
const simpleAction = <const Do extends string>(...words: readonly Do[]) =>
  fc.record({ do: fc.constantFrom(...words), member: anyOrLeader });

const actions: fc.Arbitrary<Action> = fc.oneof(
  {
    weight: 6,
    arbitrary: fc.record({ do: fc.constant('run'), among, messages, candidate: fc.option(member, { nil: undefined }) }),
  },
  { weight: 6, arbitrary: fc.record({ do: fc.constantFrom('deliver', 'deliver', 'lose', 'repeat'), at }) },
  { weight: 6, arbitrary: simpleAction('drive', 'drive', 'apply') },
  { weight: 4, arbitrary: simpleAction('propose') },
  { weight: 2, arbitrary: simpleAction('campaign') },
  { weight: 2, arbitrary: simpleAction('read') },
  { weight: 2, arbitrary: simpleAction('leave', 'compact', 'forget') },
  { weight: 3, arbitrary: fc.record({ do: fc.constant('change'), member: anyOrLeader, operations, isExplicit: fc.boolean() }) },
  { weight: 2, arbitrary: fc.record({ do: fc.constant('crash'), member: anyOrLeader, torn: fc.nat(2) }) },
  { weight: 1, arbitrary: fc.record({ do: fc.constant('start'), among }) },
  { weight: 1, arbitrary: fc.record({ do: fc.constant('tick'), member, count: fc.integer({ min: 1, max: 10 }) }) },
  { weight: 1, arbitrary: fc.record({ do: fc.constantFrom('transfer', 'unreachable'), member: leader, to: member }) },
  { weight: 1, arbitrary: fc.record({ do: fc.constant('report'), member: leader, to: member, delivered: fc.boolean() }) },
);

const scripts = fc.array(actions, { minLength: 20, maxLength: 120, size: 'max' });

/** Throws with the violated property and the failing script, one line per action. */
function report(run: fc.RunDetails<[Scenario, Action[]]>): void {
  if (!run.failed) return;
  const [scenario, script] = run.counterexample ?? [];
  if (scenario === undefined || script === undefined) throw new Error('a script failed that is not known');
  const label = `script ${run.numRuns} of PROPERTY_SEED=${run.seed}, shortened ${run.numShrinks} times`;
  throw new Error(`${label}\n${describeScript(scenario, script)}`, { cause: run.errorInstance });
}

const reporter = () => ({ onAllRunsComplete: report });

describe('under random faults', () => {
  test('TestLogSlice, TestEntryID: no safety property is violated', async () => {
    const seen = new Map<string, number>();
    await fc.assert(
      fc.property(scenarios, scripts, (scenario, script) => {
        const { checker } = play(createWorld(scenario, etcdRules), script);
        for (const [what, count] of Object.entries(checker.seen)) seen.set(what, (seen.get(what) ?? 0) + count);
      }),
      { numRuns: SCRIPTS, plugins: [reporter] },
    );
    // Coverage check: each kind of event occurred often enough.
    for (const [what, count] of seen) expect([what, count]).toEqual([what, expect.toSatisfy((n: number) => n > SCRIPTS / 20)]);
    expect(seen.size).toBe(8);
  });

  test('a failing script is shrunk and printed', async () => {
    const wrong = { ...etcdRules, isVoteFree: () => true };
    const property = fc.property(scenarios, scripts, (scenario, script) => void play(createWorld(scenario, wrong), script));
    const failing = fc.assert(property, { numRuns: SCRIPTS, plugins: [reporter] });
    await expect(failing).rejects.toThrow(
      /^script \d+ of PROPERTY_SEED=\d+, shortened \d+ times\n\{"voters":3.*\}(\n\{"do":".*\}){2,25}$/,
    );
  });
});

interface InjectedBug {
  readonly name: string;
  /** The expected violation. More than one property may break. */
  readonly broken: RegExp;
  readonly rules?: Partial<RaftRules>;
  /** Injects a bug that no rule can express. Runs after every call into an engine. */
  readonly injectBug?: (raft: Raft) => void;
  /** A script that is known to expose a rare bug, which saves those before it. If it no longer does, the next ones are tried. */
  readonly firstScript?: number;
}

const injectedBugs: readonly InjectedBug[] = [
  {
    name: 'entries of earlier terms are committed by count',
    broken: /commits by an entry of its own term/,
    rules: { mayCommit: (index, committed, termAtIndex) => index > committed && termAtIndex !== undefined },
  },
  { name: 'a member votes as often as it is asked', broken: /votes once in a term/, rules: { isVoteFree: () => true } },
  {
    name: 'a vote is not on disk',
    broken: /votes once in a term/,
    rules: { lab: { durableHardState: (state) => ({ ...state, vote: ZERO_ID }) } },
    firstScript: 579,
  },
  { name: 'answers are sent before they are on disk', broken: /quorum of disks|votes once/, rules: { waitsForDisk: () => false } },
  {
    name: 'votes are sent before they are on disk',
    broken: /votes once in a term/,
    rules: { waitsForDisk: (one) => one === 'MsgAppResp' },
  },
  { name: 'nothing is synced', broken: /quorum of disks/, rules: { mustSync: () => false } },
  {
    name: 'half is a quorum',
    broken: /quorum of disks|one leader/,
    rules: { quorumSize: (count) => Math.max(1, Math.ceil(count / 2)) },
  },
  { name: 'the log of a candidate does not matter', broken: /leader has all/, rules: { isUpToDate: () => true } },
  { name: 'what is before an append does not matter', broken: /./, rules: { matchesPrevious: () => true } },
  {
    name: 'every append cuts the log',
    broken: /quorum of disks|out of range/,
    rules: { lab: { appendFrom: (entries) => entries[0]?.index ?? 0 } },
    firstScript: 180,
  },
  {
    name: 'heartbeats carry the leader’s own commit index',
    broken: /out of range|prefixes never differ/,
    rules: { heartbeatCommit: (_match, committed) => committed },
  },
  {
    name: 'the incoming half of a joint configuration commits alone',
    broken: /quorum of disks/,
    injectBug: (raft) => {
      raft.tracker.outgoing = [];
    },
  },
  {
    name: 'the outgoing half of a joint configuration commits alone',
    broken: /quorum of disks/,
    injectBug: (raft) => {
      if (raft.tracker.outgoing.length > 0) raft.tracker.incoming = raft.tracker.outgoing;
    },
  },
  {
    name: 'several voters come and go in one step',
    broken: /both halves decide/,
    rules: { needsJoint: () => false, maySwitchInOneStep: () => true },
  },
  { name: 'a leader reads its own memory', broken: /read sees all/, rules: { mustConfirmRead: () => false }, firstScript: 1_322 },
  {
    name: 'a new leader reads before its first commit',
    broken: /read sees all/,
    rules: { mayTakeReads: () => true },
    firstScript: 655,
  },
];

test.each(injectedBugs)('a violation is detected if $name', async ({ broken, rules, injectBug, firstScript = 0 }) => {
  const run = fc.assert(
    fc.property(
      scenarios,
      scripts,
      (scenario, script) => void play(createWorld(scenario, { ...etcdRules, ...rules }, injectBug), script),
    ),
    { numRuns: scaled(20_000), endOnFailure: true, path: String(PROPERTY_SEED === 1 ? firstScript : 0) },
  );
  await expect(run).rejects.toMatchObject({ cause: { message: expect.stringMatching(broken) } });
});

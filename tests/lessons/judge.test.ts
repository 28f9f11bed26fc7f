/**
 * Verdicts by replay, their agreement with the page's, and a challenge in a run file.
 *
 * @module-tag long
 */
import { describe, expect, it } from 'vitest';
import { below, createPrng, ZERO_ID } from '../../src/base/index.ts';
import {
  type Challenge,
  type ChallengeVerdict,
  CLUSTER_FUNCTIONS,
  challengeOf,
  environmentOf,
  Judge,
  judgeChallenge,
  runWithChallenge,
  type Value,
} from '../../src/lessons/index.ts';
import {
  ACTION_KINDS,
  decodeRunLink,
  encodeRunLink,
  formatVersionOf,
  type JsonObject,
  readRun,
  type SavedRun,
  writeRun,
} from '../../src/runs/index.ts';
import {
  type Action,
  advanceInline,
  type CallAction,
  createInlineRun,
  freshScenario,
  type JournalEntry,
  packRows,
  SECOND,
  WORKLOAD_CLIENT,
} from '../../src/sim/index.ts';
import { createFrameBuilder, createRecording, project, record } from '../../src/view/index.ts';
import { openInlineRun, put } from '../ui/inlineRun.ts';

const START = 2 * SECOND;
const bilingual = (text: string) => ({ en: text, zh: text });
const run: SavedRun = {
  title: '',
  scenario: { ...freshScenario(3, 1), jitter: 0, electionTimeouts: { 1: [10], 2: [13], 3: [19] } },
  journal: [{ at: 1.5 * SECOND, order: 0, action: put(1, 1, 'x', '1') }],
  end: START,
  place: { at: START, isPlaying: false },
  consoles: { tabs: [], front: 0 },
  marks: [],
  digests: [],
};
const BASE: Challenge = {
  text: bilingual('Elect n2.'),
  goal: 'leader() == n2',
  allowed: ACTION_KINDS,
  limit: 3 * SECOND,
  hints: [],
  missed: [],
  run,
};

type Script = readonly (readonly [seconds: number, action: Action])[];

function journalOf(script: Script, setup = run.journal): readonly JournalEntry[] {
  return [
    ...setup,
    ...script.map(([seconds, action], i) => ({ at: Math.round(seconds * SECOND), order: setup.length + i, action })),
  ];
}

const crash = (member: number): Action => ({ type: 'crash', member });
const call = (fields: Partial<CallAction>): Action => ({ ...(put(2, 1, 'x', '2') as CallAction), ...fields }); // a put is a call
const GET = { type: 'leaseLeases' } as const;
const PUT = (put(2, 1, 'x', '2') as CallAction).request as Extract<CallAction['request'], { type: 'put' }>; // as above
const ALL_DOWN: Script = [1, 2, 3].map((member) => [2.25, crash(member)]);

const CASES: readonly (readonly [string, Partial<Challenge>, Script, Partial<ChallengeVerdict>])[] = [
  ['the goal', {}, [[2.1, crash(1)]], { outcome: 'solved' }],
  ['nothing', { limit: 1_234_567 }, [], { outcome: 'timeout', at: START + 1_234_567 }],
  ['the goal, too late', {}, [[4.9, crash(1)]], { outcome: 'timeout' }],
  ['a forbidden fault', { allowed: ['write'] }, [[2.1, crash(1)]], { outcome: 'forbidden', kind: 'stop', at: 2.1 * SECOND }],
  [
    'a forbidden action after the goal',
    { allowed: ['stop'] },
    [
      [2.1, crash(1)],
      [4.9, call({})],
    ],
    { outcome: 'solved' },
  ],
  ['a forbidden action that reaches the goal', { goal: 'did(stop)', allowed: [] }, [[2.1, crash(1)]], { outcome: 'forbidden' }],
  [
    'timing out first',
    { allowed: ['timeout'] },
    [[2.1, { type: 'timeoutFirst', member: 2 }]],
    { outcome: 'forbidden', kind: 'first' },
  ],
  ['a read', { allowed: [] }, [[2.1, call({ request: GET })]], { outcome: 'timeout' }],
  [
    'a put in a txn that is labelled as a get',
    { allowed: [] },
    [[2.1, call({ text: 'get x', request: { type: 'txn', compare: [], success: [], failure: [PUT] } })]],
    { outcome: 'forbidden', kind: 'write' },
  ],
  [
    'a rule that is broken for one microsecond',
    {
      always: 'count(n => true) == 3',
      missed: [
        { when: 'false', text: bilingual('') },
        { when: 'did(pause)', text: bilingual('') },
      ],
    },
    [
      [2.123456, { type: 'pause', member: 3 }],
      [2.123457, { type: 'resume', member: 3 }],
    ],
    { outcome: 'violated', at: 2_123_456, miss: 1 },
  ],
  ['a goal that holds for 2 ms', { goal: 'last(n1) > last(n2)' }, [[2.11, call({})]], { outcome: 'solved', at: 2_111_000 }],
  ['a goal on time alone', { goal: 'since() > 1s && !any(n => true)' }, ALL_DOWN, { outcome: 'solved', at: 3.3 * SECOND }],
  [
    'a later write to the key',
    { goal: 'outlived(x)', allowed: ['stop', 'write'] },
    [
      [2.1, crash(1)],
      [4.5, put(2, 2, 'x', '2')],
    ],
    { outcome: 'solved' },
  ],
  ['an honest try', { goal: 'leaders() == 3', impossibleAfter: 'term(n2) == 2' }, [[2.1, crash(1)]], { outcome: 'impossible' }],
  ['a condition with an error', { always: 'leader(' }, [], { outcome: 'unreadable' }],
];

describe.each(CASES)('%s', (_, rules, script, expected) => {
  const challenge = { ...BASE, ...rules };
  const journal = journalOf(script);

  it('has its verdict, also on a page that is ahead of the judge and advances it in any steps', () => {
    const verdict = judgeChallenge(challenge, journal);
    expect(verdict).toMatchObject(expected);
    const page = openInlineRun(run.scenario, journal, 5.1 * SECOND);
    const prng = createPrng(1, 'steps');
    for (const maxStep of [20_000, 5 * SECOND]) {
      const judge = new Judge(challenge, page.recording());
      for (let until = START; judge.verdict === undefined && until < page.live();) {
        until = Math.min(page.live(), until + 1 + below(prng, maxStep));
        judge.advance(
          journal.filter(({ at }) => at < until),
          until,
        );
      }
      expect(judge.verdict).toEqual(verdict);
    }
    page.dispose();
    // What the page hands in.
    expect(
      judgeChallenge(
        challenge,
        journal.filter(({ at }) => at <= verdict.at),
        verdict.at + 1,
      ),
    ).toEqual(verdict);
  });
});

it('has no condition function whose value depends on how far the run has been recorded', () => {
  const journal = journalOf([
    [2.1, crash(1)],
    [3.8, put(2, 2, 'x', '2')],
    [3.9, call({ call: 3, endpoints: [2], request: { type: 'leaseGrant', id: ZERO_ID, ttl: 9 } })],
    [4, call({ call: 4, endpoints: [2], request: { type: 'compaction', revision: 3, physical: false } })],
    [4.1, { type: 'restart', member: 1 }],
  ]);
  const ahead = openInlineRun(run.scenario, journal, 4.5 * SECOND);
  const growing = createInlineRun(run.scenario, { journal });
  const recording = createRecording(3, run.scenario);
  const builders = [recording, ahead.recording()].map((each) => createFrameBuilder(each));
  const samples: Readonly<Record<string, Value>> = { member: 2, text: 'x', action: 'stop' };
  for (let at = START; at < ahead.live(); at += 7_000) {
    const released = advanceInline(growing, at + 1);
    record(recording, { ...released, rows: packRows(released.rows) }, at + 1);
    const [now, later] = builders.map((builder) => {
      const facts = environmentOf({ frame: project(builder, at), journal: journal.filter((entry) => entry.at <= at) });
      const functions = Object.entries(CLUSTER_FUNCTIONS);
      return functions.map(([name, { parameters }]) => [
        name,
        facts.call(
          name,
          parameters.map((type) => samples[type] ?? 2),
        ),
      ]);
    });
    expect(later, `at ${at}`).toEqual(now);
  }
  ahead.dispose();
});

it('is unfinished if it ends before the goal', () => {
  expect(judgeChallenge(BASE, journalOf([[2.1, crash(1)]]), 2.5 * SECOND)).toEqual({ outcome: 'unfinished', at: 2.5 * SECOND });
});

it.each<[string, readonly JournalEntry[]]>([
  ['leaves out an action', journalOf([[2.1, crash(1)]], [])],
  [
    'changes one',
    journalOf(
      [
        [1.5, put(1, 1, 'x', '9')],
        [2.1, crash(1)],
      ],
      [],
    ),
  ],
  [
    'moves one',
    journalOf(
      [
        [1.6, put(1, 1, 'x', '1')],
        [2.1, crash(1)],
      ],
      [],
    ),
  ],
  ['adds one', journalOf([[1.999999, crash(1)]])],
])('rejects a start that %s', (_, journal) => {
  expect(judgeChallenge(BASE, journal).outcome).toBe('changedStart');
});

it.each<[string, Script]>([
  ['a member that cannot exist', [[2.1, crash(10)]]],
  ['an unknown request', [[2.1, call({ request: { type: 'toString' } as never })]]],
  ['a call number of the start', [[2.1, call({ call: 1 })]]],
  ['the workload’s client', [[2.1, call({ client: WORKLOAD_CLIENT })]]],
  ['the workload’s call numbers', [[2.1, call({ call: 1e12 })]]],
  ['cancelling a call of the start', [[2.1, { type: 'cancel', call: 1 }]]],
  [
    'an action back in time',
    [
      [2.2, call({})],
      [1, crash(1)],
    ],
  ],
])('rejects %s', (_, script) => {
  expect(judgeChallenge(BASE, journalOf([...script, [2.3, crash(1)]])).outcome).toBe('invalid');
});

it('stops at the 2,001st action', () => {
  const script: Script = Array.from({ length: 2_100 }, (_, i) => [2 + i / 1e6, { type: 'resume', member: 1 }]);
  expect(judgeChallenge(BASE, journalOf(script))).toEqual({ outcome: 'tooLong', at: START + 2_000 });
});

describe('a run file', () => {
  const challenge: Challenge = { ...BASE, always: 'true', allowed: ['stop'], hints: [{ en: 'Crash n1.', zh: '让 n1 宕机。' }] };
  const challengeRun = runWithChallenge(challenge);
  const attempt = { ...challengeRun, journal: journalOf([[2, crash(1)]]), end: 4 * SECOND };

  it('keeps the challenge apart from the attempt, also in a link', () => {
    const link = encodeRunLink(attempt);
    const read = link.ok ? decodeRunLink(link.value) : link;
    if (!read.ok) throw new Error(JSON.stringify(read.error));
    const { run: start, ...rules } = challengeOf(read.value.run) ?? challenge;
    expect([{ ...rules, run }, start.journal.length, start.end]).toEqual([challenge, 1, START]);
    expect(judgeChallenge(challenge, read.value.run.journal).outcome).toBe('solved');
  });

  it('is of version 2, unless the run has left the start and so loses the challenge', () => {
    const runs = [
      challengeRun,
      { ...challengeRun, journal: [] },
      { ...challengeRun, journal: journalOf([[1.9, crash(1)]]) },
      { ...challengeRun, end: START - 1 },
    ];
    const written = runs.map((each) => writeRun(each) as JsonObject); // a run is an object
    expect(written.map(({ format, challenge }) => [format, challenge !== undefined])).toEqual([
      ['etcdscope run 2', true],
      ...Array(3).fill(['etcdscope run 1', false]),
    ]);
  });

  it('allows timing out first only by name, which needs version 5', () => {
    const file = (version: number, fields: JsonObject) =>
      readRun({ format: `etcdscope run ${version}`, end: 2, challenge: { at: 2, text: 't', goal: 'true', ...fields } });
    const summaryOf = (read: ReturnType<typeof file>) =>
      read.ok && [read.value.run.challenge?.allowed.includes('first'), formatVersionOf(read.value.run)];
    const files = [file(5, {}), file(5, { allowed: ['first'] }), file(4, { allowed: ['first'] })];
    expect(files.map(summaryOf)).toEqual([[false, 2], [true, 5], false]);
  });

  it('refuses a misspelled rule, and a start after the end', () => {
    const read = (fields: JsonObject, end = 2) =>
      readRun({ format: 'etcdscope run 2', end, challenge: { at: 2, text: 't', goal: 'true', ...fields } }).ok;
    expect([read({}), read({ alowed: [] }), read({ allowed: ['crash'] }), read({}, 1)]).toEqual([true, false, false, false]);
  });
});

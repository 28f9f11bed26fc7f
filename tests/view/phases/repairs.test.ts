/** The row of phases and the marks of a log's repair, after a heal, a start and an election. */
import { expect, test } from 'vitest';
import { loadLabRun } from '../../../src/lessons/index.ts';
import {
  type Action,
  actInline,
  createInlineRun,
  freshScenario,
  linksAmong,
  type Scenario,
  SECOND,
} from '../../../src/sim/index.ts';
import { type Frame, phaseRowOf, repairMarksOf } from '../../../src/view/index.ts';
import { observe, putAt } from '../observedRun.ts';

function describeRepair(frame: Frame): string {
  const row = phaseRowOf(frame, 0);
  if (row?.type !== 'repair') return row?.type ?? 'none';
  const phases = row.phases.map(({ phase }) => (phase === row.current ? `[${phase}]` : phase));
  const cells = repairMarksOf(frame).cells.filter(({ member }) => `n${member}` === row.subject);
  return [row.subject, row.status, ...phases, ...cells.map(({ index, sign }) => `${index}:${sign?.is ?? '?'}`)].join(' ');
}

/** n1 leads, and n2 times out next. */
function open(settings: Partial<Scenario> = {}, start = 3 * SECOND) {
  const run = createInlineRun({ ...freshScenario(3, 1), jitter: 0, electionTimeouts: { 1: [10], 2: [12], 3: [19] }, ...settings });
  const advance = observe(run);
  advance(start);
  /** Returns the different rows that follow the actions. */
  function play(ms: number, ...actions: Action[]): string[] {
    for (const action of actions) actInline(run, action);
    const rows = Array.from({ length: ms / 2 }, () => describeRepair(advance(run.kernel.now + 2_000).frame));
    return rows.filter((row, i) => row !== rows[i - 1]);
  }
  return play;
}

const linksOf = (member: number) => linksAmong([1, 2, 3]).filter((link) => link.includes(member));
const isolate = (member: number): Action => ({ type: 'cut', cause: 'hand', links: linksOf(member) });
const HEAL: Action = { type: 'heal', cause: 'all', links: linksAmong([1, 2, 3]) };

test('a heal overwrites the write of an old leader, whose row does not return', () => {
  const play = open();
  play(3_000, isolate(1), putAt(1, 1, 'a', 'lost'));
  play(3_000, putAt(2, 2, 'a', 'kept'));
  expect(play(300, HEAL)).toMatchInlineSnapshot(`
    [
      "n1 waiting [check] overwrite caughtUp",
      "n1 moving [check] overwrite caughtUp 1:?",
      "n1 moving check [overwrite] caughtUp 1:equal",
      "n1 done check overwrite [caughtUp]",
    ]
  `);
});

test('a leader that has sent entries into a partition backs up', () => {
  const play = open();
  play(300, isolate(3), putAt(1, 1, 'a', '1'));
  expect(play(300, HEAL)).toMatchInlineSnapshot(`
    [
      "n3 waiting [check] backUp append caughtUp",
      "n3 moving [check] backUp append caughtUp 2:?",
      "n3 moving [check] backUp append caughtUp 2:different",
      "n3 moving check [backUp] append caughtUp 1:?",
      "n3 moving check backUp [append] caughtUp 1:equal",
      "n3 done check backUp append [caughtUp]",
    ]
  `);
});

test.each([
  ['append', {}],
  ['snapshot', { snapshotCount: 2, catchUpEntries: 1 }],
])('a member that starts behind gets its entries by %s, and the next request takes the row', (transfer, settings) => {
  const play = open(settings);
  play(100, { type: 'crash', member: 3 });
  for (const call of [1, 2, 3, 4]) play(100, putAt(1, call, 'a', '1'));
  const rows = play(300, { type: 'restart', member: 3 });
  expect(rows[0]).toMatch(/^n3 waiting/);
  expect(rows.at(-2)).toMatch(new RegExp(`^n3 moving .*\\[${transfer}\\]`));
  expect(rows.at(-1)).toMatch(/^n3 done .*\[caughtUp\]$/);
  expect(play(100, putAt(1, 5, 'a', '2'))).toEqual(['request']);
});

test('after an election, the row is that of the follower whose entries are overwritten', () => {
  const terms = [
    [1, 1, 2],
    [1, 1, 2, 2, 2],
    [1, 1, 2, 3, 3],
  ];
  const logs = Object.fromEntries(terms.map((each, i) => [i + 1, { terms: each, term: 3, vote: 0, commit: 0 }]));
  const play = open({ boot: 'lean', preVote: false, logs }, 1_000);
  expect(play(300, { type: 'electionTimeout', members: [3] })).toMatchInlineSnapshot(`
    [
      "election",
      "n2 moving [check] backUp overwrite caughtUp 5:different",
      "n2 moving check [backUp] overwrite caughtUp 3:?",
      "n2 moving check backUp [overwrite] caughtUp 3:equal",
      "n2 done check backUp overwrite [caughtUp]",
    ]
  `);
});

test('members that lack nothing get no repair', () => {
  const play = open();
  expect(play(100, putAt(2, 1, 'a', '1'), putAt(1, 2, 'b', '1'))).toEqual(['request']);
  play(100, { type: 'crash', member: 3 });
  expect(play(300, { type: 'restart', member: 3 })).toEqual(['none']);
  expect(play(3_000, { type: 'crash', member: 1 })).toEqual(['election']);
});

test('a repair whose responses are dropped is stuck, and has no marks', () => {
  const play = open();
  play(300, isolate(3), putAt(1, 1, 'a', '1'));
  const rows = play(500, { type: 'drop', message: 'MsgAppResp', links: [[3, 1]] }, HEAL);
  expect(rows.at(-1)).toBe('n3 stuck [check] backUp append caughtUp');
});

test('a follower that keeps a conflicting entry has not caught up, whatever the leader believes', { tags: 'long' }, async () => {
  const { scenario, journal, end } = (await loadLabRun('last-term-only')).run;
  const run = createInlineRun(scenario);
  const advance = observe(run);
  for (const { at, action } of journal) {
    advance(at);
    actInline(run, action);
  }
  const rows = new Set<string>();
  while (run.kernel.now < end + SECOND / 10) rows.add(describeRepair(advance(run.kernel.now + 2_000).frame));
  expect([...rows].filter((row) => row.startsWith('n2'))).toEqual([expect.stringMatching(/^n2 moving \[check\]/)]);
});

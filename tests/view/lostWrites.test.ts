/** What the page shows when wipes lose a committed write. */
import { describe, expect, test } from 'vitest';
import { followRun } from '../../src/cli/sim/claims/moments.ts';
import { type Action, actInline, createInlineRun, freshScenario, SECOND } from '../../src/sim/index.ts';
import { appliedValue, type Frame, logGrid, lostWriteOf, nowOf, resultOf } from '../../src/view/index.ts';
import { putAt } from './observedRun.ts';

/** Puts `old` on all three members, and `new` on all but n2. Then all are down. */
function afterWriteWithoutN2(firstLeader: number) {
  const electionTimeouts = { 1: [15], 2: [17], 3: [19], [firstLeader]: [10] };
  const run = createInlineRun({ ...freshScenario(3, 1), boot: 'etcd', electionTimeouts });
  const frameAt = followRun(run);
  const play = (...actions: Action[]) => {
    for (const action of actions) actInline(run, action);
    return frameAt(run.kernel.now + 5 * SECOND);
  };
  play();
  play(putAt(1, 1, 'k', 'old'));
  play({ type: 'crash', member: 2 });
  play(putAt(1, 2, 'k', 'new'));
  play({ type: 'crash', member: 1 }, { type: 'crash', member: 3 });
  return { run, play };
}

const START_WITHOUT_N3: readonly Action[] = [
  { type: 'restart', member: 2 },
  { type: 'startExisting', member: 1 },
];

function labelsOf(frame: Frame) {
  return frame.members.map((member) => appliedValue(frame, member, 'k').value);
}

function rowsOf(frame: Frame) {
  return logGrid(frame, { columns: 30, last: undefined }).groups.flatMap((group) => group.rows);
}

describe.each([
  ['in a new term', 3],
  ['in the term of the lost write', 2],
])('a leader that a wiped member elects %s', (_, firstLeader) => {
  test('loses the write', () => {
    const { play } = afterWriteWithoutN2(firstLeader);
    expect(lostWriteOf(play({ type: 'wipe', member: 1 }))).toBeUndefined();
    const frame = play(...START_WITHOUT_N3);
    expect(lostWriteOf(frame)).toMatchObject({ count: 1, key: 'k', value: 'new', wiped: ['n1'] });
    expect(lostWriteOf(play(putAt(1, 3, 'k', 'newer')))).toEqual(lostWriteOf(frame));
  });

  test('has its own values, entries and revisions', () => {
    const { play } = afterWriteWithoutN2(firstLeader);
    const before = play({ type: 'wipe', member: 1 });
    expect(labelsOf(play(...START_WITHOUT_N3))).toEqual(['old', 'old', undefined]);
    const frame = play(putAt(1, 3, 'k', 'newer'));
    expect(labelsOf(frame)).toEqual(['newer', 'newer', undefined]);
    const puts = (at: Frame) =>
      rowsOf(at).map(({ cells }) =>
        cells.flatMap(({ kind, value, revision, isDoomed }) =>
          kind === 'put' ? `${value} ${isDoomed ? 'struck' : revision}` : [],
        ),
      );
    expect(puts(frame)).toEqual([
      ['old 2', 'newer 3'],
      ['old 2', 'newer 3'],
      ['old 0', 'new struck'],
    ]);
    expect(puts(before)[2]).toEqual(['old 0', 'new 0']);
    expect(rowsOf(frame)[1]?.cells.filter(({ replacedBy }) => replacedBy > 0)).toEqual([]);
    expect([2, 3].map((call) => resultOf(frame, call))).toMatchObject([
      { value: 'new', revision: 3, version: 2 },
      { value: 'newer', revision: 3, version: 2 },
    ]);
    expect(labelsOf(play({ type: 'restart', member: 3 }))[2]).toBe(firstLeader === 3 ? 'new' : 'newer');
  });
});

test('Now states the loss, and the conflict that remains of it', () => {
  const { play } = afterWriteWithoutN2(3);
  play({ type: 'wipe', member: 1 });
  expect(nowOf(play(...START_WITHOUT_N3))).toMatchObject({
    writes: 'lost',
    conflict: { terms: [{ members: ['n3'] }, { members: ['n1', 'n2'] }] },
  });
});

test('a write is lost when its last copy is wiped', () => {
  const { run, play } = afterWriteWithoutN2(3);
  play({ type: 'wipe', member: 1 });
  const since = run.kernel.now;
  const lost = { since, count: 1, value: 'new', wiped: ['n1', 'n3'] };
  expect(lostWriteOf(play({ type: 'wipe', member: 3 }))).toMatchObject(lost);
  expect(lostWriteOf(play(...START_WITHOUT_N3))).toMatchObject(lost);
});

test('no write is lost if a member that has it is elected', () => {
  const { play } = afterWriteWithoutN2(3);
  play({ type: 'wipe', member: 1 });
  play({ type: 'restart', member: 2 }, { type: 'restart', member: 3 });
  expect(lostWriteOf(play({ type: 'startExisting', member: 1 }))).toBeUndefined();
});

/** What the page shows when wipes lose a committed write. */
import { describe, expect, test } from 'vitest';
import { followRun } from '../../src/cli/sim/claims/moments.ts';
import { type Action, actInline, createInlineRun, freshScenario, SECOND } from '../../src/sim/index.ts';
import { logGrid, lostWriteOf } from '../../src/view/index.ts';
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
    const rows = logGrid(frame, { columns: 20, last: undefined }).groups.flatMap((group) => group.rows);
    expect(rows.slice(0, 2).flatMap(({ cells }) => cells.filter(({ replacedBy }) => replacedBy > 0))).toEqual([]);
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

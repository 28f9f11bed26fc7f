/** A branch is named by its first action, or else by the other branch's action that it omits. */
import { expect, test } from 'vitest';
import { ENGLISH, loadMessages } from '../../../../src/i18n/index.ts';
import { differenceOf } from '../../../../src/ui/session/branches/branchDifference.ts';
import { branchName, distinctNames } from '../../../../src/ui/session/branches/branchNames.ts';
import type { Action, JournalEntry } from '../../../../src/workers/index.ts';

const links = [
  [1, 2],
  [2, 1],
] as const;
const put = (text: string) => ({ type: 'call', text, request: { type: 'status' } }) as Action; // no other field is read
const at = (seconds: number, action: Action): JournalEntry => ({ at: seconds * 1_000_000, order: 0, action });

function namesOf(own: readonly JournalEntry[], other: readonly JournalEntry[], messages = ENGLISH): readonly string[] {
  const from = 5_000_000;
  const name = (a: readonly JournalEntry[], b: readonly JournalEntry[]) =>
    branchName(messages, { name: '', forkAt: from, difference: differenceOf(a, b, from) });
  return [name(own, other), name(other, own)];
}

test('a branch is named by its first action, or by the one that it omits', () => {
  const past = at(2, { type: 'crash', member: 5 });
  const stop = at(5, { type: 'crash', member: 2 });
  expect(namesOf([past, stop], [past])).toEqual(['n2 crashed at 5.0 s', 'n2 not crashed']);
  expect(namesOf([past, stop], [past, at(6.29, put('put color red'))])).toEqual(['n2 crashed at 5.0 s', 'put color red at 6.2 s']);
  expect(namesOf([past], [past])).toEqual(['from 5.0 s', 'from 5.0 s']);
  // The page's own requests and cancellations do not name a branch.
  expect(namesOf([at(5, put('')), at(6, { type: 'cancel', call: 1 }), at(7, put('get a'))], [])[0]).toBe('get a at 7.0 s');
});

test('generated names are unique, and names given by the user are unchanged', () => {
  const difference = differenceOf([at(6, { type: 'crash', member: 4 })], [], 5_000_000);
  const named = ['', '', 'n4 crashed at 6.0 s (2)', ''].map((name, i) => ({ id: i + 1, name, forkAt: 5_000_000, difference }));
  expect([...distinctNames(ENGLISH, named)]).toEqual([
    [1, 'n4 crashed at 6.0 s'],
    [2, 'n4 crashed at 6.0 s (3)'],
    [3, 'n4 crashed at 6.0 s (2)'],
    [4, 'n4 crashed at 6.0 s (4)'],
  ]);
});

test('every kind of action has a name in both languages', async () => {
  const actions: readonly Action[] = [
    { type: 'restart', member: 3 },
    { type: 'pause', member: 3 },
    { type: 'resume', member: 3 },
    { type: 'electionTimeout', members: [1, 3] },
    { type: 'cut', cause: 'hand', links },
    { type: 'cut', cause: 'isolate:4', links },
    { type: 'cut', cause: 'wall:1', links },
    { type: 'heal', cause: 'all', links },
    { type: 'heal', cause: 'all', links: [...links, [1, 3]] },
    put('put a 1'),
  ];
  const shownText = (messages = ENGLISH) => actions.map((action) => namesOf([], [at(6, action)], messages)[0]);
  expect(shownText()).toEqual([
    'n3 not started',
    'n3 not paused',
    'n3 not resumed',
    'n1, n3 not timed out',
    'n1–n2 not cut',
    'n4 not isolated',
    'not partitioned',
    'n1–n2 not healed',
    'not healed',
    'without put a 1',
  ]);
  expect(shownText(await loadMessages('zh'))).toEqual([
    'n3 未启动',
    'n3 未挂起',
    'n3 未恢复运行',
    'n1、n3 未超时',
    '未切断 n1–n2',
    '未隔离 n4',
    '未分区',
    '未修复 n1–n2',
    '未修复链路',
    '未执行 put a 1',
  ]);
});

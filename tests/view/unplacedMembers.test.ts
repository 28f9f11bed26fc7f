/** Members whose peer URL matches no machine are counted in the sentences of the page. */
import { expect, test } from 'vitest';
import { toId64 } from '../../src/base/index.ts';
import { ENGLISH, formatChangeRow, formatHint, formatNow, loadMessages } from '../../src/i18n/index.ts';
import { changeRowsOf, explain, type Frame, memberAddHints, nowOf, unplacedMembersOf, voteMarks } from '../../src/view/index.ts';
import { headlineText } from './headlineText.ts';
import { askAt } from './observedRun.ts';
import { pageSentences } from './pageSentences.tsx';
import { startCluster } from './unplacedCluster.ts';

const CHINESE = await loadMessages('zh');
const WRONG_URL = 'http://node4:2380';
const ADD = `member add n4 --peer-urls=${WRONG_URL}`;
const NONE = { voters: 0, learners: 0 };
const headline = (frame: Frame) => headlineText(explain(frame));
const rows = (frame: Frame, messages = ENGLISH) => changeRowsOf(frame).rows.map((row) => formatChangeRow(messages, row));

test('a voter counts until it is removed, whatever its URL is updated to', () => {
  const { type, act, idAt, reload } = startCluster(3);
  const added = type(ADD);
  expect(headline(added)).toBe(
    'A member was added, which made the majority 3 of 4. Its peer URL names no machine, so it can never start.',
  );
  expect(rows(added, CHINESE).at(-1)).toContain('4 个节点中的 3 个');
  expect(rows(reload()).at(-1)).toBe(rows(added).at(-1));
  expect(formatNow(ENGLISH, nowOf(added))).toEqual([
    'n3 leads term 1',
    '1 voting member has no machine',
    'one more failure can stop it',
  ]);
  expect(`${pageSentences(added, ['stage'])}`).toContain('1 voting member has no machine.');
  const id = idAt(WRONG_URL);
  expect(unplacedMembersOf(type(`member update ${id} --peer-urls=http://n4:2380`))).toEqual({ voters: 1, learners: 0 });
  expect(explain(act({ type: 'restart', member: 4 })).why).toMatchObject({
    type: 'faultTolerance',
    members: 4,
    running: 3,
    needed: 3,
  });
  const removed = type(`member remove ${id}`);
  expect(headline(removed)).toContain('2 of 3');
  expect(unplacedMembersOf(removed)).toEqual(NONE);
});

test('a learner is known until it is removed, also after a rewind and a reload', () => {
  const { type, frame, idAt, reload } = startCluster(3);
  const before = frame().time;
  const added = type(`${ADD} --learner`);
  const one = { voters: 0, learners: 1 };
  expect(headline(added)).toContain('names no machine');
  expect(unplacedMembersOf(reload())).toEqual(one);
  // etcd refuses both.
  expect(unplacedMembersOf(type('member add n5 --peer-urls=http://node5:2380 --learner'))).toEqual(one);
  expect(unplacedMembersOf(type(`member promote ${idAt(WRONG_URL)}`))).toEqual(one);
  expect(unplacedMembersOf(type(`member remove ${idAt(WRONG_URL)}`))).toEqual(NONE);
  expect(unplacedMembersOf(reload())).toEqual(NONE);
  expect(unplacedMembersOf(type('member add n4 --peer-urls=http://n4:2380 --learner'))).toEqual(NONE);
  expect(unplacedMembersOf(frame(added.time))).toEqual(one);
  expect(unplacedMembersOf(frame(before))).toEqual(NONE);
});

test('the promotion of another member counts such a voter', () => {
  const { type, act, idAt } = startCluster(3);
  type('member add n5 --peer-urls=http://n5:2380 --learner');
  act({ type: 'restart', member: 5 }, 7_000);
  type(ADD);
  expect(headline(type(`member promote ${idAt('http://n5:2380')}`))).toContain('n5 was promoted, which made the majority 3 of 5.');
});

test('a cluster of one loses its majority, and only a forced new cluster has one again', () => {
  const { type, act, wait } = startCluster(1);
  type('member add n3 --peer-urls=http://node3:2380 --learner');
  type(ADD);
  const stuck = wait(5_000);
  expect(explain(stuck)).toMatchObject({ activity: { type: 'majorityLost', have: 1, voters: 2 }, why: { type: 'unplacedVoter' } });
  expect(unplacedMembersOf(stuck)).toEqual({ voters: 1, learners: 1 });
  expect(stuck.members.map((member) => voteMarks(stuck, member))).toEqual([['granted', 'unreachable']]);
  act({ type: 'crash', member: 1 });
  expect(unplacedMembersOf(act({ type: 'forceNewCluster', member: 1 }, 3_000))).toEqual(NONE);
});

test('a replacement is listed, and later rows count the new member', () => {
  const { type, act, idAt } = startCluster(5);
  const id = toId64(BigInt(`0x${idAt('http://n5:2380')}`));
  const replaced = act(askAt(3, 900, { type: 'memberReplace', id, peerUrls: [WRONG_URL] }));
  expect(rows(replaced)).toContain('n5 was removed, and a member without a machine was added, which made the majority 3 of 5.');
  expect(rows(replaced, CHINESE)).toContain('n5 被一个没有机器的节点替换，现在多数派是 5 个节点中的 3 个。');
  act({ type: 'crash', member: 2 });
  expect(rows(type('put a 1', 3, 1_000))).toContain('The write a = 1 was stored on 3 of 5, without n2.');
});

test('the console says how to remove it only if the remedy is offered', () => {
  const frame = startCluster(1).frame();
  const hints = (offersRemedy: boolean) =>
    memberAddHints(frame, [], 'n4', [WRONG_URL], offersRemedy).map((hint) => formatHint(ENGLISH, hint));
  expect(hints(true)).toContain(ENGLISH.unplacedMembers.remedy);
  expect(hints(false)).not.toContain(ENGLISH.unplacedMembers.remedy);
});

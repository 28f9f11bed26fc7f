/** Starting a paused member does nothing, so the page calls it paused and advises resuming it. */
import { expect, test } from 'vitest';
import { formatDiagnosis } from '../../src/i18n/formatDiagnosis.ts';
import { ENGLISH, loadMessages } from '../../src/i18n/index.ts';
import { diagnoseRequest, explain, type Frame, type MemberFrame, quorumStatusOf } from '../../src/view/index.ts';
import { callOf, logOf, quietFrame, withChangeList } from './buildFrame.ts';
import { pageSentences } from './pageSentences.tsx';

function frameWithPaused(...paused: number[]): Frame {
  const frame = quietFrame(3, 1, { calls: [callOf(2)] });
  return { ...frame, time: 1_000_000, faults: { ...frame.faults, paused } };
}

const textOf = (frame: Frame) => pageSentences(withChangeList(frame), ['statement', 'needed']).map(([, sentence]) => sentence);

test('the headline and the quorum card', () => {
  expect(textOf(frameWithPaused(2))).toEqual(
    expect.arrayContaining(['n2 is paused, so it cannot respond.', 'put color red is waiting', 'Resume n2, or connect to n3.']),
  );
  expect(textOf({ ...frameWithPaused(2), calls: [] })).toContain('Entry 3 applied on 3 of 3 members');
  expect(textOf(frameWithPaused(2, 3))).toContain('Resume n2 or n3.');
});

test('a voter’s row on the quorum card', () => {
  const frame = { ...frameWithPaused(3), calls: [] };
  const leader = { ...(frame.members[0] as MemberFrame), log: logOf('1 1 1 1') };
  const status = quorumStatusOf({ ...frame, members: frame.members.with(0, leader) });
  expect(JSON.stringify(status)).toContain('"name":"n3","state":"paused"');
});

test('the hint after a timeout', async () => {
  const hintAt = (messages: typeof ENGLISH, frame: Frame, member: number) =>
    formatDiagnosis(messages, diagnoseRequest(frame, frame.members[member - 1] as MemberFrame, 'write'), true);
  const hints = (messages: typeof ENGLISH) => [hintAt(messages, frameWithPaused(2), 2), hintAt(messages, frameWithPaused(2, 3), 1)];
  expect(hints(ENGLISH)).toEqual([expect.stringMatching(/^n2 was paused\..*resume n2/), expect.stringMatching(/resume n2 or n3/)]);
  expect(hints(await loadMessages('zh'))).toEqual([
    expect.stringMatching(/n2 已挂起/),
    expect.stringMatching(/让 n2 或 n3 恢复运行/),
  ]);
});

test.each([1, 0])('without a quorum, the headline does not deny the paused leader (last leader: %i)', (lastLeader) => {
  const frame = { ...frameWithPaused(1, 2), calls: [], lastLeader };
  expect(explain(frame)).toMatchObject({
    leaderStatus: { type: 'noElection' },
    why: { obstacle: { type: 'tooFew' } },
  });
});

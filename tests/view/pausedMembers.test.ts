/** Starting a paused member does nothing, so the page calls it paused and advises resuming it. */
import { expect, test } from 'vitest';
import { formatDiagnosis } from '../../src/i18n/formatDiagnosis.ts';
import { ENGLISH, loadMessages } from '../../src/i18n/index.ts';
import { diagnoseRequest, explain, type Frame, type MemberFrame } from '../../src/view/index.ts';
import { callOf, quietFrame, withChangeList } from './buildFrame.ts';
import { pageSentences } from './pageSentences.tsx';

function frameWithPaused(...paused: number[]): Frame {
  const frame = quietFrame(3, 1, { calls: [callOf(2)] });
  return { ...frame, time: 1_000_000, faults: { ...frame.faults, paused } };
}

const textOf = (frame: Frame) => pageSentences(withChangeList(frame), ['statement', 'now']).map(([, sentence]) => sentence);

test('the headline', () => {
  expect(textOf(frameWithPaused(2))).toContain('n2 is paused, so it cannot respond.');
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

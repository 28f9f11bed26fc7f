/**
 * Which members can split a vote, and which candidate would be ignored, on small frames. tests/sim/electionTimeout.test.ts checks
 * the outcome in a cluster.
 */
import { describe, expect, test } from 'vitest';
import {
  explain,
  type Frame,
  frameAfter,
  leaderHeardByOthers,
  type MemberFrame,
  memberWithNewestLog,
  splitVoteCandidates,
} from '../../src/view/index.ts';
import { frameOf, memberOf, quietFrame } from './buildFrame.ts';

const member = (frame: Frame, ordinal: number) => frame.members[ordinal - 1] as MemberFrame; // the frame has this member

describe('a vote can be split', () => {
  const neededOf = (frame: Frame) => splitVoteCandidates(frame, member(frame, 2))?.needed;

  test('by a quorum once the leader is stopped, where one is left', () => {
    expect([2, 3, 4, 5, 6, 7, 8, 9].map((count) => neededOf(quietFrame(count, 1)))).toEqual([undefined, 2, 3, 3, 4, 4, 5, 5]);
  });

  test('by one more while all voters run without a leader: the two that are left out could supply a third vote', () => {
    expect([3, 5, 9].map((count) => neededOf(quietFrame(count, 0)))).toEqual([3, 4, 6]);
  });

  test('unless one log is newer: its member may win', () => {
    const old = memberOf(1, '1 1 1', 1);
    const newer = memberOf(2, '1 1 2', 1);
    const newest = memberOf(3, '1 1 2 2', 1);
    expect(memberWithNewestLog([old, old, old])).toBeUndefined();
    expect(memberWithNewestLog([old, newer])).toBe(newer);
    expect(memberWithNewestLog([newer, newest, old])).toBe(newest);
  });

  test('by voters only, and not by the leader', () => {
    const members = [1, 2, 3, 4].map((ordinal) => memberOf(ordinal, '1', 1, ordinal === 1 ? { role: 'leader' } : {}));
    const frame = frameOf([...members, memberOf(5, '1', 1, { isVoter: false, isLearner: true })], { quorum: 3 });
    const rivals = splitVoteCandidates(frame, member(frame, 3));
    expect(rivals?.leaders.map(({ ordinal }) => ordinal)).toEqual([1]);
    expect(rivals?.timers.map(({ ordinal }) => ordinal)).toEqual([2, 3, 4]);
  });
});

describe('a lone candidate is ignored', () => {
  test('while all others hear the leader', () => {
    const frame = quietFrame(5, 1);
    expect(leaderHeardByOthers(frame, member(frame, 2))?.name).toBe('n1');
  });

  test('not for certain if one of them does not, or there is no leader', () => {
    const members = quietFrame(5, 1).members.map((each) => (each.ordinal === 4 ? { ...each, leader: 0 } : each));
    const frame = frameOf(members);
    expect(leaderHeardByOthers(frame, member(frame, 2))).toBeUndefined();
    expect(leaderHeardByOthers(quietFrame(5, 0), memberOf(2, '1', 1))).toBeUndefined();
  });
});

test('a timer with a pending timeout action expires first', () => {
  const members = [1, 2, 3].map((ordinal) => memberOf(ordinal, '1', 1, { leader: 0, timerAt: 900_000 + ordinal }));
  const frame = frameOf(members, { time: 500_000 });
  expect(explain(frame).why).toMatchObject({ type: 'firstTimer', member: 'n1' });
  const due = frameAfter(frame, [{ type: 'electionTimeout', members: [3] }]);
  expect(explain(due).why).toMatchObject({ type: 'firstTimer', member: 'n3' });
  expect(frameAfter(frame, [])).toBe(frame);
});

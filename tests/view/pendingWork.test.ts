/** Whether the members have work left, and the conflict between their logs, on hand-built frames. */
import { describe, expect, it } from 'vitest';
import { ENGLISH, formatNow, loadMessages } from '../../src/i18n/index.ts';
import { type Frame, type MemberFrame, nowOf } from '../../src/view/index.ts';
import { logConflictOf } from '../../src/view/selectors/logConflict.ts';
import { isSettled } from '../../src/view/selectors/pendingWork.ts';
import { flightOf, frameOf, memberOf } from './buildFrame.ts';

const leader = (terms = '1 2 2') => memberOf(1, terms, 3, { role: 'leader' });
const follower = (ordinal: number, more: Partial<MemberFrame> = {}) => memberOf(ordinal, '1 2 2', 3, more);
const withThird = (third: MemberFrame, more?: Partial<Frame>) => frameOf([leader(), follower(2), third], more);

describe('a cluster', () => {
  it.each<[string, Frame]>([
    ['all members have applied the log', withThird(follower(3))],
    ['the member that lacks entries is down', withThird(memberOf(3, '1', 1, { health: 'stopped' }))],
  ])('is settled if %s', (_, frame) => {
    expect(isSettled(frame)).toBe(true);
  });

  it.each<[string, Frame]>([
    ['there is no leader', frameOf([1, 2, 3].map((ordinal) => follower(ordinal, { leader: 0 })))],
    ['an entry is not committed', frameOf([leader('1 2 2 2'), follower(2), follower(3)])],
    ['a follower lacks an entry', withThird(memberOf(3, '1 2', 2))],
    ['a follower has yet to learn of a commit', withThird(memberOf(3, '1 2 2', 2))],
    ['a follower has yet to apply an entry', withThird(follower(3, { appliedIndex: 2 }))],
    ['a candidate has a newer term', withThird(follower(3, { role: 'candidate', term: 3, vote: 3, leader: 0 }))],
    ['leadership is being transferred', withThird(follower(3), { flights: [flightOf({ kind: 'timeoutNow' })] })],
    ['a stopped member has a conflicting entry', withThird(memberOf(3, '1 1', 1, { health: 'stopped' }))],
  ])('is not settled if %s', (_, frame) => {
    expect(isSettled(frame)).toBe(false);
  });
});

describe('a conflict between logs', () => {
  const frameWith = (...logs: string[]) => frameOf(logs.map((terms, i) => memberOf(i + 1, terms, 1)));

  it('is not a log that is merely shorter', () => {
    expect(logConflictOf(frameWith('1 2 2', '1 2', '1'))).toBeUndefined();
  });

  it('is the one at the lowest index', () => {
    expect(logConflictOf(frameWith('1 1 4 5', '1 1 4 4', '1 1 2 2'))?.index).toBe(3);
  });

  it('names the term that is committed', () => {
    const now = nowOf(frameOf([memberOf(1, '1 2 4', 3), memberOf(2, '1 2 4', 1), memberOf(3, '1 3', 1)]));
    expect(formatNow(ENGLISH, now)).toContain('conflict at index 2: term 2 (committed) on n1 and n2; term 3 on n3');
  });

  it('is stated in Now, with the members that hold each term, as in Figure 8 (c)', async () => {
    const now = nowOf(frameWith('1 2 4', '1 2', '1 2', '1', '1 3'));
    expect(formatNow(ENGLISH, now)).toContain('conflict at index 2, not yet committed: term 2 on n1, n2 and n3; term 3 on n5');
    expect(formatNow(await loadMessages('zh'), now)).toContain(
      '索引 2 冲突，尚未提交：n1、n2、n3 是任期 2 的条目，n5 是任期 3 的条目',
    );
  });
});

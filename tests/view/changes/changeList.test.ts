/** Which earlier changes a later one replaces. */
import { expect, test } from 'vitest';
import { withChanges } from '../../../src/view/changes/changeList.ts';
import type { Change, ChangeData } from '../../../src/view/frame/changeTypes.ts';
import type { RaftTiming } from '../../../src/view/frame/frame.ts';

test('a split vote keeps all its candidates when one of them campaigns again', () => {
  const timing = { electionTimeout: 10 } as RaftTiming; // merging reads nothing else
  const changes: ChangeData[] = [
    { type: 'campaigned', members: ['n2'], term: 3 },
    { type: 'campaigned', members: ['n3'], term: 3 },
    { type: 'splitVote', term: 3 },
    { type: 'campaigned', members: ['n2'], term: 4 },
    { type: 'campaigned', members: ['n2'], term: 5 },
  ];
  const list = changes.reduce<readonly Change[]>((earlier, change, i) => withChanges(earlier, [change], i * 10, timing), []);
  expect(list).toMatchObject(changes.toSpliced(3, 1));
});

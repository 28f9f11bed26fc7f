// The live page derives member state from Status responses, and shows members that do not respond as unknown.
import { expect, test } from 'vitest';
import type { MemberInfo, StatusResponse } from '../../../../src/console/index.ts';
import { clusterStatusOf } from '../../../../src/ui/pages/live/clusterStatus.ts';

// The ids in this test are shorter than real ones.
const member = (id: string, port: number): MemberInfo =>
  ({ id, name: `m${id}`, peerUrls: [], clientUrls: [`http://10.0.0.1:${port}`], isLearner: false }) as unknown as MemberInfo;

const status = (memberId: string, raftIndex: number, raftAppliedIndex: number) => ({
  ok: true as const,
  response: {
    header: { memberId, revision: raftIndex - 5 },
    raftIndex,
    raftAppliedIndex,
    errors: [],
    leader: '1',
  } as unknown as StatusResponse, // as far as it is looked at
});

test('lag is measured from the highest index that any member reports', () => {
  const listed = [member('1', 1), member('2', 2), member('3', 3)];
  const refused = { ok: false, error: { code: 'connectionRefused' } } as const;
  const { members, revision } = clusterStatusOf(listed, [
    ['somewhere:2379', status('1', 90, 90)],
    ['10.0.0.1:2', status('2', 80, 78)],
    ['http://10.0.0.1:3', refused],
  ]);
  expect(revision).toBe(85);
  expect(members.map(({ name, lag }) => [name, lag])).toEqual([
    ['m1', 0],
    ['m2', 12],
    ['m3', 0],
  ]);
  expect(members[2]).toMatchObject({ status: undefined, errorText: expect.stringContaining('connection refused') });
});

test('without a member list, the responding endpoints are the members', () => {
  const { members } = clusterStatusOf([], [['m1:2379', status('1', 5, 5)]]);
  expect(members).toMatchObject([{ name: 'm1:2379', status: { raftIndex: 5 } }]);
});

/** Membership in the view: quorums of voters only, both halves of a joint configuration, and compacted entries. Raft §6, §7. */
import { expect, it } from 'vitest';
import { chunkPush, createChunks } from '../../src/base/index.ts';
import { ENGLISH } from '../../src/i18n/index.ts';
import { roleName } from '../../src/ui/regions/console/endpoint/RoleGlyph.tsx';
import { ackTallyOf } from '../../src/view/facts/tallies.ts';
import {
  catchUp,
  explain,
  type Frame,
  freeSlot,
  leaderMarkOf,
  logGrid,
  type MemberFrame,
  memberState,
  membershipStatusOf,
  nowOf,
  presentOrdinals,
} from '../../src/view/index.ts';
import { frameOf, islandOf, memberOf, withChangeList } from './buildFrame.ts';

// In these frames n1 leads, and has three entries.
const tallyOfLastEntry = (frame: Frame) => ackTallyOf(frame, frame.members[0] as MemberFrame, 3);
const learner = { isVoter: false, isLearner: true };
const config = (voters: readonly number[], more: Partial<Frame['config']> = {}): Frame['config'] => ({
  index: 1,
  voters,
  votersOutgoing: [],
  learners: [],
  learnersNext: [],
  unplacedVoters: 0,
  unplacedOutgoing: 0,
  ...more,
});

it('counts only voters: a learner that has the entry does not count', () => {
  const ack = (match: number) => ({ match, next: match + 1, state: 'replicate' as const });
  const frame = frameOf(
    [
      memberOf(1, '1 1 1', 2, { role: 'leader', progress: [undefined, ack(2), ack(2), ack(3)] }),
      memberOf(2, '1 1', 2),
      memberOf(3, '1 1', 2),
      memberOf(4, '1 1 1', 2, learner),
    ],
    { config: config([1, 2, 3], { learners: [4] }), quorum: 2, islands: [islandOf('A', [1, 2, 3, 4], 3, 1)] },
  );
  expect(tallyOfLastEntry(frame)).toMatchObject({ counts: [{ needed: 2, have: 1 }] });
  // The learner's failure is irrelevant; one of the three voters may fail.
  const idle = { ...frame, members: frame.members.map((member) => ({ ...member, log: memberOf(1, '1 1', 2).log })) };
  expect(explain(withChangeList(idle)).why).toMatchObject({ members: 3, learners: 1, tolerated: 1 });
});

it('checks both halves of a joint configuration, and names the one that lacks more', () => {
  const ack = (match: number) => ({ match, next: match + 1, state: 'replicate' as const });
  const frame = frameOf(
    [
      memberOf(1, '1 1 1', 2, { role: 'leader', progress: [undefined, ack(3), ack(2), ack(2), ack(2)] }),
      memberOf(2, '1 1 1', 2),
      memberOf(3, '1 1', 2),
      memberOf(4, '1 1', 2),
      memberOf(5, '1 1', 2),
    ],
    { config: config([1, 4, 5], { votersOutgoing: [1, 2, 3] }), quorum: 2 },
  );
  expect(tallyOfLastEntry(frame)).toMatchObject({
    limiting: { side: 'new' },
    counts: [
      { side: 'old', needed: 2, have: 2 },
      { side: 'new', needed: 2, have: 1 },
    ],
  });
  const quiet = { ...frame, members: frame.members.map((member) => ({ ...member, log: memberOf(1, '1 1', 2).log })) };
  expect(explain(withChangeList(quiet))).toMatchObject({ activity: { type: 'joint' }, why: { old: 2, new: 2 } });
});

it('marks compacted entries, with the snapshot at their end, and does not treat them as a conflict', () => {
  const log = createChunks<number>(4);
  for (const term of [1, 2, 2]) chunkPush(log, term); // the first stands for what the snapshot holds up to 4
  const leader = memberOf(1, '', 6, { log, firstIndex: 5, term: 2, role: 'leader', durableIndex: 6 });
  const late = memberOf(2, '1 1', 2);
  const frame = frameOf([leader, late, memberOf(3, '1 1 1 1 2 2', 6)]);
  const [row] = logGrid(frame, { columns: 6, last: 6 }).groups[0]?.rows ?? [];
  expect(row?.cells.map((cell) => cell.compacted)).toEqual(['yes', 'yes', 'yes', 'last', 'no', 'no']);
  expect(row?.cells.map((cell) => cell.fill)).toEqual([undefined, undefined, undefined, undefined, 'applied', 'applied']);
  expect(catchUp(frame, late)).toBe('snapshot');
  expect(nowOf(frame).conflict).toBeUndefined();
  expect(explain(frame)).toMatchObject({
    activity: { type: 'fallsBehind', members: ['n2'] },
    why: { type: 'snapshot', compacted: 4, index: undefined },
  });
});

it('hides a removed member once it has exited, and gives the next one the lowest free slot', () => {
  const removed = memberOf(2, '1', 1, { isVoter: false, health: 'stopped' });
  const frame = frameOf([memberOf(1, '1', 1), removed, memberOf(3, '1', 1, { ...learner, hasStarted: false, health: 'stopped' })]);
  expect(frame.members.map(membershipStatusOf)).toEqual(['voter', 'removed', 'joining']);
  expect(presentOrdinals(frame)).toEqual([1, 3]);
  expect(freeSlot(frame)).toBe(4);
  const nine = frameOf(Array.from({ length: 9 }, (_, i) => (i === 1 ? removed : memberOf(i + 1, '1', 1))));
  expect(freeSlot(nine)).toBe(2);
});

it('labels members in menus as on the stage: one that never ran is not stopped, and a learner is not a follower', () => {
  const frame = frameOf([
    memberOf(1, '1', 1, { role: 'leader' }),
    memberOf(2, '1', 1),
    memberOf(3, '1', 1, { health: 'stopped' }),
    memberOf(4, '1', 1, learner),
    memberOf(5, '', 0, { ...learner, health: 'stopped', hasStarted: false }),
    memberOf(6, '1', 1, { isVoter: false, health: 'stopped' }),
    memberOf(7, '2', 1, { role: 'leader' }),
  ]);
  const texts = frame.members.map((member) => {
    const labeled = { ...member, leaderMark: leaderMarkOf(frame, member), state: memberState(member) };
    return roleName(ENGLISH, labeled);
  });
  expect(texts).toEqual(['stale leader', 'follower', 'down', 'learner', 'not started', 'removed', 'leader']);
});

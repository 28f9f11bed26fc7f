/**
 * Endpoint selection for UI requests, on small frames. The predicted time at which a member accepts a membership change is checked
 * against the real members, in a copy of the run.
 */
import { expect, it } from 'vitest';
import {
  type Action,
  actInline,
  advanceInline,
  cloneInlineRun,
  createInlineRun,
  freshScenario,
  type InlineRun,
  MILLISECOND,
  packRows,
  SECOND,
} from '../../src/sim/index.ts';
import {
  betterEndpoint,
  createFrameBuilder,
  createRecording,
  type Frame,
  type MemberFrame,
  project,
  type RequestRequirement,
  reconfigAllowedAt,
  record,
} from '../../src/view/index.ts';
import { memberAcceptsReconfigAt } from '../../src/view/selectors/chooseEndpoint.ts';
import { cutBetween, frameOf, memberOf, quietFrame } from './buildFrame.ts';

/** Five members; n5 leads. */
function ledByFive(change: Readonly<Record<number, Partial<MemberFrame>>> = {}, more: Partial<Frame> = {}): Frame {
  const members = [1, 2, 3, 4, 5].map((ordinal) =>
    memberOf(ordinal, '1 1', 2, { leader: 5, role: ordinal === 5 ? 'leader' : 'follower', ...change[ordinal] }),
  );
  return frameOf(members, { time: 60 * SECOND, ...more });
}

it('keeps the current member while it can respond', () => {
  expect(betterEndpoint(ledByFive(), 1)).toBeUndefined();
  expect(betterEndpoint(ledByFive(), 5)).toBeUndefined();
});

it('goes to the leader from a member that is stopped, removed, a learner, or cut off from it', () => {
  const down = { health: 'stopped', leader: 0 } as const;
  expect(betterEndpoint(ledByFive({ 1: down }), 1)?.name).toBe('n5');
  expect(betterEndpoint(ledByFive({ 1: { isVoter: false } }), 1)?.name).toBe('n5');
  expect(betterEndpoint(ledByFive({ 1: { isVoter: false, isLearner: true } }), 1)?.name).toBe('n5');
  expect(betterEndpoint(ledByFive({}, { cut: cutBetween([1, 2], [3, 4, 5]) }), 1)?.name).toBe('n5');
});

it('goes to a running voter if there is no leader, and stays with one that is running', () => {
  const leaderless = { role: 'follower', leader: 0 } as const;
  const frame = ledByFive({ 1: { health: 'stopped' }, 5: leaderless });
  expect(betterEndpoint(frame, 1)?.health).toBe('up');
  expect(betterEndpoint(frame, 2)).toBeUndefined();
  const stopped = { health: 'stopped' } as const;
  const lost = ledByFive({ 1: stopped, 2: stopped, 5: stopped });
  expect(betterEndpoint(lost, 1)?.name).toBe('n3');
  expect(betterEndpoint(lost, 3)).toBeUndefined();
});

it('sends a transfer to the leader only, and an addition to a member that has been connected long enough', () => {
  expect(betterEndpoint(ledByFive(), 1, { type: 'lead' })?.name).toBe('n5');
  expect(betterEndpoint(ledByFive(), 5, { type: 'lead' })).toBeUndefined();
  const restarted = ledByFive({ 1: { since: 58 * SECOND } });
  expect(betterEndpoint(restarted, 1, { type: 'add' })?.name).toBe('n5');
  expect(betterEndpoint(restarted, 1)).toBeUndefined();
});

it('predicts when each member accepts a membership change', { tags: 'long' }, () => {
  const run = createInlineRun(freshScenario(5, 3));
  const recording = createRecording(5);
  const frameBuilder = createFrameBuilder(recording);
  const bothWays = (a: number, others: readonly number[]) =>
    others.flatMap((b): [number, number][] => [
      [a, b],
      [b, a],
    ]);
  const actions: readonly (readonly [number, Action])[] = [
    [7, { type: 'crash', member: 1 }],
    [8, { type: 'restart', member: 1 }],
    // Healed before any member has noticed, and long after.
    [15, { type: 'cut', cause: 'hand', links: bothWays(2, [1, 3, 4, 5]) }],
    [17, { type: 'heal', cause: 'hand', links: bothWays(2, [1, 3, 4, 5]) }],
    [24, { type: 'cut', cause: 'hand', links: bothWays(3, [1, 2, 4, 5]) }],
    [31, { type: 'heal', cause: 'hand', links: bothWays(3, [1, 2, 4, 5]) }],
  ];
  const answers: string[] = [];
  for (let at = 3.5; at < 40; at += 1) {
    for (const [when, action] of actions) if (when > at - 1 && when <= at) actInline(run, action);
    const released = advanceInline(run, at * SECOND);
    record(recording, { ...released, rows: packRows(released.rows) }, run.kernel.now);
    const frame = project(frameBuilder, run.kernel.now - 1);
    for (const member of [1, 2, 3]) {
      const endpoint = frame.members[member - 1];
      if (endpoint === undefined || endpoint.health !== 'up') continue;
      for (const need of [{ type: 'add' }, { type: 'remove', member: 5 }] as const) {
        const acceptsAt = memberAcceptsReconfigAt(frame, endpoint, need) ?? Number.POSITIVE_INFINITY;
        if (Math.abs(acceptsAt - frame.time) < 100 * MILLISECOND) continue;
        // An isolated member has not noticed yet; it is not asked.
        const isCutOff = (at > 15 && at < 17 && member === 2) || (at > 24 && at < 31);
        if (isCutOff) continue;
        const answer = isRefused(run, member, need);
        answers.push(`${answer}`);
        expect({ at, member, need: need.type, refused: acceptsAt > frame.time }).toEqual({
          at,
          member,
          need: need.type,
          refused: answer,
        });
      }
    }
  }
  expect(new Set(answers).size).toBe(2);
});

/** Whether etcd finds the cluster unhealthy. Asked in a copy, so that the run is unaffected. */
function isRefused(run: InlineRun, member: number, need: RequestRequirement): boolean {
  const copy = cloneInlineRun(run);
  const fifth = run.kernel.membership.members.find(({ name }) => name === 'n5' || name === 'm5');
  if (fifth === undefined) throw new Error('there are five');
  actInline(copy, {
    type: 'call',
    client: 1,
    call: 1,
    endpoints: [member],
    request:
      need.type === 'add'
        ? { type: 'memberAdd', peerUrls: ['http://n6:2380'], isLearner: true }
        : { type: 'memberRemove', id: fifth.id },
    timeout: SECOND,
    requireLeader: false,
    text: 'a change',
  });
  const { notifications } = advanceInline(copy, copy.kernel.now + 50 * MILLISECOND);
  return JSON.stringify(notifications).includes('unhealthyCluster');
}

it('predicts no time for a membership change while a link is slow', () => {
  const frame = { ...quietFrame(3, 1), time: SECOND };
  expect(reconfigAllowedAt(frame, { type: 'add' })).toBeGreaterThan(5 * SECOND);
  const slow = { ...frame, faults: { ...frame.faults, latencies: { '1>2': 400 * MILLISECOND } } };
  expect(reconfigAllowedAt(slow, { type: 'add' })).toBeUndefined();
});

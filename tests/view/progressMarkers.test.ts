/** The log's progress markers: whose they are, the range that shows them, and Figure 7's repair step by step. */
import { expect, it } from 'vitest';
import { loadScene } from '../../src/lessons/index.ts';
import { advanceInline, createInlineRun, packRows } from '../../src/sim/index.ts';
import {
  createFrameBuilder,
  createRecording,
  followedKey,
  followedRange,
  followersUnderRepair,
  markedLeader,
  type PeerProgress,
  project,
  record,
  relevantRange,
  stepLimitOf,
} from '../../src/view/index.ts';
import { frameOf, memberOf } from './buildFrame.ts';

it('Figure 7’s followers have a nextIndex from their rejection until their logs match', {
  tags: ['long'],
}, async () => {
  const { scenario } = await loadScene('figure7');
  const run = createInlineRun(scenario);
  const recording = createRecording(7);
  const frameBuilder = createFrameBuilder(recording);
  const marked = new Set<string>();
  let { frame } = frameBuilder;
  for (let step = 0; step < 100; step++) {
    const { stop, until } = stepLimitOf(frame);
    const released = advanceInline(run, Math.min(until + 1, run.kernel.now + 10_000_000), stop);
    record(recording, { ...released, rows: packRows(released.rows) }, run.kernel.now);
    frame = project(frameBuilder, run.kernel.now - 1);
    for (const { member, index } of followersUnderRepair(frame)) marked.add(`n${member} ${index}`);
    expect(followedKey(frame)).toBeUndefined();
  }
  expect([...marked].sort()).toEqual(['n2 10', 'n2 11', 'n3 11', 'n3 5', 'n6 11', 'n6 6', 'n7 11', 'n7 4']);
  expect(followersUnderRepair(frame)).toEqual([]);
});

const leaderWith = (...peers: readonly PeerProgress[]) =>
  memberOf(1, '1 '.repeat(60), 60, { role: 'leader', progress: [undefined, ...peers] });
const followers = [2, 3].map((ordinal) => memberOf(ordinal, '1 '.repeat(60), 60));
const current = { match: 60, next: 61, state: 'replicate' } as const;

it('the visible range includes the markers, except a matchIndex that is still 0', () => {
  const leader = leaderWith({ match: 0, next: 61, state: 'probe' }, { match: 52, next: 53, state: 'probe' });
  const frame = frameOf([leader, ...followers]);
  expect([relevantRange(frame).first, relevantRange(frame, 0, leader)]).toEqual([60, { first: 52, last: 61 }]);
});

it('if the markers do not fit, the range goes to the repair', () => {
  const repair = { step: 'retried', at: 5, arrivesAt: 5, from: 61 } as const;
  const leader = leaderWith(current, { match: 0, next: 20, state: 'probe', repair });
  expect(followedRange(frameOf([leader, ...followers]), 16, leader)).toEqual({ first: 19, last: 34 });
});

it('of two leaders, the markers are those of the selected one, or else of the newer one', () => {
  const frame = frameOf([leaderWith(), memberOf(2, '1 2', 1, { role: 'leader' }), memberOf(3, '1', 1)]);
  expect([0, 1, 3].map((selected) => markedLeader(frame, selected)?.name)).toEqual(['n2', 'n1', 'n2']);
});

/** The log's progress markers: whose they are, the range that shows them, and Figure 7's repair step by step. */
import { expect, it } from 'vitest';
import { ENGLISH } from '../../src/i18n/index.ts';
import { loadScene } from '../../src/lessons/index.ts';
import { advanceInline, createInlineRun, packRows } from '../../src/sim/index.ts';
import { describeRepair } from '../../src/ui/regions/log/describeRepair.ts';
import {
  createFrameBuilder,
  createRecording,
  followedKey,
  followedRange,
  markedLeader,
  type PeerProgress,
  project,
  record,
  relevantRange,
  stepLimitOf,
} from '../../src/view/index.ts';
import { frameOf, memberOf } from './buildFrame.ts';

it('Step stops at every rejection and retry of Figure 7, and the caption compares etcd with the paper', {
  tags: ['long'],
}, async () => {
  const { scenario } = await loadScene('figure7');
  const run = createInlineRun(scenario);
  const recording = createRecording(7);
  const frameBuilder = createFrameBuilder(recording);
  const captions = new Set<string | undefined>();
  let { frame } = frameBuilder;
  for (let step = 0; step < 100; step++) {
    const { stop, until } = stepLimitOf(frame);
    const released = advanceInline(run, Math.min(until + 1, run.kernel.now + 10_000_000), stop);
    record(recording, { ...released, rows: packRows(released.rows) }, run.kernel.now);
    frame = project(frameBuilder, run.kernel.now - 1);
    captions.add(describeRepair(ENGLISH.progress, frame, 1, 0));
    expect(followedKey(frame)).toBeUndefined();
  }
  const captionsFor = (name: string) => [...captions].filter((caption) => caption?.includes(name));
  expect(captionsFor('n2').slice(0, 2)).toEqual([
    'n2 rejected prevLogIndex 10: it has no such entry. Its hint is its last entry that could match: index 9, term 6.',
    'n1 lowers n2’s nextIndex from 11 to 10 and retries. Here the hint saves nothing: Figure 2 also decrements it by one.',
  ]);
  expect(captionsFor('n3')[1]).toBe(
    'n1 lowers n3’s nextIndex from 11 to 5: etcd jumps to just after the hint’s index, 4. Figure 2 would decrement it to 10.',
  );
  expect(captionsFor('n6')[1]).toContain('from 11 to 6: etcd jumps over all entries newer than the hint’s term, 4.');
  expect(captionsFor('n7')).toEqual([
    'n7 rejected prevLogIndex 10: it has term 3 there, n1 has 6. Its hint is its last entry that could match: index 10, term 3.',
    'n1 lowers n7’s nextIndex from 11 to 4: etcd jumps over all entries newer than the hint’s term, 3. Figure 2 would decrement it to 10.',
    'n7 accepted after 1 retry: its matchIndex is now 11. Decrementing by one would have taken 7.',
  ]);
  expect([...captionsFor('n4'), ...captionsFor('n5')]).toEqual([]);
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
  const step = { step: 'retried', at: 5, rejected: 60, followerTerm: 0, hint: 19, hintTerm: 1, arrivesAt: 5 } as const;
  const repair = { ...step, from: 61, to: 20, firstRejected: 60, retries: 1, wasPipelining: false };
  const leader = leaderWith(current, { match: 0, next: 20, state: 'probe', repair });
  expect(followedRange(frameOf([leader, ...followers]), 16, leader)).toEqual({ first: 19, last: 34 });
});

it('of two leaders, the markers are those of the selected one, or else of the newer one', () => {
  const frame = frameOf([leaderWith(), memberOf(2, '1 2', 1, { role: 'leader' }), memberOf(3, '1', 1)]);
  expect([0, 1, 3].map((selected) => markedLeader(frame, selected)?.name)).toEqual(['n2', 'n1', 'n2']);
});

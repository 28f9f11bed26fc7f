/** What belongs to an earlier demo goes quiet, on the cards and in the Store. Client N is connected to member N. */
import { expect, onTestFinished, test } from 'vitest';
import { isCurrent, isLatest, isValidAt, storeSubject } from '../../src/view/index.ts';
import { openCluster } from '../ui/regions/headline/typedCluster.ts';
import { cardViews } from '../ui/stageCards.ts';

function openLecture() {
  const cluster = openCluster(3);
  const { run } = cluster;
  onTestFinished(run.dispose);
  const cards = (clearedAt = 0) =>
    cardViews(run, {}, undefined, clearedAt)
      .map(({ ordinal, request, state, isQuiet, leases }) =>
        [ordinal, state !== 'idle' && request.split(' ')[0], isQuiet && 'quiet', leases && 'bar'].filter(Boolean).join(' '),
      )
      .sort();
  const subject = (clearedAt = 0) => storeSubject(run.frame(), 0, undefined, { clearedAt });
  return { ...cluster, cards, subject };
}

test('an old watch is quiet until it gets an event, and never flickers during a put', async () => {
  const { run, enter, type, cards, subject } = openLecture();
  await enter('watch a', 0.2, 1);
  await type('put a 1', 0, 2);
  for (let step = 0; step < 60; step++) {
    await run.advanceTo(run.live() + 2_000);
    expect([cards()[0], subject().watchCount]).toEqual(['1 watch', 1]);
  }
  await enter('lock job', 0.5, 2);
  expect([cards(), subject().watchCount]).toEqual([['1 watch quiet', '2 lock bar'], 0]);
  expect(storeSubject(run.frame(), 0, undefined).watchCount, 'in a lesson').toBe(1);
  await enter('put a 2', 0.2, 3);
  expect([cards(), subject().watchCount]).toEqual([['1 watch', '2 lock quiet', '3 put'], 1]);
  await enter('fault isolate 1', 0.2, 3);
  expect(cards()).toEqual(['1 watch', '2 lock quiet']);
});

test('the contenders for one lock stay at full strength together', async () => {
  const { enter, cards } = openLecture();
  await enter('lock job', 0.5, 1);
  await enter('lock job', 0.5, 2);
  expect(cards()).toEqual(['1 lock bar', '2 lock bar']);
});

test('a lease outlasts its request on the card, and an old keep-alive is quiet', async () => {
  const { enter, cards, grantedLease } = openLecture();
  await enter('lease grant 6', 0.2, 1);
  const lease = grantedLease();
  await enter('put b 1', 0.2, 2);
  expect(cards()).toEqual(['1 quiet bar', '2 put']);
  await enter(`lease keep-alive ${lease}`, 0.2, 1);
  expect(cards()).toEqual(['1 lease bar']);
  await enter('put b 2', 5, 2);
  expect(cards()).toEqual(['1 lease quiet', '2 put']);
});

test('the card of a renewal leaves when its lease expires', async () => {
  const { enter, cards, grantedLease } = openLecture();
  await enter('lease grant 6', 0.2, 1);
  await enter(`lease keep-alive --once ${grantedLease()}`, 9, 1);
  expect(cards()).toEqual([]);
});

test('clearing the screen removes the finished cards and the marks, and leaves the programs', async () => {
  const { run, enter, cards, subject } = openLecture();
  await enter('watch a', 0.2, 1);
  await enter('put a 1', 9, 2);
  expect(cards()).toEqual(['1 watch', '2 put']);
  const clearedAt = run.playhead();
  expect(cards(clearedAt)).toEqual(['1 watch quiet']);
  expect(subject(clearedAt)).toMatchObject({ request: undefined, watches: [] });
  run.seek(clearedAt - 1_000);
  expect(cards(clearedAt), 'before the clearing').toEqual(['1 watch', '2 put']);
});

test('a clearing invalidates an earlier frame that differs only in time', async () => {
  const { run, enter } = openLecture();
  await enter('put a 1');
  const earlier = { ...run.frame() };
  const later = { ...earlier, time: earlier.time + 1_000 };
  expect(isLatest(earlier, earlier.time, later.time)).toBe(true);
  expect(isValidAt(earlier, later)).toBe(false);
});

test('a result is current for one further action', async () => {
  const { run, enter } = openLecture();
  await enter('put a 1');
  const at = run.playhead() - 1;
  const seen = [];
  for (const line of ['fault isolate 2', 'get a']) {
    await enter(line);
    seen.push(isCurrent(run.frame(), at));
  }
  expect(seen).toEqual([true, false]);
});

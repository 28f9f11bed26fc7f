/**
 * A watcher's keys come from the responses that it has read, and are compared with the committed store.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { between, createPrng, pick } from '../../src/base/index.ts';
import type { ApiRequest, RangeRequest } from '../../src/engine/server/index.ts';
import { knownKeysAt, type WatchAction } from '../../src/view/index.ts';
import { compaction, get, isolation, put, startChartedRun } from './store/chartedRun.ts';

const RANGE = { key: 'a', rangeEnd: 'e' };
const WATCH = {
  type: 'watch',
  ...RANGE,
  startRevision: 0,
  prevKv: false,
  noPut: false,
  noDelete: false,
  progressNotify: false,
} as const;
const WATCHER = { client: 2, member: 2 };
const del = (key: string): ApiRequest => ({ type: 'deleteRange', key, rangeEnd: '', prevKv: false });

/** a, b and c are 1, at revisions 2 to 4. The watcher plans a watch. */
function start() {
  const run = startChartedRun();
  const watches: WatchAction[] = [{ request: WATCH, text: '', client: 2, call: 999 }];
  for (const key of 'abc') run.ask(put(key, '1'));
  const query = (time = run.run.kernel.now, hidesOutcomes = false) => knownKeysAt(run, time, watches, hidesOutcomes)[0];
  return {
    ...run,
    query,
    list: (options: Partial<RangeRequest> = {}, ms = 200) => run.ask(get('a', { ...RANGE, ...options }), { ...WATCHER, ms }),
    watch(startRevision = 0) {
      watches.push({ request: WATCH, text: '', client: 2, call: run.ask({ ...WATCH, startRevision }, WATCHER) });
    },
    known: (...args: Parameters<typeof query>) =>
      query(...args)
        ?.keys.map(({ key, value = '', mark = '' }) => `${key}${value} ${mark}`.trim())
        .join(),
  };
}

test.each<[Partial<RangeRequest>, string | undefined, string | undefined]>([
  [{}, 'a1,b1,c1', 'b2,c1'],
  [{ limit: 1 }, 'a1,b missing,c missing', 'b2,c1'],
  [{ limit: 1, sortOrder: 'descend' }, 'a missing,b missing,c1', 'a1 deleted,b1 changed,c1'],
  [{ keysOnly: true }, 'a,b,c', 'b,c1'],
  [{ countOnly: true }, undefined, 'a1 deleted,b1 changed,c1'],
  [{ revision: 3 }, 'a1,b1,c missing', 'a1 deleted,b1 changed,c missing'],
  [{ minModRevision: 5 }, 'a missing,b missing,c missing', 'a1 deleted,b2,c1'],
  [{ key: 'x', rangeEnd: '' }, undefined, 'a1 deleted,b1 changed,c1'],
])('a get with %j, as the first and as a later one', (options, first, later) => {
  const { ask, list, known } = start();
  list(options);
  expect(known()).toBe(first);
  list();
  ask(del('a'));
  ask(put('b', '2'));
  list(options);
  expect(known()).toBe(later);
});

test('a watch alone gives only changes, and none after a compaction has cancelled it', () => {
  const { ask, act, watch, known } = start();
  watch();
  ask(put('a', '2'));
  expect(known()).toBe('a2,b missing,c missing');
  act({ type: 'isolateClient', client: 2 });
  for (const request of [put('a', '3'), del('b'), compaction(7)]) ask(request);
  act({ type: 'rejoinClient', client: 2 }, 5_000);
  expect(known()).toBe('a2 changed,c missing');
  expect(known(undefined, true)).toBe('a2');
});

test('a write counts although only crashed members have it', () => {
  const { ask, act, list, known } = start();
  list();
  act(isolation('cut', 2));
  ask(put('a', '2'));
  for (const member of [1, 3]) act({ type: 'crash', member });
  expect(known()).toBe('a1 changed,b1,c1');
});

test('a long list keeps its marked keys, and long values are compared whole', () => {
  const { ask, list, query } = start();
  for (let i = 10; i < 30; i++) ask(put(`d${i}`, 'x'.repeat(500)));
  list();
  ask(put('d29', 'x'.repeat(501)));
  expect(query()).toMatchObject({ count: 23, markedCount: 1, keys: { length: 9 } });
  expect(query()?.keys.at(-1)).toEqual({ key: 'd29', value: `${'x'.repeat(59)}…`, mark: 'changed' });
});

test('under random faults, it equals a client that reads its responses into a map, also in the past', () => {
  const expected = [1, 2, 3, 4].flatMap((seed) => {
    const prng = createPrng(seed, 'knownKeys');
    const { run, notifications, ask, act, wait, list, watch, known } = start();
    const store = new Map([...'abc'].map((key) => [key, '1']));
    let copy = new Map<string, string>();
    let isPaused = false;
    list();
    watch(5);
    const states = Array.from({ length: 60 }, (_, step) => {
      const roll = between(prng, 0, 9);
      const key = pick(prng, [...'abcd']);
      if (roll < 3) {
        ask(put(key, `${step}`));
        store.set(key, `${step}`);
      } else if (roll === 3) {
        ask(del(key));
        store.delete(key);
      } else if (roll === 4) {
        isPaused = !isPaused;
        act({ type: isPaused ? 'pauseClient' : 'resumeClient', client: 2 });
      } else if (roll === 5) act({ type: pick(prng, ['isolateClient', 'rejoinClient'] as const), client: 2 });
      else if (roll === 6) act(isolation(pick(prng, ['cut', 'heal'] as const), 2));
      else if (roll === 7) list({ serializable: true }, 1.5);
      else if (roll === 8) ask(compaction(4 + Math.floor(step / 4)));
      else wait(1_000);
      for (const item of isPaused ? [] : notifications.splice(0)) {
        if (item.type === 'end' && item.outcome.type === 'ok' && item.outcome.response.type === 'range')
          copy = new Map(item.outcome.response.kvs.map((kv) => [kv.key, kv.value]));
        for (const { type, kv } of item.type === 'message' && item.response.type === 'watch' ? item.response.events : [])
          if (type === 'put') copy.set(kv.key, kv.value);
          else copy.delete(kv.key);
      }
      const keys = [...'abcd'].flatMap((each) => {
        const own = copy.get(each);
        const real = store.get(each);
        if (own === undefined) return real === undefined ? [] : `${each} missing`;
        return each + own + (own === real ? '' : real === undefined ? ' deleted' : ' changed');
      });
      return { time: run.kernel.now, text: keys.join() };
    });
    expect(states.map(({ time }) => ({ time, text: known(time) }))).toEqual(states);
    return states.map(({ text }) => text);
  });
  for (const mark of ['missing', 'deleted', 'changed']) expect(expected.join()).toContain(mark);
});

/** Tests the timing and endpoint choice of lease keep-alives, by stepping the keeper manually with a fake clock. */
import { expect, test } from 'vitest';
import { toId64 } from '../../../src/base/index.ts';
import type { Reply } from '../../../src/console/program/effects.ts';
import { createLeaseKeeper, type KeeperEvent, nextKeeperEvent } from '../../../src/console/program/leaseKeepAlive.ts';
import type { ApiError } from '../../../src/engine/server/api/errors.ts';

const SECOND = 1_000_000;
const LEASE = toId64(7n);

/** A response or error for the `asked`th keep-alive (from 1), delivered at a given time. */
interface Answer {
  readonly at: number;
  readonly asked: number;
  readonly error?: ApiError['code'];
  /** The lease's TTL in seconds; 0 = it is gone. Defaults to 30. */
  readonly ttl?: number;
}

/** Returns the keep-alives sent up to a time, as `tenths of a second, endpoint`, and the events reported. */
function drive(endpoints: readonly string[], answers: readonly Answer[], until: number) {
  const keeper = createLeaseKeeper({ endpoints, token: undefined }, LEASE, 9 * SECOND, 0);
  const asked: string[] = [];
  const calls: number[] = [];
  const received: KeeperEvent['type'][] = [];
  const left = [...answers];
  let time = 0;
  while (time < until) {
    const steps = nextKeeperEvent(keeper);
    let step = steps.next({ type: 'done' });
    while (step.done !== true) {
      const effect = step.value;
      let reply: Reply = { type: 'done' };
      if (effect.type === 'now') reply = { type: 'time', at: time };
      else if (effect.type === 'begin') {
        asked.push(`${Math.floor(time / (SECOND / 10))} ${effect.connection.endpoints[0]}`);
        calls.push(effect.call);
      } else if (effect.type === 'receive') {
        const next = left[0];
        const wake = effect.until ?? Number.POSITIVE_INFINITY;
        if (Math.min(next?.at ?? wake, wake) >= until) return { asked, received };
        if (next !== undefined && next.at < wake) {
          left.shift();
          time = next.at;
          const header = { clusterId: LEASE, memberId: LEASE, revision: 1, raftTerm: 1 };
          const outcome =
            next.error === undefined
              ? ({ ok: true, response: { type: 'leaseKeepAlive', header, id: LEASE, ttl: next.ttl ?? 30 } } as const)
              : ({ ok: false, error: { code: next.error } as ApiError } as const); // those used here have a code alone
          reply = { type: 'answer', call: calls[next.asked - 1] ?? 0, outcome };
        } else {
          time = wake;
          reply = { type: 'timedOut' };
        }
      }
      step = steps.next(reply);
    }
    received.push(step.value.type);
  }
  return { asked, received };
}

test('an unanswered keep-alive is repeated twice a second, and each response is reported', () => {
  const answers = [1, 2, 3].map((asked) => ({ at: 1.2 * SECOND + asked, asked }));
  expect(drive(['a'], answers, 9 * SECOND)).toEqual({ asked: ['0 a', '5 a', '10 a'], received: ['renewed', 'renewed', 'renewed'] });
});

test('after an error, the next endpoint is tried half a second later and earlier responses are ignored', () => {
  const answers = [
    { at: 0.7 * SECOND, asked: 1, error: 'learnerNotSupported' },
    { at: 0.8 * SECOND, asked: 2 },
    { at: 1.3 * SECOND, asked: 3 },
  ] as const;
  expect(drive(['a', 'b'], answers, 9 * SECOND)).toEqual({ asked: ['0 a', '5 a', '12 b'], received: ['renewed'] });
});

test('a canceled keep-alive is reported to the program', () => {
  expect(drive(['a'], [{ at: 1, asked: 1, error: 'canceled' }], SECOND / 4).received).toEqual(['answer']);
});

test('an expired lease is reported once, even with several requests in flight', () => {
  const answers = [1, 2, 3].map((asked) => ({ at: 1.2 * SECOND + asked, asked, ttl: 0 }));
  expect(drive(['a'], answers, 9 * SECOND).received).toEqual(['expired']);
});

test('the lease is abandoned if no response ever arrives', () => {
  const { asked, received } = drive(['a'], [], 20 * SECOND);
  expect(received).toEqual(['expired']);
  expect(asked).toHaveLength(20);
});

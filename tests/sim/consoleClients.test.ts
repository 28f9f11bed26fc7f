/** The consoles' callback API: requests become actions, and each notification reaches its caller at its own virtual time. */
import { describe, expect, it } from 'vitest';
import type { ConsoleTarget } from '../../src/console/index.ts';
import { type Action, type ClientNotification, createCallers } from '../../src/sim/index.ts';

const HEADER = { clusterId: '0', memberId: '0', revision: 1, raftTerm: 1 } as never;
const PUT = { type: 'put', key: 'color', value: 'red', lease: '0', prevKv: false, ignoreValue: false, ignoreLease: false } as never;
const CALL_OPTIONS = { endpoints: ['n2:2379', 'n1:2379'], token: undefined } as const;

/** A fake run at `live` that records its actions. */
function openRun(live: number, accepts = true) {
  const actions: Action[] = [];
  const added: string[] = [];
  const callers = createCallers({
    live: () => live,
    act: (action) => accepts && actions.push(action) > 0,
    ordinalOf: (endpoint) => Number(/^n(\d):2379$/.exec(endpoint)?.[1] ?? 0),
    firstCall: 7,
    memberAdded: ({ name }) => added.push(name),
  });
  const target: ConsoleTarget = callers.of(3);
  return { callers, target, acts: actions, added };
}

const end = (time: number, call: number, outcome: Extract<ClientNotification, { type: 'end' }>['outcome']): ClientNotification => ({
  type: 'end',
  time,
  client: 3,
  call,
  outcome,
});

describe('a caller', () => {
  it('sends a call action with its number, endpoints and text, and gets the response at the time of the response', () => {
    const { callers, target, acts } = openRun(100);
    const received: unknown[] = [];
    const handle = target.request({ ...CALL_OPTIONS, request: PUT, timeout: 5 }, (outcome) =>
      received.push([target.now(), outcome.ok]),
    );
    expect(handle.id).toBe(7);
    expect(acts).toMatchObject([{ type: 'call', client: 3, call: 7, endpoints: [2, 1], text: 'put color red', timeout: 5 }]);
    expect([target.now(), callers.isWaiting()]).toEqual([100, true]);
    callers.dispatch([end(90, 7, { type: 'ok', response: { type: 'put', header: HEADER, prevKv: undefined } })], 100);
    expect(received).toEqual([[90, true]]);
    expect([target.now(), callers.isWaiting()]).toEqual([100, false]);
  });

  it('reports failed attempts by address, and a deadline or cancellation by error code', () => {
    const { callers, target } = openRun(0);
    const received: unknown[] = [];
    for (const _ of [7, 8]) {
      target.request(
        { ...CALL_OPTIONS, request: PUT, timeout: 5 },
        (outcome) => received.push(outcome),
        (failed) => received.push(failed.peer),
      );
    }
    const failed = { type: 'failed', time: 1, client: 3, call: 7, error: { code: 'connectionLost' } } as const;
    const timeouts = [end(5, 7, { type: 'timeout' }), end(5, 8, { type: 'canceled' })];
    callers.dispatch([{ ...failed, attempt: 0, peer: 1 }, { ...failed, attempt: 1, peer: 0 }, ...timeouts], 5);
    const [late, canceled] = ['deadlineExceeded', 'canceled'].map((code) => ({ ok: false, error: { code } }));
    expect(received).toEqual(['n1:2379', undefined, late, canceled]);
  });

  it('gets no callback after cancelling, and cancels only once', () => {
    const { callers, target, acts } = openRun(0);
    const handle = target.request({ ...CALL_OPTIONS, request: PUT, timeout: undefined }, () => expect.unreachable());
    handle.cancel();
    handle.cancel();
    callers.dispatch([end(1, 7, { type: 'canceled' })], 1);
    expect(acts.slice(1)).toEqual([{ type: 'cancel', call: 7 }]);
  });

  it('fails immediately if the run accepts no actions', () => {
    const { callers, target } = openRun(0, false);
    const received: unknown[] = [];
    const handle = target.request({ ...CALL_OPTIONS, request: PUT, timeout: undefined }, (outcome) => received.push(outcome));
    const watch = { type: 'snapshot' } as never;
    target.openStream({ ...CALL_OPTIONS, request: watch, requireLeader: true }, (event) => received.push(event));
    expect(received).toEqual([
      { ok: false, error: { code: 'canceled' } },
      { type: 'end', error: { code: 'canceled' } },
    ]);
    expect([handle.id, callers.isWaiting()]).toEqual([undefined, false]);
  });

  it('reports a new member before the response', () => {
    const { callers, target, added } = openRun(0);
    target.request({ ...CALL_OPTIONS, request: { type: 'memberAdd' } as never, timeout: undefined }, () => added.push('answered'));
    const member = { id: '1', name: 'n4', peerUrls: [], clientUrls: [], isLearner: false } as never;
    callers.dispatch([end(1, 7, { type: 'ok', response: { type: 'memberAdd', header: HEADER, member, members: [] } })], 1);
    expect(added).toEqual(['n4', 'answered']);
  });
});

it('sleeps and notifications are in time order, each at its own time', () => {
  const { callers, target } = openRun(100);
  const received: string[] = [];
  const sleep = (duration: number, name: string) => target.sleep(duration, () => received.push(`${name} ${target.now()}`));
  sleep(30, 'second');
  sleep(20, 'first');
  sleep(10, 'never').cancel();
  sleep(50, 'later');
  target.request({ ...CALL_OPTIONS, request: PUT, timeout: 5 }, () => received.push(`answer ${target.now()}`));
  expect([callers.nextWake(0), callers.nextWake(120), callers.nextWake(150)]).toEqual([120, 130, Number.POSITIVE_INFINITY]);
  callers.dispatch([end(125, 7, { type: 'timeout' })], 130);
  expect(received).toEqual(['first 120', 'answer 125', 'second 130']);
});

describe('a resumed command', () => {
  /** Two calls were made before the run was saved; the second never ends. */
  function openResumedRun() {
    const actions: Action[] = [];
    const callers = createCallers({
      live: () => 100,
      act: (action) => actions.push(action) > 0,
      ordinalOf: () => 1,
      firstCall: 7,
      resumed: [4, 5],
    });
    callers.dispatch([end(40, 4, { type: 'timeout' })], 100);
    return { callers, target: callers.of(3), acts: actions };
  }
  const ask = (target: ConsoleTarget, onReply: () => void) =>
    target.request({ ...CALL_OPTIONS, request: PUT, timeout: 5 }, onReply);

  it('reuses its earlier calls, and gets each response at its original time', () => {
    const { callers, target, acts } = openResumedRun();
    const received: string[] = [];
    const record = (what: string) => received.push(`${what} ${target.now()}`);
    const isResumed = callers.resume(3, [4, 5], 30, () => {
      record('begins');
      ask(target, () => {
        record('first');
        target.sleep(20, () => {
          record('slept');
          ask(target, () => record('second'));
        });
      });
    });
    expect([isResumed, target.now(), acts]).toEqual([true, 100, []]);
    callers.dispatch([end(130, 5, { type: 'timeout' })], 140);
    expect(received).toEqual(['begins 30', 'first 40', 'slept 60', 'second 130']);
    expect(ask(target, () => {}).id).toBe(7);
  });

  it('catches up with the original if its timers lag behind', () => {
    const { callers, target, acts } = openResumedRun();
    const received: number[] = [];
    const second = () => target.sleep(200, () => ask(target, () => {}));
    const first = () => ask(target, () => received.push(target.now()) && second());
    const isResumed = callers.resume(3, [4, 5], 35, () => void target.sleep(10, first));
    expect([isResumed, received, acts]).toEqual([true, [40], []]);
  });

  it('cancels the calls that it does not repeat', () => {
    const { callers, target, acts } = openResumedRun();
    const isResumed = callers.resume(3, [4, 5], 30, () => void ask(target, () => {}));
    expect([isResumed, acts]).toEqual([false, [{ type: 'cancel', call: 5 }]]);
  });
});

// The target proxy: calls execute at the other end, watch ids are translated, and open calls end with the subchannel.
import { expect, it } from 'vitest';
import { openRemoteTarget, serveTarget } from '../../src/channel/index.ts';
import type { ConsoleTarget, TargetCall } from '../../src/console/index.ts';
import { connectEnds } from './pair.ts';

const CALL = { endpoints: ['n1:2379'], timeout: undefined, token: undefined };
const settled = () => new Promise((fulfil) => setImmediate(fulfil));

/** A fake cluster that responds only when the test does, and numbers its calls from 41. */
function createCluster() {
  const requests: TargetCall['request'][] = [];
  const cancelled: number[] = [];
  const replies: Parameters<ConsoleTarget['request']>[1][] = [];
  let id = 40;
  const handle = () => {
    const own = ++id;
    return { id: own, cancel: () => void cancelled.push(own) };
  };
  const target: ConsoleTarget = {
    now: () => 7,
    request(call, onReply) {
      requests.push(call.request);
      replies.push(onReply);
      return handle();
    },
    openStream: handle,
    sleep: handle,
  };
  return { target, asked: requests, replies, cancelled };
}

function setUp() {
  const cluster = createCluster();
  const [page, server] = connectEnds();
  page.offer('cluster', (_greeting, subchannel) => serveTarget(cluster.target, subchannel));
  return { ...cluster, page, ...openRemoteTarget(server, 'cluster', undefined) };
}

it('forwards requests and responses, and translates watch ids', async () => {
  const { target, asked, replies, cancelled } = setUp();
  const outcomes: unknown[] = [];
  const request = { type: 'watch', key: 'a', rangeEnd: '' } as never;
  const watch = target.openStream({ ...CALL, request, requireLeader: false }, () => undefined);
  target.request({ ...CALL, request: { type: 'watchProgress', watches: [watch.id ?? 0] } }, (outcome) => outcomes.push(outcome));
  await settled();
  expect(asked).toEqual([{ type: 'watchProgress', watches: [41] }]);
  replies[0]?.({ ok: false, error: { code: 'noLeader' } });
  await settled();
  expect([outcomes, target.now()]).toEqual([[{ ok: false, error: { code: 'noLeader' } }], 7]);
  watch.cancel();
  await settled();
  expect(cancelled).toEqual([41]);
});

it('ends open calls when the channel closes', async () => {
  const { target, cancelled, page } = setUp();
  const outcomes: unknown[] = [];
  const sendRequest = () => target.request({ ...CALL, request: { type: 'health' } as never }, (outcome) => outcomes.push(outcome));
  sendRequest();
  await settled();
  page.close();
  await settled();
  sendRequest();
  expect(cancelled).toEqual([41]);
  expect(outcomes).toEqual([
    { ok: false, error: { code: 'connectionLost' } },
    { ok: false, error: { code: 'connectionRefused' } },
  ]);
});

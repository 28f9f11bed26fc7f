// An external client's requests are queued while the run is paused or shows the past; none is lost or sent twice.
import { expect, it } from 'vitest';
import type { ConsoleTarget, TargetCall } from '../../../../src/console/index.ts';
import { freshScenario } from '../../../../src/sim/index.ts';
import { createClientProxy } from '../../../../src/workers/mainThread/externalClients/clientProxy.ts';

const PORTS = [4001, 4002, 4003, 4004];
const put = (key: string): TargetCall => ({
  endpoints: ['127.0.0.1:4002'],
  request: {
    type: 'put',
    key,
    value: '',
    lease: '0000000000000000',
    prevKv: false,
    ignoreValue: false,
    ignoreLease: false,
  } as never,
  timeout: undefined,
  token: undefined,
});

function setUp() {
  const calls: TargetCall[] = [];
  const answers: ((outcome: { readonly ok: true; readonly response: never }) => void)[] = [];
  const client: ConsoleTarget = {
    now: () => 0,
    request(call, onReply) {
      calls.push(call);
      answers.push(onReply);
      return { id: calls.length, cancel: () => void calls.pop() };
    },
    openStream: () => ({ id: undefined, cancel() {} }),
    sleep: () => ({ id: undefined, cancel() {} }),
  };
  let isOpen = false;
  const proxy = createClientProxy(
    client,
    freshScenario(3, 1),
    PORTS,
    () => isOpen,
    () => undefined,
  );
  const open = () => {
    isOpen = true;
    proxy.flush();
  };
  return { asked: calls, answers, proxy, open };
}

it('sends a queued request once, to the member’s simulated address', () => {
  const { asked, answers, proxy, open } = setUp();
  const received: unknown[] = [];
  proxy.target.request(put('a'), (outcome) => received.push(outcome));
  proxy.target.request(put('b'), (outcome) => received.push(outcome)).cancel();
  expect([asked.length, proxy.pendingCount()]).toEqual([0, 1]);
  open();
  proxy.flush();
  expect(asked.map(({ endpoints }) => endpoints)).toEqual([['n2:2379']]);
  answers[0]?.({ ok: true, response: { type: 'put' } as never });
  expect([received.length, proxy.pendingCount()]).toEqual([1, 0]);
});

it('reports members with their local ports', () => {
  const { answers, proxy, open } = setUp();
  open();
  let received: unknown;
  proxy.target.request(put('a'), (outcome) => {
    received = outcome;
  });
  const member = (clientUrls: readonly string[]) => ({
    id: '1',
    name: '',
    peerUrls: ['http://n4:2380'],
    clientUrls,
    isLearner: false,
  });
  const response = { type: 'memberAdd', member: member(['http://n4:2379']), members: [member(['http://elsewhere:1'])] };
  answers[0]?.({ ok: true, response: response as never });
  expect(received).toEqual({
    ok: true,
    response: { ...response, member: member(['http://127.0.0.1:4004']) },
  });
});

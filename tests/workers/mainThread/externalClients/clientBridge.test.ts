// A run whose request budget is used up pauses, and external clients wait; the run that replaces it answers them. Runs are faked.
// @module-tag long
import { expect, it, vi } from 'vitest';
import { EXTERNAL_CLIENT, openRemoteTarget, TAB } from '../../../../src/channel/index.ts';
import { type ConsoleTarget, rangeRequest } from '../../../../src/console/index.ts';
import { freshScenario, type JournalEntry } from '../../../../src/sim/index.ts';
import { NO_FAULTS } from '../../../../src/view/index.ts';
import { type ClientBridgeState, openClientBridge } from '../../../../src/workers/mainThread/externalClients/clientBridge.ts';
import { MAX_EXTERNAL_REQUESTS } from '../../../../src/workers/mainThread/externalClients/requestBudget.ts';
import type { Run } from '../../../../src/workers/mainThread/runInterface.ts';
import { connectEnds } from '../../../channel/pair.ts';

const GET = rangeRequest('a', '');
const settled = () => new Promise((fulfil) => setImmediate(fulfil));

/** @param requests the number of requests already in its journal */
function runWith(requests: number) {
  const entry = { at: 0, order: 0, action: { type: 'call', request: GET } } as JournalEntry;
  const journal = Array.from({ length: requests }, () => entry);
  const received: unknown[] = [];
  const paused = vi.fn();
  const target = {
    now: () => 0,
    request(call: unknown) {
      received.push(call);
      return { id: 1, cancel() {} };
    },
  };
  const run = {
    scenario: freshScenario(1, 1),
    state: () => ({ phase: 'ready', playing: true, atLive: true, speed: 1 }),
    frame: () => ({ members: [{ health: 'up', ordinal: 1 }], calls: [], faults: NO_FAULTS }),
    journal: () => journal,
    subscribe: () => () => undefined,
    target: () => target as unknown as ConsoleTarget,
    pause: paused,
    setSpeed: () => undefined,
  } as unknown as Run; // no other members are read
  return { run, asked: received, paused };
}

it('makes clients wait when the request budget is used up', async () => {
  vi.stubGlobal(
    'Worker',
    class {
      terminate() {}
    },
  );
  const [page, server] = connectEnds();
  server.offer(TAB, () => ({ onMessage() {}, onEnd() {} }));
  const full = runWith(MAX_EXTERNAL_REQUESTS);
  const next = runWith(0);
  let state: ClientBridgeState | undefined;
  const bridge = openClientBridge(page, full.run, {
    ports: [],
    speed: 1,
    isOpen: () => true,
    wake: () => undefined,
    onChange: (now) => {
      state = now;
    },
  });
  const ask = async () => {
    const { target } = openRemoteTarget(server, EXTERNAL_CLIENT, undefined);
    target.request({ endpoints: [], request: GET, timeout: undefined, token: undefined }, () => undefined);
    await settled();
  };
  await ask();
  expect(state).toMatchObject({ budgetLevel: 'none', waiting: 1 });
  expect(full.asked).toEqual([]);
  expect(full.paused).toHaveBeenCalledOnce();
  bridge.serve(next.run);
  await ask();
  expect(state).toMatchObject({ budgetLevel: 'normal', waiting: 0 });
  expect(next.asked).toHaveLength(1);
  bridge.close();
});

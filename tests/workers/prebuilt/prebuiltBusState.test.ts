/**
 * A bus that resumes from the prebuilt state behaves exactly like one that simulated the opening sequence.
 *
 * @module-tag long
 */
import { wrap } from 'comlink';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { MAX_RUN_ROWS } from '../../../src/sim/index.ts';
import { startBus } from '../../../src/workers/bus/bus.ts';
import { PREBUILT_BATCH } from '../../../src/workers/prebuilt/prebuiltBatch.ts';
import {
  type AdvanceRequest,
  type Batch,
  type BusControl,
  type BusStartState,
  FROM_PREBUILT,
} from '../../../src/workers/shared/protocol.ts';
import { DEFAULT_RUN, freshRunSetup } from '../../../src/workers/shared/runSetup.ts';

const FIRST = freshRunSetup(DEFAULT_RUN.members, DEFAULT_RUN.seed);
const ports: MessagePort[] = [];

// Members get workers of their own a second later.
beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout'] }));
afterEach(() => {
  for (const port of ports.splice(0)) port.close();
});

function noWorker(): never {
  throw new Error('an opening is played in the bus itself');
}

/** Returns each advance's batch, and the members' final digests. */
async function play(from: BusStartState | undefined, goals: readonly number[]) {
  const control = new MessageChannel();
  const rows = new MessageChannel();
  ports.push(control.port1, rows.port1);
  startBus(noWorker)({ control: control.port2, rows: rows.port2 });
  const bus = wrap<BusControl>(control.port1);
  const { scenario, journal, pacing, openAt } = FIRST;
  // Requested before the bus has started, as the page does.
  const first = advance(goals[0] ?? 0);
  await bus.start(scenario, journal, { pacing, openAt, maxRows: MAX_RUN_ROWS }, from);
  const batches = [await first];
  for (const goal of goals.slice(1)) batches.push(await advance(goal));
  return { batches, digests: await bus.digests() };

  function advance(until: number): Promise<Batch> {
    return new Promise((resolve) => {
      rows.port1.onmessage = (event: MessageEvent<Batch>) => resolve(event.data);
      rows.port1.postMessage({ until, stop: undefined } satisfies AdvanceRequest);
    });
  }
}

it('it sends exactly the same batches', async () => {
  const later = [FIRST.openAt + 30_000, FIRST.openAt + 200_000, FIRST.openAt + 3_000_000];
  const played = await play(undefined, [FIRST.openAt, ...later]);
  const resumed = await play(FROM_PREBUILT, later);
  expect(played.batches[0]).toEqual(PREBUILT_BATCH);
  expect(resumed.batches).toEqual(played.batches.slice(1));
  expect(resumed.batches.every((batch) => batch.rows.count > 0)).toBe(true);
  expect(resumed.digests).toEqual(played.digests);
});

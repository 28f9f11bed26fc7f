/** The clients of the request-and-reply workers, over comlink: superseded requests, progress and failures. */
import { expect, it } from 'vitest';
import type { Figure } from '../../src/figures/index.ts';
import { startExhibitClient } from '../../src/workers/exhibitClient.ts';
import type { ExhibitTask } from '../../src/workers/exhibits/exhibitWorker.ts';
import { createRequestClient, type RequestOutcome } from '../../src/workers/requestClient.ts';
import type { Services } from '../../src/workers/services.ts';
import type { ServiceRole } from '../../src/workers/shared/protocol.ts';
import { type InlineService, startInlineService } from './inlineService.ts';

const POSSIBLE: Figure = { logs: [[1]] };
const IMPOSSIBLE: Figure = { logs: [[2, 1]] };

function setUp<Role extends ServiceRole>(role: Role) {
  const workers: InlineService[] = [];
  const progress: Services[Role]['progress'][] = [];
  const client = createRequestClient(role, () => {
    const worker = startInlineService(role);
    workers.push(worker);
    return worker;
  });
  const request = (input: Services[Role]['input']) =>
    new Promise<RequestOutcome<Role>>((onOutcome) =>
      client.request(input, { onOutcome, onProgress: (each) => progress.push(each) }),
    );
  return { client, workers, progress, request, terminated: () => workers.map(({ isTerminated }) => isTerminated) };
}

it('ends a superseded request, drops its answer, and reuses an idle worker', async () => {
  const { client, request, terminated } = setUp('figure');
  await request(POSSIBLE);
  const superseded: unknown[] = [];
  client.request(POSSIBLE, { onOutcome: (outcome) => superseded.push(outcome) });
  expect(await request(IMPOSSIBLE)).toMatchObject({ ok: true, value: { possible: false } });
  client.cancel();
  expect(await request(POSSIBLE)).toMatchObject({ ok: true, value: { possible: true } });
  expect([superseded, terminated()]).toEqual([[], [true, false]]);
});

it('reports a worker that has not loaded, and starts another for the next request', async () => {
  const { workers, request, terminated } = setUp('figure');
  const error = { failure: 'figure: not loaded', isMissing: true };
  const first = request(POSSIBLE);
  workers[0]?.onmessage?.(new MessageEvent('message', { data: error }));
  expect(await first).toEqual({ ok: false, error });
  expect(await request(IMPOSSIBLE)).toMatchObject({ value: { possible: false } });
  expect(terminated()).toEqual([true, false]);
});

it('reports an exception of the service, and ends its worker', async () => {
  const { request, terminated } = setUp('figure');
  const outcome = await request({} as Figure); // invalid on purpose
  expect(outcome).toEqual({ ok: false, error: { failure: expect.stringMatching(/^TypeError: /), isMissing: false } });
  expect(terminated()).toEqual([true]);
});

it('passes on all progress before the reply', { tags: 'long' }, async () => {
  const { progress, request } = setUp('search');
  const options = { unsafe: ['no-fsync'], seed: 1 } as const;
  const batch = await request({ ...options, type: 'batch', first: 1, count: 100 });
  if (!batch.ok || batch.value.type !== 'batch' || batch.value.find === undefined) expect.fail('no counterexample');
  const shrunk = await request({ ...options, type: 'shrink', found: batch.value.find.found });
  expect(shrunk).toEqual({ ok: true, value: { ...progress.at(-1), type: 'shrunk' } });
});

it('runs an exhibit’s first and latest task in one worker', async () => {
  const { client, terminated } = setUp('exhibit');
  const values: string[] = [];
  await new Promise<void>((resolve, reject) => {
    const exhibit = startExhibitClient<Extract<ExhibitTask, { type: 'putAndGet' }>>(
      ({ value }) => {
        values.push(value);
        if (value !== '3') return;
        exhibit.dispose();
        resolve();
      },
      reject,
      client,
    );
    for (const value of ['1', '2', '3']) exhibit.run({ type: 'putAndGet', key: 'a', value });
  });
  expect([values, terminated()]).toEqual([['1', '3'], [true]]);
});

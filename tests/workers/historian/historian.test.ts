/** A historian that starts from a checkpoint answers queries about later times at once, and holds the others until the backfill. */
import { wrap } from 'comlink';
import { expect, it, onTestFinished } from 'vitest';
import { freshScenario, SECOND } from '../../../src/sim/index.ts';
import { startHistorian } from '../../../src/workers/historian/historian.ts';
import type { HistorianControl } from '../../../src/workers/shared/protocol.ts';

function connect() {
  const { port1, port2 } = new MessageChannel();
  onTestFinished(() => port1.close());
  startHistorian({ control: port2 });
  return wrap<HistorianControl>(port1);
}

it('holds the queries that need the part before its checkpoint', { tags: 'long' }, async () => {
  const scenario = freshScenario(1, 5);
  const whole = connect();
  const resumed = connect();
  await whole.start(scenario);
  await whole.replay([], 3 * SECOND);
  await resumed.start(scenario, await whole.checkpointAt(2 * SECOND, []));
  await resumed.replay([], 3 * SECOND);

  const queries: [string, number, unknown[]][] = [
    ['digests', SECOND, []],
    ['resultDigest', 3 * SECOND, []],
    ['logLines', 3 * SECOND, [1, { level: 'debug', text: '' }]],
  ];
  let answered = 0;
  const pending = queries.map((query) => resumed.query(...query).finally(() => answered++));
  const checkpoint = resumed.checkpointAt(SECOND, []).finally(() => answered++);
  expect(await resumed.query('digests', 3 * SECOND, [])).toEqual(await whole.query('digests', 3 * SECOND, []));
  expect(answered).toBe(0);

  await resumed.backfill([], 2 * SECOND);
  expect(await Promise.all(pending)).toEqual(await Promise.all(queries.map((query) => whole.query(...query))));
  expect((await checkpoint).hash).toBe((await whole.checkpointAt(SECOND, [])).hash);
});

it('rejects a name that is not in the table', async () => {
  const historian = connect();
  await historian.start(freshScenario(1, 5));
  await expect(historian.query('toString', 0, [])).rejects.toThrow('unknown history query: toString');
});

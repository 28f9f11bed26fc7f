/** Violations reach the main thread unasked, and the historian reports them for any time, also in a run that was resumed. */
import { wrap } from 'comlink';
import { expect, onTestFinished, test, vi } from 'vitest';
import { advanceInline, createInlineRun, initialStoreOf, packRows, SECOND, traceDigest } from '../../../src/sim/index.ts';
import { startHistorian } from '../../../src/workers/historian/historian.ts';
import { openPageRun } from '../../../src/workers/mainThread/runImplementation.ts';
import type { HistorianControl } from '../../../src/workers/shared/protocol.ts';
import { WAIT_TIMEOUT_MS } from '../../scale.ts';
import { crash, journalOf, POWER_CUT, play, restart, type Script, scenarioWith, write } from '../../sim/checkers/monitoredRun.ts';

const scenario = scenarioWith(['no-fsync']);
const script: Script = [...POWER_CUT, [6, write(2, 'y', '1')], [6.5, crash(3), restart(3)]];
const journal = journalOf(script);
const between = (from: number, to: number) => journal.filter(({ at }) => at >= from * SECOND && at < to * SECOND);

function connect() {
  const { port1, port2 } = new MessageChannel();
  onTestFinished(() => port1.close());
  startHistorian({ control: port2 });
  return wrap<HistorianControl>(port1);
}

test('a paused run publishes its violations, and answers for the playhead', async () => {
  const cluster = createInlineRun(scenario, { journal });
  const run = openPageRun(
    { scenario, journal, openAt: 3 * SECOND, nextCall: 3, exampleCalls: 0, pacing: 'horizons' },
    () => ({ postMessage: startHistorian, terminate() {} }) as unknown as Worker, // the historian's client uses no other method
    ({ onBatch }) => ({
      start: async () => initialStoreOf(scenario),
      async advance(until) {
        const { rows, ...rest } = advanceInline(cluster, until);
        onBatch({ now: until, rows: packRows(rows), hash: traceDigest(cluster.kernel.hash), ...rest });
      },
      act() {},
      withdrawExamples() {},
      whenActionsRecorded: async () => {},
      isBusy: () => false,
      digests: async () => [],
      abandonAdvances() {},
      dispose() {},
    }),
  );
  onTestFinished(run.dispose);
  await run.advanceTo(6 * SECOND);
  const { violations, report } = play(scenario, script, 6);
  expect(violations.map(({ rule }) => rule)).toContain('lostWrite');
  await vi.waitFor(() => expect(run.state().violations).toEqual(violations), { timeout: WAIT_TIMEOUT_MS });
  expect((await run.query('invariants', 6 * SECOND)).invariants.slice(0, 7)).toEqual(report.invariants.slice(0, 7));
  expect((await run.query('invariants', 3 * SECOND)).invariants.flatMap((each) => each.violations)).toEqual([]);
});

test('a resumed run finds the violations before its checkpoint, during its backfill, and after it', async () => {
  const whole = connect();
  const resumed = connect();
  await whole.start(scenario);
  await whole.replay(between(0, 4), 4 * SECOND);
  await resumed.start(scenario, await whole.checkpointAt(3.5 * SECOND, []));
  expect((await resumed.replay([], 6 * SECOND)).update).toEqual({});
  expect((await resumed.backfill(between(0, 4), 3.5 * SECOND)).update.violations).toEqual(play(scenario, script, 6).violations);
  expect((await resumed.replay(between(6, 7), 7 * SECOND)).update.violations).toEqual(play(scenario, script, 7).violations);
  expect((await resumed.replay([], 8 * SECOND)).update).toEqual({});
});

/**
 * The background workload in the simulation: its requests, its determinism, the checkers and the event log.
 *
 * @module-tag long
 */
import { expect, it } from 'vitest';
import { below, createPrng } from '../../src/base/index.ts';
import { runExperiment } from '../../src/cli/sim/executePlan.ts';
import {
  type Action,
  advanceInline,
  cloneInlineRun,
  createHistory,
  createInlineRun,
  deserializeCluster,
  eventLogOf,
  freshScenario,
  type JournalEntry,
  MILLISECOND,
  ROW_KIND,
  replayHistory,
  type SchedulingMode,
  SECOND,
  serializeCluster,
  traceDigest,
  workloadCallText,
} from '../../src/sim/index.ts';
import { createEventQueue, pushEvent, removeFirstEvent } from '../../src/sim/kernel/eventQueue.ts';
import { requestReport } from '../../src/view/requests/index.ts';
import { ask, createLedCluster, leaderOf, pass, put } from './support.ts';

const scenario = freshScenario(3, 1);
const workload = (rate: number, reads = 50, keys = 3): Action => ({ type: 'workload', rate, reads, keys });
const journalOf = (...script: readonly (readonly [seconds: number, action: Action])[]): JournalEntry[] =>
  script.map(([seconds, action], order) => ({ at: seconds * SECOND, order, action }));

const FAULT_JOURNAL = journalOf(
  [2, workload(30)],
  [3, { type: 'crash', member: 1 }],
  [3.5, { type: 'pause', member: 2 }],
  [4, workload(20, 20)],
  [6, { type: 'resume', member: 2 }],
  [6, { type: 'restart', member: 1 }],
  [9, workload(0)],
);

it('sends its rate in every second, with its share of reads and its keys, until it is changed or stopped', () => {
  const journal = journalOf([3, workload(70, 25)], [5, workload(7, 100, 1)], [6, workload(0)]);
  const { notifications, rows } = advanceInline(createInlineRun(scenario, { journal }), 8 * SECOND);
  const begins = notifications.filter((item) => item.type === 'begin');
  const inSecond = (second: number) => begins.filter(({ time }) => Math.floor(time / SECOND) === second);
  expect([2, 3, 4, 5, 6].map((second) => inSecond(second).length)).toEqual([0, 70, 70, 7, 0]);
  const first = begins.slice(0, 140).map(({ action }) => action);
  expect(first.filter(({ request }) => request.type === 'range').length / 140).toBeCloseTo(0.25, 0.7);
  expect(new Set(first.map(({ text }) => text.split(' ')[1]))).toEqual(new Set(['load/1', 'load/2', 'load/3']));
  expect(new Set(first.map(({ endpoints }) => endpoints[0])).size).toBe(3);
  expect(new Set(inSecond(5).map(({ action }) => action.text))).toEqual(new Set(['get load/1']));
  expect(notifications.filter((item) => item.type === 'end' && item.outcome.type === 'ok')).toHaveLength(147);
  const texts = rows.filter(({ kind }) => kind === ROW_KIND.call).map(({ ref, index }) => workloadCallText(ref, index));
  expect(texts).toEqual(begins.map(({ action }) => action.text));
});

it('gives the same trace with either pacing, in any steps, and from copies and checkpoints', () => {
  const digestOf = (pacing: SchedulingMode, step: number) => {
    let run = createInlineRun(scenario, { journal: FAULT_JOURNAL, pacing });
    while (run.kernel.now < 10 * SECOND) {
      const original = run;
      run = cloneInlineRun(original);
      if (step === SECOND) {
        advanceInline(original, original.kernel.now + 100 * MILLISECOND);
        run = deserializeCluster(structuredClone(serializeCluster(run)), scenario, FAULT_JOURNAL);
      }
      advanceInline(run, Math.min(10 * SECOND, run.kernel.now + step));
    }
    return traceDigest(run.kernel.hash);
  };
  const expected = digestOf('oneByOne', 10 * SECOND);
  expect([digestOf('horizons', SECOND), digestOf('horizons', 277_777)]).toEqual([expected, expected]);
});

it('decides a race between a response and its deadline the same way with either pacing', () => {
  const digestOf = (pacing: SchedulingMode) => {
    const cluster = createLedCluster(3, { pacing });
    for (let timeout = 20 * MILLISECOND; timeout < 28 * MILLISECOND; timeout += 100) {
      ask(cluster, put('k', 'v'), [leaderOf(cluster)], { timeout });
      pass(cluster, 40 * MILLISECOND);
    }
    return traceDigest(cluster.run.kernel.hash);
  };
  expect(digestOf('horizons')).toBe(digestOf('oneByOne'));
});

it('hands its requests to the checkers, which read its writes back', () => {
  const { counts, violations } = runExperiment({ scenario, journal: FAULT_JOURNAL, healedAt: 9 * SECOND, nextCall: 1 });
  expect(violations).toEqual([]);
  expect(counts.calls).toBe(160);
  expect(counts.unanswered).toBeGreaterThan(10);
  expect(counts.readBack).toBe(3 * counts.writesAnswered);
  expect(counts.writesAnswered).toBeGreaterThan(20);
});

it('has its requests in the event log, caused by its action', () => {
  const journal = journalOf([3, workload(5, 0)]);
  const history = createHistory(scenario);
  replayHistory(history, journal, 5 * SECOND);
  const { call = 0 } = advanceInline(createInlineRun(scenario, { journal }), 5 * SECOND).notifications[0] ?? {};
  const events = eventLogOf(history).eventsOfCall(call, 5 * SECOND);
  expect(events[0]).toMatchObject({ kind: 'timer', timer: 'workload', cause: { id: 'action:0' } });
  expect(events[1]).toMatchObject({ kind: 'request', cause: { id: events[0]?.id } });
  expect(requestReport(history, 5 * SECOND, call)).toMatchObject({ state: 'ok', workloadCall: { call }, entry: {} });
});

it('takes the events of an inbox in order', () => {
  const prng = createPrng(1, 'inbox');
  const events = Array.from({ length: 200 }, (_, sequence) => ({ time: below(prng, 20), source: below(prng, 3), sequence }));
  const queue = createEventQueue<(typeof events)[number]>();
  for (const event of events) pushEvent(queue, event);
  const taken = events.map(() => {
    const [first] = queue.heap;
    removeFirstEvent(queue);
    return first;
  });
  expect(taken).toEqual(createEventQueue(events).heap);
});

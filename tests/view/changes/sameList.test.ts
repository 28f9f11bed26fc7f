/**
 * The list of changes is a function of the run and the playhead, and each of its rows keeps its text.
 *
 * @module-tag long
 */
import { isDeepStrictEqual } from 'node:util';
import { expect, test } from 'vitest';
import { below, createPrng, pack, pick, unpack } from '../../../src/base/index.ts';
import { ENGLISH, formatChangeRow, formatNow, loadMessages } from '../../../src/i18n/index.ts';
import { advanceInline, createInlineRun, MILLISECOND, packRows, type Scenario, SECOND } from '../../../src/sim/index.ts';
import {
  appendBackfill,
  changeRowsOf,
  createBackfill,
  createFrameBuilder,
  createRecording,
  createTimelineBuilder,
  createViewCheckpoint,
  createViewCheckpointContext,
  type Frame,
  type FrameBuilder,
  finishBackfill,
  type Increment,
  nowOf,
  project,
  record,
  restoreRecording,
  updateViewCheckpoint,
  type ViewCheckpoint,
} from '../../../src/view/index.ts';
import { seedsOf } from '../../scale.ts';
import type { RecordedRun } from './randomRuns.ts';
import { sharedRun } from './sharedRuns.ts';

const LANGUAGES = [ENGLISH, await loadMessages('zh')];
const UNTAUGHT =
  /quorum|voter|pre-?vote|ReadIndex|no-op|\backs?\b|index|a snapshot|joint|steps? down|\bticks?\b|proposal|election timeout|Figure 2|votedFor|索引|快照|联合共识|选举超时|提案/i;

const createView = (scenario: Scenario) => createFrameBuilder(createRecording(scenario.members, scenario));

function listOf(frame: Frame) {
  const { changeList, oldData, leases } = frame;
  const texts = new Map(changeRowsOf(frame).rows.map((row) => [row.id, formatChangeRow(ENGLISH, row)]));
  return { changeList, oldData, leases, texts, now: formatNow(ENGLISH, nowOf(frame)) };
}

/** Plays the run live in steps of random sizes, many of which end at the instant of a row. It takes a checkpoint at each stop. */
function play({ scenario, journal, rows, end }: RecordedRun) {
  const prng = createPrng(scenario.seed, 'playheads');
  const drawn = Array.from({ length: 120 }, () => pick(prng, rows).time + pick(prng, [0, 1, 1, below(prng, 300 * MILLISECOND)]));
  const run = createInlineRun(scenario, { journal });
  const view = createView(scenario);
  const checkpoint = createViewCheckpoint(scenario.members);
  const context = createViewCheckpointContext(checkpoint, scenario, (order) => journal[order]?.action);
  const stops = [...new Set([...drawn, end])].filter((live) => live > SECOND / 10 && live <= end).sort((a, b) => a - b);
  return stops.map((live, i) => {
    const released = advanceInline(run, live);
    const increment: Increment = { ...released, rows: packRows(released.rows) };
    record(view.recording, increment, live);
    updateViewCheckpoint(checkpoint, released, context);
    const saved = i % 40 === 20 ? (unpack(pack([checkpoint]))(0) as ViewCheckpoint) : undefined; // it was packed as one
    const frame = project(view, live - 1);
    return {
      live,
      increment,
      saved,
      done: run.kernel.done,
      list: listOf(frame),
      rows: changeRowsOf(frame).rows,
      now: nowOf(frame),
    };
  });
}

test.each(seedsOf(2, [2, 77, 84]))('seed %i has one list, however the playhead gets there', (seed) => {
  const recorded = sharedRun(seed);
  const { scenario, journal, end } = recorded;
  const stops = play(recorded);
  const prng = createPrng(seed, 'seeks');
  const expectSame = (view: FrameBuilder, some: typeof stops, how: string) => {
    for (const { live, list } of some) {
      const shown = listOf(project(view, live - 1));
      if (!isDeepStrictEqual(shown, list)) expect(shown, `${how} at ${live - 1}`).toEqual(list);
    }
  };
  const someOf = (all: typeof stops) => Array.from({ length: 2 }, () => pick(prng, all));

  const whole = createView(scenario);
  const released = advanceInline(createInlineRun(scenario, { journal }), end);
  record(whole.recording, { ...released, rows: packRows(released.rows) }, end);
  expectSame(whole, stops.slice(-1), 'in one step');
  expectSame(whole, stops, 'with the future recorded');
  expectSame(whole, someOf(stops), 'seeking');

  for (const [i, { saved, live, done }] of stops.entries()) {
    if (saved === undefined) continue;
    const view = createView(scenario);
    restoreRecording(view, createTimelineBuilder(scenario.members), saved, journal.slice(0, done), live);
    expectSame(view, stops.slice(i, i + 1), 'restored');
    for (const later of stops.slice(i + 1)) record(view.recording, later.increment, later.live);
    expectSame(view, [...someOf(stops.slice(i)), ...stops.slice(-1)], 'after restoring');
    const backfill = createBackfill(scenario.members);
    for (const { increment } of stops.slice(0, i + 1)) appendBackfill(backfill, increment.rows, view);
    finishBackfill(view, backfill);
    expectSame(view, someOf(stops), 'after the backfill');
  }

  const texts = new Map<number, string>();
  for (const { rows, live, now } of stops) {
    for (const row of rows) {
      // An action takes in the equal faults of the same millisecond.
      if (row.type === 'action' && live - row.at <= MILLISECOND) continue;
      const text = formatChangeRow(ENGLISH, row);
      expect(text, `row ${row.id} at ${live - 1}`).toBe(texts.get(row.id) ?? text);
      if (texts.has(row.id)) continue;
      texts.set(row.id, text);
      for (const messages of LANGUAGES) {
        const simple = formatChangeRow(messages, row, true);
        for (const each of [formatChangeRow(messages, row), simple])
          expect(each).not.toMatch(/^$|undefined|NaN|Infinity|\[object|\bn0\b/);
        // An action, a message type and a switch have the names by which the user chose them, and an error is quoted from etcd.
        if (row.type === 'change')
          expect(simple.replace(/Msg\w+|applied-index-without-data|raft proposal dropped/g, '')).not.toMatch(UNTAUGHT);
      }
    }
    for (const messages of LANGUAGES) expect(formatNow(messages, now).join()).not.toMatch(/undefined|NaN|Infinity|\[object/);
  }
});

/** Starts and crashes in one instant, whose trace rows are not in the order of the actions. */
import { expect, it } from 'vitest';
import { actInline, advanceInline, createInlineRun, freshScenario, MILLISECOND, packRows } from '../../src/sim/index.ts';
import {
  createFrameBuilder,
  createRecording,
  createTimelineBuilder,
  project,
  record,
  updateTimeline,
} from '../../src/view/index.ts';

/** How n2 is shown after it has crashed, and these actions followed in one later instant. */
function shownAfter(...types: readonly ('crash' | 'restart')[]) {
  const log = { terms: [1, 1, 2], term: 2, vote: 0, commit: 2 };
  const run = createInlineRun({ ...freshScenario(3, 1), logs: { 1: log, 2: log, 3: log } });
  const recording = createRecording(3);
  for (const actions of [[], ['crash'] as const, types]) {
    for (const type of actions) actInline(run, { type, member: 2 });
    const released = advanceInline(run, run.kernel.now + 10 * MILLISECOND);
    record(recording, { ...released, rows: packRows(released.rows) }, run.kernel.now);
  }
  const member = project(createFrameBuilder(recording), run.kernel.now - 1).members[1];
  const lane = updateTimeline(createTimelineBuilder(3), recording).segments.findLast((segment) => segment.member === 2);
  return { health: member?.health, hasTimer: member?.timerAt !== 0, end: member?.log.end, lane: lane?.role };
}

it('a member that is started and crashed is down, and keeps the log on its disk', () => {
  expect(shownAfter('restart', 'crash')).toEqual({ health: 'stopped', hasTimer: false, end: 4, lane: 'stopped' });
});

it('a member that is started, crashed and started again is running', () => {
  expect(shownAfter('restart', 'crash', 'restart')).toEqual({ health: 'up', hasTimer: true, end: 4, lane: 'follower' });
});

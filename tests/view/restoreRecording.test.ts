/**
 * A recording restored from a view checkpoint shows the same frames, timeline, entry texts and keys as a complete one. After the
 * backfill it shows the past as well.
 *
 * @module-tag long
 */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { pack, unpack } from '../../src/base/index.ts';
import { FAULT_KINDS, planRun } from '../../src/cli/sim/randomPlan.ts';
import { advanceInline, createInlineRun, packRows, SECOND } from '../../src/sim/index.ts';
import {
  appendBackfill,
  createBackfill,
  createFrameBuilder,
  createRecording,
  createTimelineBuilder,
  createViewCheckpoint,
  createViewCheckpointContext,
  type Frame,
  finishBackfill,
  type Increment,
  project,
  record,
  restoreRecording,
  resultOf,
  updateTimeline,
  updateViewCheckpoint,
  type ViewCheckpoint,
} from '../../src/view/index.ts';
import { scaled } from '../scale.ts';

const STRIDE = SECOND / 4;

function createView() {
  const recording = createRecording(5);
  return { recording, frameBuilder: createFrameBuilder(recording), timeline: createTimelineBuilder(5) };
}

/** A frame's content without its change counters. */
function summaryOf(frame: Frame): unknown {
  const results = [...frame.callIndex.byCall.keys()].map((call) => resultOf(frame, call));
  return {
    ...frame,
    phaseTable: undefined, // a checkpoint's own operations are in its fold
    callIndex: results,
    committed: frame.committed.end,
    members: frame.members.map((member) => ({ ...member, log: member.log.end })),
  };
}

test('a view checkpoint replaces all rows before it', async () => {
  await fc.assert(
    fc.property(fc.nat(1_000), fc.nat(40), (seed, stop) => {
      const options = { members: 5, duration: 8 * SECOND, clients: 3, rate: 60 };
      const plan = planRun({ ...options, seed, faults: new Set(FAULT_KINDS) });
      const run = createInlineRun(plan.scenario, { journal: plan.journal });
      const whole = createView();
      const liveCheckpoint = createViewCheckpoint(5);
      const context = createViewCheckpointContext(liveCheckpoint, plan.scenario, (order) => plan.journal[order]?.action);
      const increments: (Increment & { now: number })[] = [];
      const later = createView();
      for (let i = 0; i < 44; i++) {
        if (i === stop) {
          const checkpoint = unpack(pack([liveCheckpoint]))(0) as ViewCheckpoint;
          const { now } = run.kernel;
          restoreRecording(later.frameBuilder, later.timeline, checkpoint, plan.journal.slice(0, run.kernel.done), now);
          expect(updateTimeline(later.timeline, later.recording)).toEqual(updateTimeline(whole.timeline, whole.recording));
          expect(summaryOf(project(later.frameBuilder, now))).toEqual(summaryOf(project(whole.frameBuilder, now)));
        }
        const released = advanceInline(run, run.kernel.now + STRIDE);
        updateViewCheckpoint(liveCheckpoint, released, context);
        const increment = { ...released, rows: packRows(released.rows), now: run.kernel.now };
        increments.push(increment);
        for (const { recording } of i < stop ? [whole] : [whole, later]) record(recording, increment, run.kernel.now);
      }
      const end = run.kernel.now;
      const moments = [end, end - 2 * SECOND, stop * STRIDE, end - SECOND];
      for (const at of moments.filter((at) => at >= stop * STRIDE)) {
        expect(summaryOf(project(later.frameBuilder, at))).toEqual(summaryOf(project(whole.frameBuilder, at)));
      }
      expect(updateTimeline(later.timeline, later.recording)).toEqual(updateTimeline(whole.timeline, whole.recording));
      const missing = createBackfill(5);
      for (const { rows } of increments.slice(0, stop)) appendBackfill(missing, rows, later.frameBuilder);
      finishBackfill(later.frameBuilder, missing);
      expect(later.frameBuilder.keyframes.length).toBeGreaterThan(stop > 0 ? 1 : 0);
      for (const at of [0, end / 2, end / 3, end, stop * STRIDE]) {
        expect(summaryOf(project(later.frameBuilder, at))).toEqual(summaryOf(project(whole.frameBuilder, at)));
      }
    }),
    { numRuns: scaled(1) },
  );
});

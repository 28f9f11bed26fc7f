/** The page under a background workload: speed, headline and Now stay stable, and the chart's samples are right. */
import { expect, it } from 'vitest';
import { faultsOfLine, parseFaultLine } from '../../src/runs/faults/text.ts';
import {
  type Action,
  actInline,
  advanceInline,
  createInlineRun,
  freshScenario,
  leaderInline,
  MILLISECOND,
  packRows,
  SECOND,
  workloadCallStart,
} from '../../src/sim/index.ts';
import { activeFaultsOf, undoFault } from '../../src/view/fold/faults/table.ts';
import {
  createFrameBuilder,
  createRecording,
  createTimelineBuilder,
  explain,
  followedKey,
  nowOf,
  project,
  record,
  STOP_WORKLOAD,
  speedModeOf,
  updateTimeline,
} from '../../src/view/index.ts';
import { restoreRecording } from '../../src/view/restoreRecording.ts';
import { isSettled } from '../../src/view/selectors/pendingWork.ts';
import { createViewCheckpoint, createViewCheckpointContext, updateViewCheckpoint } from '../../src/view/viewCheckpoint.ts';
import { put } from '../sim/support.ts';

const WORKLOAD = { type: 'workload', rate: 40, reads: 50, keys: 10 } as const;
const USER_PUT: Action = {
  type: 'call',
  client: 1,
  call: 1,
  endpoints: [1],
  request: put('k', 'v'),
  timeout: 5 * SECOND,
  requireLeader: false,
  text: 'put k v',
};

/** The workload starts at 3 s, the user writes at 5 s, and from 6 s on the leader's messages take too long. */
function recordRun() {
  const journal = [WORKLOAD, USER_PUT].map((action, order) => ({ at: (3 + 2 * order) * SECOND, order, action }));
  const run = createInlineRun(freshScenario(3, 1), { journal });
  const recording = createRecording(3);
  const outputs = [advanceInline(run, 6 * SECOND)];
  for (const member of [1, 2, 3])
    if (member !== leaderInline(run)) actInline(run, { type: 'slow', links: [[leaderInline(run), member]], latency: 9 * SECOND });
  outputs.push(advanceInline(run, 9 * SECOND));
  for (const output of outputs) record(recording, { ...output, rows: packRows(output.rows) }, 9 * SECOND);
  return { run, recording, outputs, frames: createFrameBuilder(recording) };
}

const { run, recording, outputs, frames } = recordRun();

it('keeps real time, one headline and one Now while the workload is served', () => {
  const seen = new Set<string>();
  for (let time = 3.1 * SECOND; time < 5 * SECOND; time += 7 * MILLISECOND) {
    const frame = project(frames, time);
    seen.add(JSON.stringify([speedModeOf(frame), explain(frame), isSettled(frame), nowOf(frame), frame.calls]));
  }
  expect([...seen]).toHaveLength(1);
  expect(speedModeOf(frames.frame)).toBe('wait');
});

it('follows the user’s own request, and shows the workload’s entries once they are late', () => {
  const frame = project(frames, 5 * SECOND + 15 * MILLISECOND);
  expect(speedModeOf(frame)).toBe('decide');
  expect(explain(frame).activity).toMatchObject({ command: 'put' });
  expect(isSettled(project(frames, 6.6 * SECOND))).toBe(false);
  expect(speedModeOf(frames.frame)).toBe('wait');
});

it('keeps showing the user’s key on the stage, and one of its own until there is one', () => {
  expect([4, 4.5, 5.5, 8.9].map((seconds) => followedKey(project(frames, seconds * SECOND)))).toEqual([
    'load/1',
    'load/1',
    'k',
    'k',
  ]);
});

it('counts successes, errors and latency by second, also after a checkpoint', () => {
  const timeline = updateTimeline(createTimelineBuilder(3), recording);
  expect(timeline.events.slice(0, 2).map(({ kind }) => kind)).toEqual(['workload', 'call']);
  const latencies = outputs[0]?.notifications.flatMap(({ type, time, call }) =>
    type === 'end' && Math.floor(time / SECOND) === 4 ? time - workloadCallStart(call) : [],
  );
  expect(timeline.workload?.[1]).toEqual({
    second: 4,
    ok: latencies?.length,
    errors: 0,
    totalLatency: latencies?.reduce((sum, latency) => sum + latency),
    maxLatency: Math.max(...(latencies ?? [])),
  });
  expect(timeline.workload?.at(-1)).toMatchObject({ second: 8 });
  expect(timeline.workload?.at(-1)?.errors).toBeGreaterThan(20);

  const checkpoint = createViewCheckpoint(3);
  const context = createViewCheckpointContext(checkpoint, run.kernel.scenario, (order) => run.kernel.journal[order]?.action);
  for (const output of outputs) updateViewCheckpoint(checkpoint, output, context);
  const restored = createFrameBuilder(createRecording(3));
  const builder = createTimelineBuilder(3);
  restoreRecording(restored, builder, checkpoint, run.kernel.journal, 9 * SECOND);
  expect(updateTimeline(builder, restored.recording).workload).toEqual(timeline.workload);
});

it('is listed as active with Stop, and a change is undone to the earlier settings', () => {
  expect(undoFault(WORKLOAD, project(frames, 2 * SECOND))).toEqual([STOP_WORKLOAD]);
  expect(activeFaultsOf(project(frames, 4 * SECOND))).toMatchObject([{ description: { is: 'workload' }, undo: [STOP_WORKLOAD] }]);
  expect(undoFault(STOP_WORKLOAD, frames.frame)).toEqual([WORKLOAD]);
});

it.each([
  ['workload 40/s', WORKLOAD],
  ['workload 5 reads 0% keys 1000', { rate: 5, reads: 0, keys: 1000 }],
  ['workload 5/s keys 2', { reads: 50, keys: 2 }],
  ['workload stop', STOP_WORKLOAD],
  ['workload 101/s', 'from 1 to 100 requests per second'],
  ['workload 2.5/s', 'whole number'],
  ['workload 5/s reads 150%', 'from 0% to 100%'],
  ['workload 5/s keys 0', 'from 1 to 1000'],
  ['workload', 'an example is'],
])('reads “%s”', (text, expected) => {
  const line = parseFaultLine(text);
  // The workload's lines read nothing else of the cluster.
  const context = { leader: 1, members: [1] } as unknown as Parameters<typeof faultsOfLine>[1];
  const result = line?.ok ? faultsOfLine(line.value, context) : line;
  expect(result).toMatchObject(
    typeof expected === 'string' ? { error: { en: expect.stringContaining(expected) } } : { value: [expected] },
  );
});

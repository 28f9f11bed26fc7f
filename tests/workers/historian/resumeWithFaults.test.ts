/**
 * A run that resumes from a checkpoint amid faults has the same trace, frames and timeline as one that was replayed from the start.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { type Action, freshScenario, packRows, type ReleasedOutput, replayHistory, SECOND } from '../../../src/sim/index.ts';
import {
  createFrameBuilder,
  createRecording,
  createTimelineBuilder,
  project,
  record,
  restoreRecording,
  updateTimeline,
} from '../../../src/view/index.ts';
import { createCheckpointWriter } from '../../../src/workers/historian/checkpointWriter.ts';
import { type Checkpoint, readCheckpoint } from '../../../src/workers/shared/checkpoint.ts';

const links = [1, 2, 3].flatMap((from) => [1, 2, 3].flatMap((to) => (from === to ? [] : [[from, to] as const])));

const ACTIONS: readonly (readonly [seconds: number, ...Action[]])[] = [
  [2, { type: 'workload', rate: 10, reads: 30, keys: 3 }],
  [
    2.5,
    { type: 'loss', links, percent: 10 },
    { type: 'duplicate', links, percent: 20 },
    { type: 'reorder', links, delay: 20_000 },
    { type: 'disk', member: 1, syncTime: 30_000 },
    { type: 'clock', member: 2, rate: 1.5 },
  ],
  [3, { type: 'hold', links, message: 'MsgApp' }, { type: 'dropNext', links, message: 'MsgVote' }],
  [3.6, { type: 'release', links }],
  [4, { type: 'crash', member: 3 }, { type: 'shutdown', member: 2 }],
  [4.5, { type: 'crash', member: 2 }, { type: 'wipe', member: 2 }, { type: 'restart', member: 2 }],
  [5, { type: 'forceNewCluster', member: 3 }],
];
const JOURNAL = ACTIONS.flatMap(([seconds, ...actions]) => actions.map((action) => ({ at: seconds * SECOND, action }))).map(
  (entry, order) => ({ ...entry, order }),
);
const END = 9 * SECOND;
const SCENARIO = freshScenario(3, 1);

function play(from?: Checkpoint) {
  const released: ReleasedOutput[] = [];
  const writer = createCheckpointWriter(SCENARIO, from, (output) => released.push(output));
  const hash = replayHistory(writer.history, JOURNAL.slice(from?.done), END);
  const recording = createRecording(3, SCENARIO);
  const frames = createFrameBuilder(recording);
  const timeline = createTimelineBuilder(3);
  if (from !== undefined)
    restoreRecording(frames, timeline, readCheckpoint(from).page().view, JOURNAL.slice(0, from.done), from.at);
  for (const output of released) record(recording, { ...output, rows: packRows(output.rows) }, END);
  const plain = (key: string, value: unknown) => {
    if (key === 'ownedFrom') return undefined; // which chunks a list shares with its copy
    return value instanceof Map ? Object.fromEntries(value) : value;
  };
  const frameAt = (time: number): unknown => JSON.parse(JSON.stringify({ ...project(frames, time), phaseTable: undefined }, plain));
  return { writer, hash, frameAt, timeline: updateTimeline(timeline, recording) };
}

test('message faults, held messages, a workload, a wipe and a forced new cluster survive a checkpoint', () => {
  const whole = play();
  for (const at of [3.3, 4.2, 4.7, 7.2].map((seconds) => seconds * SECOND)) {
    const resumed = play(structuredClone(whole.writer.checkpointAt(at, [])));
    expect(resumed.hash).toBe(whole.hash);
    for (const time of [at, at + SECOND / 2, END - 1]) expect(resumed.frameAt(time)).toEqual(whole.frameAt(time));
    expect(resumed.timeline).toEqual(whole.timeline);
  }
});

/** Follows a run for the hints of `etcdscope shell`. Only the latest frame is needed, so rows are dropped once they are folded. */
import { packRows, type ReleasedOutput, type Scenario, type SimTime } from '../../sim/index.ts';
import { createFrameBuilder, createRecording, type Frame, project, record } from '../../view/index.ts';

/** A shell advances row by row, so its advances are recorded this many at a time. */
const BATCH_SIZE = 256;

export interface LatestFrame {
  /** Takes the output of an advance that ended at `live`. */
  add(released: ReleasedOutput, live: SimTime): void;
  get(): Frame;
}

export function createLatestFrame(scenario: Scenario, members: number): LatestFrame {
  const recording = createRecording(members, scenario);
  const builder = createFrameBuilder(recording);
  const pending: ReleasedOutput[] = [];
  let end = 1;
  const get = (): Frame => {
    const advances = pending.splice(0);
    const increment = {
      rows: packRows(advances.flatMap(({ rows }) => rows)),
      actions: advances.flatMap(({ actions }) => actions),
      notifications: advances.flatMap(({ notifications }) => notifications),
      entries: advances.flatMap(({ entries }) => entries),
      changes: advances.flatMap(({ changes }) => changes),
      stores: advances.flatMap(({ stores }) => stores),
      statuses: advances.flatMap(({ statuses }) => statuses),
    };
    record(recording, increment, end);
    const frame = project(builder, end - 1);
    const { batches, starts } = recording;
    for (const list of [batches, starts, builder.keyframes]) list.splice(0, list.length - 1);
    recording.first = starts[0] ?? 0;
    return frame;
  };
  return {
    get,
    add(released, live) {
      end = live;
      if (pending.push(released) >= BATCH_SIZE || released.rows.length >= BATCH_SIZE) get();
    },
  };
}

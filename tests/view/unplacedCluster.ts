/** A cluster on which a test types etcdctl commands, with the page's frame at any time and after a reload. */
import { formatHex, pack, unpack } from '../../src/base/index.ts';
import {
  type Action,
  actInline,
  advanceInline,
  createInlineRun,
  freshScenario,
  MILLISECOND,
  packRows,
} from '../../src/sim/index.ts';
import {
  createFrameBuilder,
  createRecording,
  createTimelineBuilder,
  createViewCheckpoint,
  createViewCheckpointContext,
  type Frame,
  project,
  record,
  restoreRecording,
  updateViewCheckpoint,
  type ViewCheckpoint,
} from '../../src/view/index.ts';
import { createConsoles } from './changes/randomRuns.ts';

export function startCluster(members: number) {
  const scenario = freshScenario(members, 7);
  const run = createInlineRun(scenario);
  const consoles = createConsoles(run);
  const createBuilder = () => createFrameBuilder(createRecording(members));
  const builder = createBuilder();
  const checkpoint = createViewCheckpoint(members);
  const context = createViewCheckpointContext(checkpoint, scenario, (order) => builder.recording.actions.get(order));
  const frame = (time = run.kernel.now - 1) => project(builder, time);
  function wait(ms: number): Frame {
    for (let passed = 0; passed < ms; passed += 100) {
      const released = advanceInline(run, run.kernel.now + 100 * MILLISECOND);
      record(builder.recording, { ...released, rows: packRows(released.rows) }, run.kernel.now);
      updateViewCheckpoint(checkpoint, released, context);
      consoles.dispatch(released);
    }
    return frame();
  }
  // etcd accepts a membership change only after its peers have been connected for 5 s.
  wait(8_000);
  return {
    run,
    frame,
    wait,
    type(line: string, member = 1, ms = 500): Frame {
      consoles.enter(1, line, [member]);
      return wait(ms);
    },
    act(action: Action, ms = 500): Frame {
      actInline(run, action);
      return wait(ms);
    },
    idAt(peerUrl: string): string {
      const member = run.kernel.membership.members.find(({ peerUrls }) => peerUrls.includes(peerUrl));
      if (member === undefined) throw new Error(`no member at ${peerUrl}`);
      return formatHex(member.id);
    },
    reload(): Frame {
      const other = createBuilder();
      const stored = unpack(pack([checkpoint]))(0) as ViewCheckpoint; // as packed
      restoreRecording(other, createTimelineBuilder(members), stored, [], run.kernel.now);
      return project(other, run.kernel.now);
    },
  };
}

/** Gives explanations the frame of any past instant, from the view checkpoints that the historian keeps. */
import type { History, InlineRun } from '../sim/index.ts';
import { createRecording } from './fold/traceRecording.ts';
import { createFrameBuilder, project } from './frameBuilder.ts';
import { restoreRecording } from './restoreRecording.ts';
import { createTimelineBuilder } from './timelineBuilder.ts';
import type { ViewCheckpoint } from './viewCheckpoint.ts';
import type { WhySource } from './why/clusterState.ts';

export interface FoldedHistory {
  readonly history: History;
  /** The run and its folded view just before `time`, for reading only. */
  stateAt(time: number): { readonly run: InlineRun; readonly view: ViewCheckpoint };
}

export function whySourceOf({ history, stateAt }: FoldedHistory): WhySource {
  return {
    history,
    stateAt(time) {
      const { run, view } = stateAt(time);
      const { scenario, journal, done } = run.kernel;
      const frames = createFrameBuilder(createRecording(scenario.members, scenario));
      restoreRecording(frames, createTimelineBuilder(scenario.members), view, journal.slice(0, done), time);
      return { run, frame: project(frames, Math.max(0, time - 1)) };
    },
  };
}

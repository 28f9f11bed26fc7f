/** The member views for the first paint. The build evaluates this module and inlines the result (`vite.config.ts`). */
import { createFrameBuilder, createRecording, type Frame, project, record } from '../../../view/index.ts';
import { DEFAULT_RUN, PREBUILT_BATCH } from '../../../workers/index.ts';
import { type MemberView, memberView } from '../../regions/stage/members/memberView.ts';

/** The default run at the time at which it opens. */
export const DEFAULT_RUN_VIEW = { seed: DEFAULT_RUN.seed, members: viewsOf(PREBUILT_BATCH.now) };

/** Any other run at time 0, before anything is known about it. */
export const BLANK_RUN_VIEW = { members: viewsOf(0) };

function viewsOf(time: number): readonly MemberView[] {
  const recording = createRecording(DEFAULT_RUN.members);
  record(recording, PREBUILT_BATCH, PREBUILT_BATCH.now);
  const frameBuilder = createFrameBuilder(recording);
  const frame: Frame = time === 0 ? frameBuilder.frame : project(frameBuilder, time);
  return frame.members.map((member) => memberView(frame, member, { key: '', shaded: false, roleText: () => '' }));
}

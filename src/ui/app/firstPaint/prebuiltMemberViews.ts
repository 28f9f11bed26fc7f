/** The member views for the first paint. The build evaluates this module and inlines the result (`vite.config.ts`). */
import { createProjector, createRecording, type Frame, project, record } from '../../../view/index.ts';
import { FIRST_OPENING, FIRST_RUN } from '../../../workers/index.ts';
import { type MemberView, memberView } from '../../regions/stage/members/memberView.ts';

/** The default run at the time at which it opens. */
export const FIRST = { seed: FIRST_RUN.seed, members: viewsOf(FIRST_OPENING.now) };

/** Any other run at time 0, before anything is known about it. */
export const OTHER = { members: viewsOf(0) };

function viewsOf(time: number): readonly MemberView[] {
  const recording = createRecording(FIRST_RUN.members);
  record(recording, FIRST_OPENING, FIRST_OPENING.now);
  const names = Array.from({ length: FIRST_RUN.members }, (_, i) => `n${i + 1}`);
  const projector = createProjector(recording, names);
  const frame: Frame = time === 0 ? projector.frame : project(projector, time);
  return frame.members.map((member) => memberView(frame, member, { key: '', window: [], sunk: false, word: () => '' }));
}

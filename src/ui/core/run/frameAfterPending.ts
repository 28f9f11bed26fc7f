/** The frame that the user's next action applies to. */
import { type Frame, frameAfter } from '../../../view/index.ts';
import type { Run } from '../../../workers/index.ts';

/** With the faults and starts that wait for Play. They do not apply to the past. */
export function frameAfterPending(run: Run): Frame {
  const { atLive, waiting } = run.state();
  return frameAfter(run.frame(), atLive ? waiting : []);
}

/** Injects a fault at a time when its message is in flight, even if the playhead has moved since the user saw it. */

import { type MessageDetails, timeOnLink } from '../../../../../view/index.ts';
import type { Fault } from '../../../../../workers/index.ts';
import type { AppServices } from '../../../../core/appContext.tsx';
import { isReadOnly } from '../../../../core/stores/activity.ts';

export async function injectInFlight(app: AppServices, message: MessageDetails, fault: Fault): Promise<void> {
  const { run } = app.runs.getState();
  const wasPlaying = run.state().playing;
  // An advance that is under way could carry the run past the message's arrival.
  run.pause();
  await run.whenIdle();
  if (app.runs.getState().run !== run) return;
  const time = timeOnLink(run.frame(), message);
  if (time !== run.playhead()) run.seek(time);
  if (run.state().atLive && !isReadOnly(app.runs.getState().activity)) {
    if (wasPlaying) run.play();
    app.actions.inject(fault);
    return;
  }
  const manager = await app.branches.getState().loadManager();
  manager?.startBranch(() => {
    app.actions.inject(fault);
    // A new run clears the selection, but the message has the same id in the branch.
    app.selection.getState().select({ type: 'flight', flight: message.flight, sentAt: message.sentAt });
  });
}

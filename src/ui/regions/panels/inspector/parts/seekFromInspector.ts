/** Moves the playhead for a link in the inspector. If the link belongs to Why?, playback returns to how it was when that closes. */
import type { Run } from '../../../../../workers/index.ts';
import type { AppServices } from '../../../../core/appContext.tsx';
import { isReadOnly } from '../../../../core/stores/activity.ts';

type Services = Pick<AppServices, 'runs' | 'arrangement'>;

/** The runs whose playhead Why? has moved. */
const moved = new WeakSet<Run>();

export function seekFromInspector(app: Services, time: number): void {
  const { run, activity } = app.runs.getState();
  // At its stops, a lesson decides where the playhead is.
  const isInWhy = app.arrangement.getState().beforeWhy !== undefined && !isReadOnly(activity);
  if (isInWhy && !moved.has(run)) returnAfterWhy(app, run);
  run.seek(time);
}

function returnAfterWhy({ runs, arrangement }: Services, run: Run): void {
  const wasAtLive = run.state().atLive;
  const wasPlaying = run.keepsPlaying();
  const playhead = run.playhead();
  run.pause();
  moved.add(run);
  const subscriptions = [arrangement, run].map((source) => source.subscribe(follow));

  function stop(): void {
    moved.delete(run);
    for (const unsubscribe of subscriptions) unsubscribe();
  }

  function follow(): void {
    const { atLive, playing } = run.state();
    const { beforeWhy, isPhone } = arrangement.getState();
    const hasGoneOn = runs.getState().run !== run || (atLive && playing);
    // A phone shows the moment only in another tab, so there playback waits for Back to live.
    const hasEnded = beforeWhy === undefined && (atLive || !isPhone);
    if (hasGoneOn || hasEnded) stop();
    if (hasGoneOn || !hasEnded) return;
    run.seek(wasAtLive || isPhone ? run.live() : playhead);
    if (wasPlaying) run.play();
  }
}

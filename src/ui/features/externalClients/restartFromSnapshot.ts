/** Replaces a run that has used up its request budget with one restored from its snapshot (keys, leases, users). Undoable. */

import { latestLeaderWithQuorum } from '../../../view/index.ts';
import { PAGE_CLIENT, type Run } from '../../../workers/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import { tutorialOrFree } from '../../core/stores/activity.ts';
import { beginOpenRequest } from '../../session/openRequests.ts';
import { replaceRun } from '../../session/replaceRun.ts';

export async function restartFromSnapshot(app: AppServices): Promise<void> {
  const { runs, toasts } = app;
  const { run } = runs.getState();
  const signal = beginOpenRequest(app);
  run.backToLive();
  run.play();
  const snapshot = await takeSnapshot(run);
  if (signal.aborted || runs.getState().run !== run) return;
  if (snapshot === undefined) {
    toasts.getState().show({ text: (messages) => messages.externalClientsBar.noLeader, undo: undefined, tone: 'refused' });
    return;
  }
  const { start, activity } = runs.getState();
  replaceRun(app, {
    run: start(run.scenario.members, { snapshot, options: { bumpRevision: 0, markCompacted: false } }),
    activity: tutorialOrFree(activity),
    toast: (messages) => messages.externalClientsBar.continued,
  });
}

/** Streams a snapshot from the leader, which has every acknowledged write. Undefined without a quorum, or if the stream fails. */
export function takeSnapshot(run: Run): Promise<string | undefined> {
  const leader = latestLeaderWithQuorum(run.frame());
  if (leader === undefined) return Promise.resolve(undefined);
  const stream = {
    endpoints: [`${leader.name}:2379`],
    request: { type: 'snapshot' },
    requireLeader: false,
    token: undefined,
  } as const;
  const parts: string[] = [];
  return new Promise((resolve) => {
    run.target(PAGE_CLIENT).openStream(stream, (event) => {
      if (event.type === 'message') parts.push('blob' in event.response ? event.response.blob : '');
      else resolve(event.error === undefined ? parts.join('') : undefined);
    });
  });
}

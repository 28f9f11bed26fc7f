/** Finds the events from before a watch's creation. The fold cannot count them, because only the responses have their revisions. */
import type { Change } from '../frame/changeTypes.ts';
import type { Frame } from '../frame/frame.ts';
import type { ClusterActivity } from './explanation.ts';

/** Returns undefined unless the change reports such events. They have one revision, so they arrive in one response. */
export function watchReplayOf({ callIndex }: Frame, change: Change): ClusterActivity | undefined {
  if (change.type !== 'watchEvents' || change.resumedCall === undefined) return undefined;
  const call = callIndex.log.open.get(change.resumedCall) ?? callIndex.byCall.get(change.resumedCall);
  const replay = call?.watch?.replays[0];
  return replay && { type: 'watchReplayed', clients: change.clients, count: change.count, older: replay.count };
}

/** Follows each typed watch: the changes in its range, the events that its client receives, and its connection. */
import { memberName } from '../../base/index.ts';
import { rangeContains } from '../../engine/kv/index.ts';
import type { WatchRequest } from '../../engine/server/index.ts';
import { type ChangeNote, ReceiveRow, type Row } from '../../sim/index.ts';
import { updateCall } from '../fold/calls.ts';
import type { Fold } from '../fold/state.ts';
import type { ChangeData, ClusterFacts, WatchObstacle, WatchProgress } from '../frame/changeTypes.ts';
import type { ActiveFaults } from '../frame/faultTypes.ts';
import type { CallFrame } from '../frame/frame.ts';
import { addChange, type Instant } from './instant.ts';

function update(fold: Fold, { id, watch }: CallFrame, fields: Partial<WatchProgress>): void {
  if (watch !== undefined) updateCall(fold, id, { watch: { ...watch, ...fields } });
}

export function receiveOnWatch(fold: Fold, call: CallFrame, row: Row): void {
  const { id, client, member, watch } = call;
  const count = ReceiveRow.events(row);
  const nextRevision = ReceiveRow.nextRevision(row);
  if (call.watched === undefined || nextRevision === 0) return;
  const started = { type: 'watching', call: id, client, member } as const;
  if (watch === undefined) {
    const idle = { latestChange: 0, awaitedSince: undefined, isBehind: false, awaited: 0, unread: 0, isBroken: false };
    updateCall(fold, id, { watch: { createdAt: ReceiveRow.revision(row), nextRevision, ...idle } });
    addChange(fold, started);
    return;
  }
  const isPaused = fold.faults.pausedClients.includes(client);
  const isAwaited = watch.nextRevision <= watch.latestChange;
  const isComplete = nextRevision > watch.latestChange && !isPaused;
  const unread = watch.unread + (isPaused ? count : 0);
  const awaited = nextRevision > watch.latestChange ? 0 : Math.max(1, watch.awaited - count);
  const late = watch.isBehind || count === 0 ? (watch.late ?? 0) + (isPaused ? 0 : count) : 0;
  // Like etcd's client, a watch that resumes before its first event starts at the revision of its creation.
  const mayReplay =
    count > 0 && watch.hasResumed === true && call.watched.startRevision === 0 && watch.nextRevision <= watch.createdAt;
  const hasUnreadReplay = watch.hasUnreadReplay === true || (isPaused && mayReplay);
  update(fold, call, {
    nextRevision,
    awaited,
    unread,
    late,
    hasUnreadReplay,
    ...(isComplete && { awaitedSince: undefined, isBehind: false }),
  });
  if (count === 0 || isPaused) return;
  const isOnlyReplay = mayReplay && nextRevision <= watch.createdAt + 1;
  // A change that another member had applied before the watch was created is not awaited, and may be the workload's.
  if (isAwaited || isOnlyReplay || (nextRevision > watch.createdAt + 1 && fold.faults.workload === undefined))
    addChange(fold, {
      type: 'watchEvents',
      clients: [client],
      count,
      isLate: watch.isBehind,
      ...(mayReplay && { resumedCall: id }),
    });
  else if (nextRevision <= watch.createdAt + 1 && call.watched.startRevision > 0) addChange(fold, started);
}

/** Call before the row of a new attempt, or of the first response to it, is folded. */
export function noteConnection(fold: Fold, call: CallFrame, isResponse: boolean): void {
  const { client, watch } = call;
  if (watch === undefined || watch.isBroken !== isResponse || (isResponse && call.answer !== undefined)) return;
  update(fold, call, { isBroken: !isResponse, hasResumed: isResponse });
  const at = { client, member: memberName(call.member) };
  if (isResponse) addChange(fold, { type: 'watchResumed', ...at, revision: watch.nextRevision });
  else if (!fold.faults.isolatedClients.includes(client) && call.answer !== undefined)
    addChange(fold, { type: 'watchBroken', ...at });
}

/** Call when the first member applies a revision. */
export function awaitEvents(fold: Fold, changes: readonly ChangeNote[], revision: number, time: number): void {
  for (const call of fold.calls.values()) {
    const { watch, watched, state } = call;
    if (watch === undefined || watched === undefined || state !== 'open' || revision < watch.nextRevision) continue;
    const awaited = watch.awaited + changes.filter((change) => isEventOf(watched, change)).length;
    if (awaited > watch.awaited) update(fold, call, { latestChange: revision, awaited, awaitedSince: watch.awaitedSince ?? time });
  }
}

export function isEventOf(watched: WatchRequest, { bytes = '', value }: ChangeNote): boolean {
  return rangeContains(watched, bytes) && !(value === undefined ? watched.noDelete : watched.noPut);
}

export function watchChanges({ fold, isLate }: Instant): readonly ChangeData[] {
  const changes: ChangeData[] = [];
  for (const id of fold.changeState.calls.keys()) {
    const call = fold.calls.get(id);
    if (call?.watch === undefined) continue;
    const { client, watch } = call;
    const cause = watchObstacleOf(fold.faults, fold.changeState.cluster, call);
    if (watch.unread > 0 && cause !== 'clientPaused') {
      const isComplete = watch.nextRevision > watch.latestChange;
      update(fold, call, {
        unread: 0,
        hasUnreadReplay: false,
        late: watch.unread,
        ...(isComplete && { awaitedSince: undefined, isBehind: false }),
      });
      changes.push({
        type: 'watchEvents',
        clients: [client],
        count: watch.unread,
        isLate: true,
        ...(watch.hasUnreadReplay && { resumedCall: id }),
      });
    } else if (watch.awaitedSince !== undefined && isLate(watch.awaitedSince, cause !== 'behind' || lacksAppends(fold, call))) {
      update(fold, call, { awaitedSince: undefined, isBehind: true, ...(!watch.isBehind && { late: 0 }) });
      changes.push({ type: 'watchMissed', client, member: memberName(call.member), cause });
    }
  }
  return changes;
}

function lacksAppends({ faults }: Fold, { member }: CallFrame): boolean {
  return faults.rules.some((rule) => 'message' in rule && rule.message === 'MsgApp' && rule.links.some(([, to]) => to === member));
}

export function watchObstacleOf(faults: ActiveFaults, cluster: ClusterFacts, { client, member, watch }: CallFrame): WatchObstacle {
  if (faults.pausedClients.includes(client)) return 'clientPaused';
  if (faults.isolatedClients.includes(client)) return 'clientIsolated';
  if (watch?.isBroken) return 'disconnected';
  const presence = cluster.members[member - 1]?.presence;
  return presence === 'paused' || presence === 'cutOff' ? presence : 'behind';
}

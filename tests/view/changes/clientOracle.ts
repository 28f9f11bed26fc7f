/**
 * Judges statements about a client's request, result, watch or lock, by what the client has sent and received and what the members
 * hold.
 */
import type { RequestState } from '../../../src/view/explainHeadline.ts';
import type { WatchAt, WatchObstacle } from '../../../src/view/frame/changeTypes.ts';
import type { LockStatus } from '../../../src/view/frame/lockTypes.ts';
import type { CommandResult } from '../../../src/view/index.ts';
import { isCountable } from './clusterOracle.ts';
import type { Holds } from './fieldChecks.ts';
import { lockQueueAt, memberIn, ordinalOf } from './realCluster.ts';
import { highestApplied, type Instant, tookEffect, watchesOf } from './realHistory.ts';

export const isIsolated = ({ run }: Instant, client = 0) => run.kernel.clients.get(client)?.client.isIsolated === true;

export function namesWrite(label: string, call: number, { past }: Instant): boolean {
  const request = past.calls.get(call)?.request;
  if (request?.type === 'put') return `${request.key} = ${request.value || '""'}`.startsWith(label.replace(/…$/, ''));
  return request?.type === 'deleteRange' ? label === `“del ${request.key}”` : label === `“${request?.type}”`;
}

export function isRequestAt(state: RequestState, call: number, instant: Instant): boolean {
  const { after, past } = instant;
  if (state.type === 'notConnected') return state.isCutOff === isIsolated(instant, past.calls.get(call)?.client);
  if (state.type === 'forwarded')
    return (
      past.winners.some(({ name }) => name === state.to) &&
      (state.status !== 'paused' || memberIn(after, state.to)?.isPaused === true)
    );
  const member = memberIn(after, state.member);
  const entries = past.entries.get(call) ?? [];
  if (member === undefined || member.ordinal !== past.endpoints.get(call)) return false;
  switch (state.type) {
    case 'notRunning':
      return state.isPaused ? member.isPaused : !member.isUp;
    case 'notReady':
    case 'proposed':
      return member.isUp && entries.length === 0;
    case 'raisesAlarm':
      return member.isUp;
    case 'noLeader':
      return member.knowsNoLeader;
    case 'readBlocked':
      return member.isSyncing;
    case 'readIndex':
      return member.lead === memberIn(after, state.leader)?.id;
    case 'appended':
    case 'uncommitted':
    case 'lost':
      return (
        entries.some(
          ({ term, index }) =>
            past.winners.some((one) => one.name === state.leader && one.term === term) && past.applied[index] !== term,
        ) || !past.isSafe
      );
    case 'committed':
    case 'readApply':
      return (
        state.applied === member.applied &&
        state.applied < state.index &&
        (state.type === 'readApply' || entries.some(({ index }) => index === state.index))
      );
  }
}

/** This checks the outcome of a command. `sim --claims` checks the details of results against a model of the store. */
export function isResult(result: CommandResult, instant: Instant): Holds {
  const { past } = instant;
  const action = past.calls.get(result.call);
  const outcome = past.outcomes.get(result.call);
  const response = outcome?.type === 'ok' ? outcome.response : undefined;
  if (action?.client !== result.client) return false;
  switch (result.type) {
    case 'put':
      return response?.type === 'put' && namesWrite(`${result.key} = ${result.value}`, result.call, instant);
    case 'get':
      return response?.type === 'range' && response.count === result.count;
    case 'delete':
      return response?.type === 'deleteRange' && response.deleted === result.count;
    case 'txn':
      return response?.type === 'txn' && response.succeeded === result.succeeded;
    case 'failed':
      return (
        outcome !== undefined &&
        response === undefined &&
        (result.effect !== 'lost' || (() => !past.isSafe || !tookEffect(instant, result.call)))
      );
    case 'watching':
    case 'watchBehind':
      return outcome === undefined;
    case 'lock':
      return isLockStatus(result.status, highestApplied(instant), instant);
    default:
      return true;
  }
}

export function isLockStatus(status: LockStatus, index: number, { run, past }: Instant): boolean {
  const queue = past.isSafe ? lockQueueAt(run, status.name, index) : undefined;
  if (queue === undefined) return true;
  if (status.state === 'left') return !queue.includes(status.departure.key);
  return past.lockOwners.get(queue[status.state === 'waiting' ? status.position : 0] ?? '') === status.client;
}

export function isWatchObstacle({ client, member, cause }: WatchAt & { readonly cause: WatchObstacle }, instant: Instant): boolean {
  const { after, past } = instant;
  if (past.pausedClients.has(client)) return cause === 'clientPaused';
  if (isIsolated(instant, client)) return cause === 'clientIsolated';
  if (cause === 'paused') return memberIn(after, member)?.isPaused === true;
  if (cause === 'cutOff') return !isCountable(instant) || !after.reaches(ordinalOf(member), after.leader?.ordinal ?? 0);
  return cause === 'behind' || cause === 'disconnected';
}

/**
 * The count is exact only for a watch that has no unread events, and has seen neither a workload nor a replay of older revisions.
 */
export function isWatchBehind(client: number, count: number, instant: Instant): boolean {
  const { past, run } = instant;
  return (
    count > 0 &&
    watchesOf(instant, client).some(({ call, request }) => {
      if (request.type !== 'watch' || !past.isSafe || past.pausedClients.has(client) || run.kernel.workload !== undefined)
        return true;
      const { own = 0, highest = 0, changes = 0 } = past.createdAt.get(call) ?? {};
      if (request.startRevision > 0 || own < highest) return true;
      const due = past.changedKeys
        .slice(changes)
        .filter((key) => key === request.key || (key > request.key && key < request.rangeEnd));
      return count === due.length - (past.eventCounts.get(call) ?? 0);
    })
  );
}

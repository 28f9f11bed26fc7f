/** Replays a run, and records its outcome at given moments and the times at which it is not idle. */
import { formatHex } from '../../base/index.ts';
import { type SavedRun, summarizeHost } from '../../runs/index.ts';
import {
  advanceInline,
  type CallAction,
  type ClientNotification,
  createInlineRun,
  type InlineRun,
  isAtRowBudget,
  leaderInline,
  MILLISECOND,
  PAGE_CLIENT,
  type SimTime,
} from '../../sim/index.ts';

export interface ObservedRun {
  /** For each moment: every member's role, term, indexes and revision, and the results of requests since the previous moment. */
  readonly outcomes: readonly string[];
  /** The samples at which one of these had changed. */
  readonly changes: readonly SimTime[];
  /** The samples at which a role or a term had changed. */
  readonly roleChanges: readonly SimTime[];
  /** The samples at which a request or a lease could still time out. */
  readonly countdowns: readonly SimTime[];
  /** In the order of their first election. */
  readonly leaders: readonly number[];
  /** Ordinals by hexadecimal id. */
  readonly memberIds: ReadonlyMap<string, number>;
  /** Hexadecimal ids by the call that granted them. */
  readonly leaseIds: ReadonlyMap<number, string>;
}

/** The id of a lease or a member. */
export const GENERATED_ID = /\b[0-9a-f]{14,16}\b/g;
const SAMPLE_INTERVAL = 100 * MILLISECOND;
/** The fields of a result that are compared. The others may depend on the time. */
const RESULT_FIELDS = ['type', 'response', 'error', 'code', 'kvs', 'events', 'kv', 'key', 'value', 'succeeded', 'deleted'];

/** @param moments in ascending order */
export function observeRun(
  { scenario, journal }: Pick<SavedRun, 'scenario' | 'journal'>,
  moments: readonly SimTime[],
): ObservedRun {
  const run = createInlineRun(scenario, { journal });
  const changes: SimTime[] = [];
  const roleChanges: SimTime[] = [];
  const countdowns: SimTime[] = [];
  const leaders = new Set<number>();
  const leaseIds = new Map<number, string>();
  const openCalls = new Map<number, CallAction>();
  let state = stateOf(run);

  function resultsOf(notification: ClientNotification): readonly string[] {
    const request = openCalls.get(notification.call)?.request;
    if (notification.type === 'end') openCalls.delete(notification.call);
    if (request === undefined || request.type === 'leaseKeepAlive') return [];
    if (notification.type === 'message') return [JSON.stringify(notification.response, RESULT_FIELDS)];
    if (notification.type !== 'end') return [];
    const { call, outcome } = notification;
    if (outcome.type === 'ok' && outcome.response.type === 'leaseGrant') leaseIds.set(call, formatHex(outcome.response.id));
    return [JSON.stringify([request, outcome], RESULT_FIELDS)];
  }

  function sample(at: SimTime): readonly string[] {
    const { actions, notifications } = advanceInline(run, at + 1);
    for (const { action } of actions)
      if (action.type === 'call' && action.client !== PAGE_CLIENT) openCalls.set(action.call, action);
    const results = notifications.flatMap(resultsOf);
    const before = state;
    state = stateOf(run);
    if (state.roles !== before.roles) roleChanges.push(at);
    if (state.roles !== before.roles || state.logs !== before.logs || results.length > 0) changes.push(at);
    if (state.hasLease || [...openCalls.values()].some(({ timeout }) => timeout !== undefined)) countdowns.push(at);
    leaders.add(leaderInline(run));
    return results.map((result) => result.replace(GENERATED_ID, 'ID'));
  }

  const outcomes = moments.map((moment) => {
    const results: string[] = [];
    while (run.kernel.now <= moment && !isAtRowBudget(run.kernel))
      results.push(...sample(Math.min(moment, run.kernel.now - 1 + SAMPLE_INTERVAL)));
    return [state.roles, state.logs, ...results.sort()].join('\n');
  });
  const memberIds = new Map([...run.kernel.places].map(([id, ordinal]) => [formatHex(id), ordinal]));
  return { outcomes, changes, roleChanges, countdowns, leaders: [...leaders].filter(Boolean), memberIds, leaseIds };
}

function stateOf({ hosts }: InlineRun): { readonly roles: string; readonly logs: string; readonly hasLease: boolean } {
  const members = [...hosts].sort(([a], [b]) => a - b).map(([ordinal, host]) => ({ ordinal, ...summarizeHost(host) }));
  return {
    roles: members.map(({ ordinal, role, term }) => [ordinal, role, term]).join(' '),
    logs: members.map(({ last, commit, revision }) => [last, commit, revision]).join(' '),
    hasLease: members.some(({ leases }) => leases > 0),
  };
}

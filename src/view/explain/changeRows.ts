/** The list of changes as the page shows it. Each row says what was true at its time. */

import { memberName } from '../../base/index.ts';
import { PAGE_CLIENT } from '../../sim/index.ts';
import { MAX_CHANGES, ONE_ACTION } from '../changes/changeList.ts';
import { textsOf } from '../fold/state.ts';
import type { ActionChange, Change } from '../frame/changeTypes.ts';
import type { CommandResult } from '../frame/commandResult.ts';
import type { ActionDescription } from '../frame/faultTypes.ts';
import type { Frame } from '../frame/frame.ts';
import { CLUSTER, tablesAt } from '../frame/tablesAt.ts';
import { lateAfter } from '../frame/timing.ts';
import { watchStateOf } from '../results/blockingResults.ts';
import { resultOf } from '../results/selectResult.ts';
import { lockStatusOf } from '../selectors/lockStatus.ts';
import { describeLoss } from '../selectors/lostWrite.ts';
import type { ClusterActivity } from './explanation.ts';
import { watchReplayOf } from './watchReplays.ts';

export type ChangeRow = Pick<Change, 'id' | 'at'> &
  /** `member` names the member that its `memberRequest` is about, if that is known. */
  (
    | (ActionChange & { readonly member?: string | undefined })
    /** `delay` is the time since the latest action, and is undefined before the first. */
    | {
        readonly type: 'change';
        readonly activity: ClusterActivity;
        readonly owner: number | undefined;
        readonly delay: number | undefined;
      }
  );

export interface ChangeRows {
  readonly rows: readonly ChangeRow[];
  /** Older changes have been dropped. */
  readonly isTruncated: boolean;
}

/**
 * The rows change only with `frame.changeList`. They leave out the first `exampleCalls` calls, which the page made itself.
 *
 * @param known keeps the sentences' data from call to call, so that only new changes are derived
 */
export function changeRowsOf(frame: Frame, exampleCalls = 0, known = new WeakMap<Change, ClusterActivity>()): ChangeRows {
  const changes = frame.changeList.filter((change) => !isOfCallsUpTo(change, exampleCalls));
  const activities = changes.map((change) => {
    const activity = change.type === 'action' ? undefined : (known.get(change) ?? activityOf(frame, change));
    if (activity !== undefined) known.set(change, activity);
    return activity;
  });
  const stating = activities.filter((each) => each?.type === 'result' && each.result.type in STATED_BY_RESULT);
  let action: (Change & ActionChange) | undefined;
  const rows = changes.flatMap((change, i): ChangeRow | [] => {
    if (change.type === 'action') {
      if (isStartAfterAdd(change, changes, frame.timing.electionTimeout)) return [];
      action = change;
      const { id, added } = change.memberRequest ?? {};
      return { ...change, member: id === undefined ? added : frame.callIndex.log.memberNames.get(id) };
    }
    const activity = activities[i];
    if (activity === undefined || repeatsAction(change, changes) || stating.some((each) => isStatedBy(change, each))) return [];
    return {
      type: 'change',
      id: change.id,
      at: change.at,
      activity,
      owner: ownerOf(frame, activity),
      delay: action && change.at - action.at,
    };
  });
  return { rows: rows.map(besideOwnResult).sort((a, b) => a.id - b.id), isTruncated: frame.changeList.length === MAX_CHANGES };
}

/** Ids rise down the list, so a row that moves takes one just above that of the row before it. */
const MOVED_ID_STEP = 1 / 1_024;

/** Where a write was stored is known only later. If another action or result has come since, the row moves up to its own result. */
function besideOwnResult(row: ChangeRow, index: number, rows: readonly ChangeRow[]): ChangeRow {
  if (row.type === 'action' || row.activity.type !== 'storedOn') return row;
  const { call } = row.activity;
  const earlier = rows.slice(0, index).filter((each) => each.type === 'action' || each.activity.type === 'result');
  const own = earlier.findLast(
    (each) => each.type === 'change' && each.activity.type === 'result' && each.activity.result.call === call,
  );
  return own?.type !== 'change' || own === earlier.at(-1)
    ? row
    : { ...row, id: own.id + MOVED_ID_STEP, at: own.at, delay: own.delay };
}

/** Whether a change has a sentence, and is not about one of the initial calls that the page made itself. */
export function isNews(frame: Frame, change: Change, exampleCalls: number): boolean {
  return !isOfCallsUpTo(change, exampleCalls) && (change.type === 'action' || activityOf(frame, change) !== undefined);
}

/** Returns the client whose request an activity is about, once two clients have acted. Until then, sentences do not name it. */
export function ownerOf({ clusterFacts, callIndex }: Frame, activity: ClusterActivity): number | undefined {
  // Several writes may be of several clients.
  if ('later' in activity) return undefined;
  const { log, byCall } = callIndex;
  const call = 'call' in activity ? (log.open.get(activity.call) ?? byCall.get(activity.call)?.result) : undefined;
  const client = (activity.type === 'result' ? activity.result : call)?.client;
  return clusterFacts.clients.length < 2 || client === PAGE_CLIENT ? undefined : client;
}

function isOfCallsUpTo(change: Change, last: number): boolean {
  return 'call' in change && change.call !== undefined && change.call <= last;
}

/** The page starts an added member by itself, which the journal does not mark. */
function isStartAfterAdd({ action, at }: Change & ActionChange, changes: readonly Change[], within: number): boolean {
  const addedBy = (change: Change) => {
    if (change.type === 'membership') return [...change.added, ...change.learners];
    return change.type === 'action' && change.memberRequest?.type === 'memberReplace' ? [change.memberRequest.added] : [];
  };
  const isAdded = (change: Change) =>
    at - change.at < within && at >= change.at && addedBy(change).includes(action.members.map(memberName).join());
  return action.is === 'start' && changes.some(isAdded);
}

/** Whether the change only says what the actions of its instant did to their members. */
function repeatsAction(change: Change, changes: readonly Change[]): boolean {
  if (change.type !== 'stopped' && change.type !== 'paused') return false;
  const affected = changes.flatMap((each) => {
    const isJustBefore = each.id < change.id && change.at - each.at < ONE_ACTION;
    const isCause = isJustBefore && each.type === 'action' && each.action.is === DIRECT_CAUSES[change.type];
    return isCause ? each.action.members.map((member) => memberName(member)) : [];
  });
  return change.members.every((name) => affected.includes(name));
}

const DIRECT_CAUSES: Readonly<Partial<Record<Change['type'], ActionDescription['is']>>> = { stopped: 'stop', paused: 'pause' };
const STATED_BY_RESULT: Readonly<Partial<Record<CommandResult['type'], Change['type']>>> = {
  members: 'membership',
  leaderMoved: 'elected',
  alarms: 'alarm',
};

/** Whether the change happened during a command whose result says the same. */
function isStatedBy({ type, at }: Change, activity: ClusterActivity | undefined): boolean {
  const result = activity?.type === 'result' ? activity.result : undefined;
  return (
    result !== undefined &&
    STATED_BY_RESULT[result.type] === type &&
    at >= result.begunAt &&
    at <= result.at &&
    result.request !== 'memberList'
  );
}

/**
 * Returns the data of a change's sentence, as of its time. Some changes have none, such as the end of one request among several.
 */
export function activityOf(frame: Frame, change: Exclude<Change, ActionChange>): ClusterActivity | undefined {
  const then = (): Frame => ({ ...frameAt(frame, change), calls: [], lockSessions: [] });
  switch (change.type) {
    case 'result': {
      const result = resultOf(then(), change.ended);
      if (result?.type === 'running') return undefined;
      // A later frame knows of a later winner, and of an entry that was lost afterwards.
      if (result?.type === 'observer') return resultActivity({ ...result, winner: undefined }, frame);
      if (result?.type !== 'failed' || !['lost', 'unknown'].includes(result.effect)) return result && resultActivity(result, frame);
      return resultActivity({ ...result, effect: change.isLost ? 'lost' : 'unknown' }, frame);
    }
    case 'watching': {
      const state = watchStateOf(then(), { ...change, id: change.call, begunAt: change.at });
      return state?.type === 'watching' ? resultActivity({ ...state, clientFault: undefined }, frame) : undefined;
    }
    case 'lock': {
      const status = lockStatusOf(frameAt(frame, change), change.contender, change.index);
      if (status === undefined || (change.isNext && (status.state !== 'holding' || status.previous?.index !== change.index)))
        return undefined;
      // `isUnaware` changes later without a trace row, so it is fixed here.
      if (status.state === 'left')
        return { type: 'lock', status: { ...status, departure: { ...status.departure, isUnaware: change.isPaused } } };
      return { type: 'lock', status: status.state === 'holding' ? { ...status, isUnaware: false } : status };
    }
    case 'committedLoss': {
      const write = frame.unsafe.length === 0 ? describeLoss(frame, change.loss) : undefined;
      return write && { type: 'lostWrite', write };
    }
    default: {
      if (change.type === 'steppedDown' && isPartOfHandover(frame, change)) return undefined;
      const { id: _, at: __, ...activity } = change;
      return watchReplayOf(frame, change) ?? activity;
    }
  }
}

/** A leader's stepping down is news only if its handover fails, or if it hears of its successor's election late. */
function isPartOfHandover(frame: Frame, { member, term, at }: Change & { readonly type: 'steppedDown' }): boolean {
  const { transfer } = frame.clusterFacts;
  if (transfer?.from === member && transfer.term + 1 === term) return true;
  const election = frame.changeList.findLast((each) => each.type === 'elected' && each.from === member && each.term === term);
  return election !== undefined && at - election.at <= lateAfter(frame.timing);
}

function frameAt(frame: Frame, { at: time, history }: Change): Frame {
  const { tables } = frame.callIndex;
  const { changes, revisionAt } = tablesAt(tables, CLUSTER, time);
  const texts = textsOf({ textVersions: tables.texts }, (history ?? frame).newCluster?.generation ?? 0, time);
  return { ...frame, ...history, time, changes, revisionAt, texts };
}

/**
 * Returns a command's text if the user had typed a newer command by `time`. The sentence then quotes that text, because "the put"
 * would seem to mean the newer command.
 */
function overtakenCommand({ changeList }: Frame, call: number, time: number): string | undefined {
  const commands = changeList.flatMap((each) => (each.type === 'action' && each.call !== undefined && each.at <= time ? each : []));
  return commands.slice(0, -1).findLast((each) => each.call === call)?.action.text;
}

function resultActivity(result: CommandResult, frame: Frame): ClusterActivity {
  const { timing, callIndex } = frame;
  const { type, request, client, member, call } = result;
  if (type === 'failed' && request === 'watch' && result.error === 'no leader' && callIndex.byCall.get(call)?.watch !== undefined)
    return { type: 'watchCanceled', client, member: memberName(member) };
  if (type === 'failed')
    return { type: 'result', result: { ...result, typed: result.typed ?? overtakenCommand(frame, call, result.at) } };
  const elapsed = result.at - result.begunAt;
  const isSlow = ['put', 'get', 'delete', 'txn'].includes(type) && elapsed >= 2 * timing.heartbeat;
  return { type: 'result', result, duration: isSlow ? elapsed : undefined };
}

/**
 * Decides what belongs to the demo that the user is showing now, so that older output, cards and marks can go quiet. It counts the
 * user's actions, because a teacher may talk for minutes while virtual time stands still. `clearedAt` is the virtual time at which
 * the user last cleared the screen.
 */
import { formatHex } from '../../base/index.ts';
import type { Change } from '../frame/changeTypes.ts';
import { hasPassed } from '../frame/discreteState.ts';
import type { CallFrame, Frame } from '../frame/frame.ts';

/** A demo may take this many actions after one of its results, as in a put on the other side of a partition. */
const ACTIONS_PER_DEMO = 1;

/** Whether the user has neither acted nor cleared the screen since the virtual time `at`. */
export function isLatest(frame: Frame, at: number, clearedAt = 0): boolean {
  return at >= Math.max(timeOfLatest(frame, isAction), timeOfClearing(frame, clearedAt));
}

/** Whether something that last happened at the virtual time `at` is part of the current demo. */
export function isCurrent(frame: Frame, at: number): boolean {
  let later = ACTIONS_PER_DEMO;
  return at >= timeOfLatest(frame, (change) => isAction(change) && later-- === 0);
}

/** Whether the client's watch belongs to the demo at the end of `changes`. As in `isOnlyWaiting`, only commands count. */
export function isWatchCurrent(changes: readonly Change[], client: number): boolean {
  return latestDemo(changes, isCommand).some((change) => {
    if (change.type === 'watchEvents') return change.clients.includes(client);
    return (
      (change.type === 'watching' || change.type === 'watchMissed' || change.type === 'watchSkipped') && change.client === client
    );
  });
}

/** Whether the change affects no key, and only a watch or lease that an earlier demo has left behind. It is only listed. */
export function isLeftover({ changeList, callIndex }: Frame, change: Change): boolean {
  const earlier = () => changeList.slice(0, changeList.indexOf(change));
  if (change.type === 'watchBroken' || change.type === 'watchResumed') return !isWatchCurrent(earlier(), change.client);
  if (change.type !== 'leaseExpired' || change.changes.deleted.names.length > 0) return false;
  // The lease of a `lock` or `elect` has no listed result, because the user never sees its id.
  return !latestDemo(earlier(), isAction).some((each) => {
    const result = each.type === 'result' ? callIndex.byCall.get(each.ended)?.result : undefined;
    const source = each.type === 'action' ? each.sources[0] : undefined;
    if (source?.type === 'call' && source.request.type === 'put') return formatHex(source.request.lease) === change.lease;
    return result !== undefined && 'lease' in result && result.lease === change.lease;
  });
}

/** The changes from the action on with which the latest demo may have begun. */
function latestDemo(changes: readonly Change[], counts: (change: Change) => boolean): readonly Change[] {
  let later = ACTIONS_PER_DEMO;
  return changes.slice(
    Math.max(
      0,
      changes.findLastIndex((change) => counts(change) && later-- === 0),
    ),
  );
}

/**
 * Whether the program that has made this call, such as a watch or a lock, has had no news since the user's latest command. A fault
 * leaves it as it was, because the user may want to see what the fault does to it.
 */
export function isOnlyWaiting(frame: Frame, call: CallFrame, clearedAt = 0): boolean {
  const { watch } = call;
  if (watch !== undefined && (watch.awaited + watch.unread > 0 || watch.isBroken)) return false;
  // A write may yet bring news, so it counts only once it has ended.
  const isOpenWrite = (id: number) =>
    frame.calls.some((each) => each.id === id && each.state === 'open' && WRITES.includes(each.kind));
  const commandAt = timeOfLatest(
    frame,
    (change) => change.type === 'action' && change.call !== undefined && !isOpenWrite(change.call),
  );
  return timeOfNews(frame, call) < Math.max(commandAt, timeOfClearing(frame, clearedAt));
}

const WRITES: readonly CallFrame['kind'][] = ['put', 'delete', 'txn'];

/** The contenders for one lock share their news. */
function timeOfNews({ changeList, lockSessions = [] }: Frame, { client, watched, begunAt, answer, partOf }: CallFrame): number {
  if (watched !== undefined) return Math.max(begunAt, answer?.arrivesAt ?? 0);
  const rivals = lockSessions.filter(({ name }) => name === partOf?.contender.name);
  const clients = [client, ...rivals.map((rival) => rival.client)];
  const isNews = (change: Change) =>
    change.type === 'action' ? clients.includes(change.client ?? 0) : change.type === 'lock' && rivals.length > 0;
  return changeList.findLast(isNews)?.at ?? 0;
}

function isAction({ type }: Change): boolean {
  return type === 'action';
}

function isCommand(change: Change): boolean {
  return change.type === 'action' && change.call !== undefined;
}

/** The first time whose events a clearing has left. While the playhead is before the clearing, it has removed nothing. */
export function timeOfClearing(frame: Frame, clearedAt = 0): number {
  return clearedAt > 0 && hasPassed(frame, clearedAt) ? clearedAt + 1 : 0;
}

/** The list keeps only the latest changes. If it has lost some, a match may have been among them. */
function timeOfLatest({ changeList }: Frame, matches: (change: Change) => boolean): number {
  const [first] = changeList;
  return changeList.findLast(matches)?.at ?? (first !== undefined && first.id > 1 ? first.at : 0);
}

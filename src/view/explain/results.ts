/** Explains what became of data and of the latest command. */
import { rangeContains } from '../../engine/kv/index.ts';
import type { CommandResult } from '../frame/commandResult.ts';
import type { Frame } from '../frame/frame.ts';
import { blockingResultOf, contenderResults, watchStateOf } from '../results/blockingResults.ts';
import { lostWriteOf } from '../selectors/lostWrite.ts';
import { requestStateOf, writeOutcomeOf } from '../selectors/requestState.ts';
import type { Finding } from './explanation.ts';
import { type Situation, typedWatches } from './latestEvent.ts';

/** It stays until the user's next command, and returns with a read of the key. Faults and elections are its aftermath. */
export function explainLostWrite({ frame, latest, leader, isWithheld }: Situation): Finding | undefined {
  const write = isWithheld ? undefined : lostWriteOf(frame);
  if (write === undefined) return undefined;
  const { result, call, cause, at } = latest;
  const range = result?.type === 'get' ? result.range : undefined;
  const isRead = range !== undefined && rangeContains(range, write.bytes);
  const hasWritten = frame.callIndex.commands.some(
    (each) =>
      each.result.begunAt > write.since && each.result.at <= frame.time && ['put', 'delete', 'txn'].includes(each.result.type),
  );
  const isAftermath = result === undefined && call === undefined && (cause === 'election' || cause.startsWith('start')) && leader;
  if (at > write.since && (hasWritten || !(isRead || isAftermath))) return undefined;
  return { activity: { type: 'lostWrite', write }, why: { type: 'lostWrite', write } };
}

/** A forced new cluster is the news through its first election, which its only member wins. */
export function explainNewCluster({ frame, latest, isWithheld }: Situation): Finding | undefined {
  const { newCluster, lastFault, members } = frame;
  const member = members[(newCluster?.member ?? 0) - 1];
  if (newCluster === undefined || member === undefined || isWithheld || !latest.isRecent) return undefined;
  if (lastFault?.description.is !== 'forceNewCluster' || member.health !== 'up' || member.since < lastFault.at) return undefined;
  return { activity: { type: 'newCluster', member: member.name, lost: newCluster.lost } };
}

export function explainResult({ frame, latest: { result } }: Situation): Finding | undefined {
  // The lease of `lock` or `elect` is only its first request.
  const command = result?.type === 'leaseGranted' ? result.command?.split(' ')[0] : undefined;
  if (result === undefined || command === undefined) return result && findingOf(frame, result);
  return { activity: { type: 'command', command, call: result.call, phase: 'answered', completes: 'yes', claims: [] } };
}

/** A watch whose client is paused or isolated. */
export function explainStalledWatch({ frame, latest }: Situation): Finding | undefined {
  const stalled = typedWatches(frame)
    .filter(({ client }) => `${client}` === latest.fault?.text)
    .map((watch) => watchStateOf(frame, watch))
    .findLast((state) => state?.type === 'watching' && state.clientFault !== undefined);
  return stalled && findingOf(frame, stalled);
}

/** A client that returns to find that its last command, a `lock` or `elect`, has lost its key. */
export function explainLostLock({ frame, latest }: Situation): Finding | undefined {
  const last = frame.callIndex.commands.findLast(
    ({ result }) => `${result.client}` === latest.fault?.text && result.at <= frame.time,
  );
  const result = last && latest.isRecent ? blockingResultOf(frame, last.result.call) : undefined;
  return result && hasLostKey(result) ? findingOf(frame, result) : undefined;
}

/** A `del` or `lease revoke` has taken the key of a `lock` or `elect`. */
export function explainTakenLock({ frame, latest: { result } }: Situation): Finding | undefined {
  const isRemoval = (result?.type === 'delete' || result?.type === 'leaseRevoked') && result.entry !== undefined;
  const lost = isRemoval ? contenderResults(frame, result.entry?.index).find(hasLostKey) : undefined;
  return lost && findingOf(frame, lost);
}

function hasLostKey(result: CommandResult): boolean {
  return result.type === 'lock' && result.status.state === 'left' && result.status.departure.cause !== 'released';
}

/** The clients whose watch on the key of a put has been sent an event since the put began, by a member that has applied it. */
function watchersOf(frame: Frame, { type, range, begunAt, entry }: CommandResult): readonly number[] {
  if (type !== 'put' || range === undefined || entry === undefined) return [];
  const { log, byCall } = frame.callIndex;
  const watches = typedWatches(frame).filter(({ id, client, member, answer, begunAt: since }) => {
    const request = log.open.get(id)?.request;
    const watched = request?.type === 'watch' ? request : byCall.get(id)?.result.range;
    const isSent =
      since < begunAt && (answer?.sentAt ?? 0) > begunAt && (frame.members[member - 1]?.appliedIndex ?? 0) >= entry.index;
    return isSent && watched !== undefined && rangeContains(watched, range.key) && !frame.faults.pausedClients.includes(client);
  });
  return [...new Set(watches.map(({ client }) => client))];
}

/** Of a request that got no response, the frame also knows where it stopped, and whether a write without an entry is lost. */
function findingOf(frame: Frame, given: CommandResult): Finding {
  const isUnanswered = given.type === 'failed' && given.cause === 'timeout' && ['none', 'unknown', 'lost'].includes(given.effect);
  const call = isUnanswered
    ? [...frame.calls, frame.failedCalls?.[given.client]].find((each) => each?.id === given.call)
    : undefined;
  const isLost =
    call !== undefined && given.type === 'failed' && given.effect === 'unknown' && writeOutcomeOf(frame, call) === 'lost';
  const result: CommandResult = isLost ? { ...given, effect: 'lost' } : given;
  const elapsed = result.at - result.begunAt;
  const isSlow = ['put', 'get', 'delete', 'txn'].includes(result.type) && elapsed >= 2 * frame.timing.heartbeat;
  const activity = { type: 'result', result, duration: isSlow ? elapsed : undefined, watchers: watchersOf(frame, result) } as const;
  return { activity, why: { type: 'result', result, request: call && requestStateOf(frame, call) } };
}

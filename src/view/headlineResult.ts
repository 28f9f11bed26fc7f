/** Puts the latest result into the line below the headline, until there is something newer to say. */

import { isWorkloadCall } from '../sim/index.ts';
import { leaderWithQuorum, reachesQuorum } from './availability/index.ts';
import { describedCall } from './explain/clientRequests.ts';
import type { Explanation, Rationale } from './explain/explanation.ts';
import { explainDropped } from './explain/faults.ts';
import { explainFaults } from './explain/members.ts';
import { explainLeaseExpiry } from './explain/storeChanges.ts';
import { explain } from './explainHeadline.ts';
import type { CommandResult } from './frame/commandResult.ts';
import { isLeaseExpiry } from './frame/entryTexts.ts';
import type { CallFrame, Frame } from './frame/frame.ts';
import { isAutomaticCall } from './frame/keepAlives.ts';
import { watchStateOf } from './results/blockingResults.ts';
import { appliedTerm, isInherited } from './results/leaseFacts.ts';
import { latestResult, resultOf } from './results/selectResult.ts';
import { isCampaigning } from './selectors/election.ts';

/** Any other command only ends the previous result, because the headline describes what it does to the cluster. */
const STORE_REQUEST = /^(?:put|range|deleteRange|txn|compaction|lease)/;
/** The reasons that the headline gives when nothing is happening. */
const IDLE_REASONS: readonly Rationale['type'][] = ['idle', 'heartbeats', 'faultTolerance', 'singleMember'];

/** @param exampleCalls the number of initial calls that the page made itself, whose results do not stay */
export function explainWithResult(frame: Frame, exampleCalls: number): Explanation {
  const explanation = explain(frame);
  const dropped = explainDropped(frame);
  if (dropped !== undefined) return { ...explanation, why: dropped };
  const result = latestOrWatchResult(frame);
  const open = frame.calls.findLast((call) => call.id > (result?.call ?? 0) && isOpenCommand(frame, call));
  if (open !== undefined) return withOpenCommand(frame, explanation, open);
  if (result === undefined || result.call <= exampleCalls || isMoreImportant(explanation, result)) return explanation;
  if (hasNewer(frame, explanation, result)) return withLastingEffect(frame, withLeaseExpiry(frame, explanation, result));
  return STORE_REQUEST.test(result.request) || result.type.startsWith('watch')
    ? withResult(frame, explanation, result)
    : explanation;
}

function withResult(frame: Frame, { leaderStatus, activity: current, why }: Explanation, result: CommandResult): Explanation {
  const isOtherWork = describedCall(frame, current) !== undefined || why.type === 'revoked' || why.type === 'compacted';
  const activity = isOtherWork ? undefined : current;
  const member = frame.members[result.member - 1]?.name ?? '';
  const leader = leaderStatus.type === 'leads' ? leaderWithQuorum(frame) : undefined;
  const isHealthy = leader !== undefined && activity === undefined && explainFaults(frame, leader) === undefined;
  return { leaderStatus, activity, why: { type: 'result', result, member, isHealthy } };
}

function typedWatches({ calls }: Frame): readonly CallFrame[] {
  return calls.filter(({ kind, state, partOf, command }) => kind === 'watch' && state === 'open' && !partOf && !command);
}

/** A typed watch is a newer command, although it has not ended. Under a workload its lag changes too fast to read. */
function latestOrWatchResult(frame: Frame): CommandResult | undefined {
  const result = latestResult(frame);
  const watch = typedWatches(frame).at(-1);
  if (watch === undefined || watch.begunAt < (result?.at ?? 0)) return result;
  const lag = frame.calls.some(({ id }) => isWorkloadCall(id)) ? undefined : resultOf(frame, watch.id);
  return lag ?? watchStateOf(frame, watch);
}

/** Whether a typed request waits for its response. `lock`, `elect` and `watch` have results while they run. */
function isOpenCommand(frame: Frame, call: CallFrame): boolean {
  return call.state === 'open' && call.kind !== 'watch' && !call.partOf && !call.command && !isAutomaticCall(frame, call);
}

/** The headline follows requests about keys by itself. */
function withOpenCommand({ callIndex }: Frame, explanation: Explanation, { id }: CallFrame): Explanation {
  const request = callIndex.byCall.get(id)?.result.request ?? callIndex.log.open.get(id)?.request.type;
  if (explanation.activity !== undefined || !request?.startsWith('lease')) return explanation;
  return { ...explanation, activity: { type: 'waits', operation: 'lease request' } };
}

/** After a fault or an election, an idle headline gives its effect on leases or on a watch. */
function withLastingEffect(frame: Frame, explanation: Explanation): Explanation {
  const leader = IDLE_REASONS.includes(explanation.why.type) ? leaderWithQuorum(frame) : undefined;
  if (leader === undefined || describedCall(frame, explanation.activity) !== undefined) return explanation;
  const start = appliedTerm(frame, frame.newCluster?.generation ?? 0, leader.appliedIndex);
  const isNew = start?.term === leader.term && start.at >= (frame.lastFaultOrElectionAt ?? 0);
  if (isNew && [...frame.callIndex.leaseEntries.keys()].some((lease) => isInherited(frame, lease, start, leader.appliedIndex)))
    return { ...explanation, why: { type: 'leasesRestarted', leader: leader.name } };
  const stalled = typedWatches(frame)
    .map((watch) => watchStateOf(frame, watch))
    .findLast((state) => state?.type === 'watching' && state.clientFault !== undefined);
  return stalled !== undefined && explanation.activity === undefined ? withResult(frame, explanation, stalled) : explanation;
}

/** A lease expiry that has replaced a result stays in its place. */
function withLeaseExpiry(frame: Frame, explanation: Explanation, result: CommandResult): Explanation {
  const write = frame.internalWrites.at(-1);
  const isIdle = explanation.leaderStatus.type === 'leads' && explanation.activity === undefined;
  if (!isIdle || write === undefined || !isLeaseExpiry(write.entry)) return explanation;
  if (hasNewer(frame, explanation, { ...result, at: write.at })) return explanation;
  return { ...explanation, ...explainLeaseExpiry(frame, write.entry, true) };
}

function hasNewer(frame: Frame, { leaderStatus, activity, why }: Explanation, { at, call }: CommandResult): boolean {
  const open = describedCall(frame, activity);
  if (open !== undefined && !isWorkloadCall(open.id) && open.id > call) return true;
  if (Math.max(frame.lastFaultOrElectionAt ?? 0, frame.internalWrites.at(-1)?.at ?? 0) > at) return true;
  if (why.type === 'revoked' && why.changes === undefined) return true;
  // Under a working leader, a member that is cut off campaigns again and again, and changes nothing.
  return frame.members.some(
    (member) =>
      member.changedAt > at && (leaderStatus.type !== 'leads' || (isCampaigning(frame, member) && reachesQuorum(frame, member))),
  );
}

/** A breach of safety, a brief repair of a log, or the reason for a failure about which nothing else is known. */
function isMoreImportant({ leaderStatus, why }: Explanation, result: CommandResult): boolean {
  if (why.type === 'breach' || why.type === 'splitBrain') return true;
  if ((why.type === 'overwrites' && why.claims.length > 0) || (why.type === 'snapshot' && why.index !== undefined)) return true;
  return result.type === 'failed' && (why.type === 'alarm' || (leaderStatus.type !== 'leads' && result.effect !== 'applied'));
}

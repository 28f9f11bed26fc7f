/** Puts the latest result into the line below the headline, until there is something newer to say. */
import { isWorkloadCall } from '../sim/index.ts';
import { reachesQuorum } from './availability/index.ts';
import { describedCall } from './explain/clientRequests.ts';
import type { Explanation } from './explain/explanation.ts';
import { explainLeaseExpiry } from './explain/storeChanges.ts';
import { explain } from './explainHeadline.ts';
import type { CommandResult } from './frame/commandResult.ts';
import { isLeaseExpiry } from './frame/entryTexts.ts';
import type { Frame } from './frame/frame.ts';
import { latestResult, resultOf } from './results/selectResult.ts';
import { isCampaigning } from './selectors/election.ts';

/** Any other command only ends the previous result, because the headline describes what it does to the cluster. */
const STORE_REQUEST = /^(?:put|range|deleteRange|txn|compaction|lease)/;

/** @param exampleCalls the number of initial calls that the page made itself, whose results do not stay */
export function explainWithResult(frame: Frame, exampleCalls: number): Explanation {
  const explanation = explain(frame);
  const result = latestOrWatchResult(frame);
  if (result === undefined || result.call <= exampleCalls) return explanation;
  if (!STORE_REQUEST.test(result.request) && result.type !== 'watchCompacted' && result.type !== 'watchBehind') return explanation;
  if (isMoreImportant(explanation, result)) return explanation;
  if (hasNewer(frame, explanation, result)) return withLeaseExpiry(frame, explanation, result);
  const { leaderStatus, activity, why } = explanation;
  const isOtherWork = describedCall(frame, activity) !== undefined || why.type === 'revoked' || why.type === 'compacted';
  const member = frame.members[result.member - 1]?.name ?? '';
  return { leaderStatus, activity: isOtherWork ? undefined : activity, why: { type: 'result', result, member } };
}

/** A typed watch is a newer command, although it has not ended. Under a workload its lag changes too fast to read. */
function latestOrWatchResult(frame: Frame): CommandResult | undefined {
  const result = latestResult(frame);
  const watch = frame.calls.findLast(
    ({ kind, state, partOf, command }) => kind === 'watch' && state === 'open' && !partOf && !command,
  );
  if (watch === undefined || watch.begunAt < (result?.at ?? 0)) return result;
  return frame.calls.some(({ id }) => isWorkloadCall(id)) ? undefined : resultOf(frame, watch.id);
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

/** Finds the event that the headline is about: the user's latest command or fault, unless leadership or data has changed since. */

import { isWorkloadCall } from '../../sim/index.ts';
import { HORIZON, leaderWithQuorum } from '../availability/index.ts';
import type { CommandResult } from '../frame/commandResult.ts';
import { entryText, isLeaseExpiry } from '../frame/entryTexts.ts';
import type { ActionDescription } from '../frame/faultTypes.ts';
import type { CallFrame, Frame, MemberFrame } from '../frame/frame.ts';
import { isAutomaticCall } from '../frame/keepAlives.ts';
import { observedElection } from '../frame/lockContenders.ts';
import type { EntryText } from '../frame/logTypes.ts';
import { logEnd, logTerm } from '../frame/lookup.ts';
import { watchStateOf } from '../results/blockingResults.ts';
import { latestResult, resultOf } from '../results/selectResult.ts';
import type { Explanation } from './explanation.ts';

/** `election`: a leader was elected or has stepped down. `failure` is a result too. */
export type Cause = ActionDescription['is'] | 'command' | 'result' | 'failure' | 'election' | 'internalWrite' | 'none';

export interface LatestEvent {
  readonly cause: Cause;
  readonly at: number;
  /** An event that leaves no lasting condition is reported only while it is recent. */
  readonly isRecent: boolean;
  readonly fault?: ActionDescription;
  /** A call that waits for its response. */
  readonly call?: CallFrame;
  /** The page has made the call itself, so it is no news. */
  readonly isExample?: boolean;
  readonly result?: CommandResult;
  /** A lease's expiry, or an automatic compaction. */
  readonly entry?: EntryText;
}

/** The input of the headline's rows. */
export interface Situation {
  readonly frame: Frame;
  /** Undefined unless there is one leader, and it reaches a quorum. */
  readonly leader: MemberFrame | undefined;
  readonly leadership: Explanation;
  readonly latest: LatestEvent;
  readonly isWithheld: boolean;
}

type Candidate = Omit<LatestEvent, 'isRecent'>;

/** @param resultsAfter the calls up to this one have no result */
export function latestEventOf(frame: Frame, resultsAfter: number): LatestEvent {
  const { lastFault, leadershipChangedAt, timing, time } = frame;
  const hasResults = Number.isFinite(resultsAfter);
  const result = hasResults ? latestOrWatchResult(frame) : undefined;
  const call = frame.calls.findLast((each) => isAwaited(frame, each));
  // The election is a part of a transfer.
  const callAt = Math.max(call?.begunAt ?? 0, (call?.changes === 'leader' && leadershipChangedAt) || 0);
  // Of events at one instant, the last in this list counts.
  const events: readonly (Candidate | false | undefined)[] = [
    internalWriteOf(frame),
    leadershipChangedAt !== undefined && { cause: 'election', at: leadershipChangedAt },
    result && result.call > resultsAfter && { cause: result.type === 'failed' ? 'failure' : 'result', at: result.at, result },
    lastFault && { cause: lastFault.description.is, at: lastFault.at, fault: lastFault.description },
    call && { cause: 'command', at: callAt, call, isExample: hasResults && call.id <= resultsAfter },
  ];
  const latest = events.reduce<Candidate>((best, each) => (each && each.at >= best.at ? each : best), { cause: 'none', at: 0 });
  return { ...latest, isRecent: time - latest.at < HORIZON * timing.electionTimeout };
}

/** Whether a typed request waits for its response. `lock`, `elect` and `watch` have results while they wait for others. */
function isAwaited(frame: Frame, call: CallFrame): boolean {
  const { state, kind, partOf, command, isBackground } = call;
  if (state !== 'open' || kind === 'watch' || isBackground || observedElection(command) !== undefined) return false;
  return partOf === undefined ? !isAutomaticCall(frame, call) : partOf.step === 'enqueue' || partOf.step === 'release';
}

export function typedWatches({ calls }: Frame): readonly CallFrame[] {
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

/** A lease expiry that a working leader is replicating, or else the latest committed internal write. */
function internalWriteOf(frame: Frame): Candidate | undefined {
  const leader = leaderWithQuorum(frame);
  const end = leader === undefined ? 0 : logEnd(leader.log);
  const last = leader && end > frame.highestCommitIndex && entryText(frame.texts, logTerm(leader.log, end), end);
  const write = last && isLeaseExpiry(last) ? { entry: last, at: frame.time - 1 } : frame.internalWrites.at(-1);
  return write && { cause: 'internalWrite', ...write };
}

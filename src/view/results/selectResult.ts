/**
 * Selects results at a frame, and adds the facts that a response lacks: entry, version, staleness, and the effect of a failed
 * write.
 */

import { firstWhere } from '../../base/index.ts';
import type { EntryRecord, HistoryOperation } from '../../sim/index.ts';
import { fateOf } from '../facts/fate.ts';
import { endCall } from '../fold/endedCall.ts';
import type { EndedCall } from '../frame/callIndex.ts';
import type { CommandResult } from '../frame/commandResult.ts';
import { isAlarm, isLeaseExpiry } from '../frame/entryTexts.ts';
import type { Frame } from '../frame/frame.ts';
import { keyChanges } from '../frame/keyChanges.ts';
import { tablesOfCall } from '../frame/tablesAt.ts';
import { blockingResultOf, contenderResults } from './blockingResults.ts';
import { divergentTxns, entryOf, isMissedBy, isOverwritten, tookEffectBefore } from './entryEffects.ts';
import { falseCompareOf } from './falseCompare.ts';
import { attachedKey, detachedKey, missedLeaseChange, restartingTerm } from './leaseFacts.ts';
import { missedChange, timeOf } from './staleness.ts';
import { changedMember, wholeResultOf } from './typedCommands.ts';

/** Of the writes with an unknown effect, this many of the latest can still become the latest result. */
const MAX_UNKNOWN_WRITES = 8;

/** Of the call's whole command. Undefined while there is nothing to say about an open call, and for the workload's calls. */
export function resultOf(frame: Frame, call: number): CommandResult | undefined {
  const blocking = blockingResultOf(frame, call);
  if (blocking !== undefined) return blocking;
  const ended = frame.callIndex.byCall.get(call);
  return ended !== undefined && ended.result.at <= frame.time ? commandResultOf(frame, ended) : undefined;
}

/** The result of an operation of the client history, which may be the workload's, or end after the playhead. */
export function operationResult(frame: Frame, operation: HistoryOperation): CommandResult | undefined {
  const { call, client, member, request, called: begunAt, returned, outcome } = operation;
  if (outcome === undefined || returned === undefined) return undefined;
  const { byCall, log } = frame.callIndex;
  const ended = byCall.get(call);
  if (ended !== undefined) return withClusterFacts(frame, ended);
  const unlogged = endCall({ call, client, member, request, begunAt, generation: 0 }, outcome, returned);
  // The history does not say which generation has answered.
  return log.appliedAt.length > 1 ? unlogged.result : withClusterFacts(frame, unlogged);
}

/** The result of the command that ended or took effect last. Automatic keep-alives and the workload do not count. */
export function latestResult(frame: Frame): CommandResult | undefined {
  const lastOf = (calls: readonly EndedCall[], count: number) => {
    const end = firstWhere(calls.length, (i) => (calls[i]?.result.at ?? 0) > frame.time);
    return calls.slice(Math.max(0, end - count), end);
  };
  return [...lastOf(frame.callIndex.unknownWrites, MAX_UNKNOWN_WRITES), ...lastOf(frame.callIndex.commands, 1)]
    .flatMap((call) => blockingResultOf(frame, call.result.call) ?? commandResultOf(frame, call) ?? [])
    .concat(contenderResults(frame, frame.internalWrites.at(-1)?.entry.index))
    .sort((a, b) => a.at - b.at)
    .at(-1);
}

/** The result without the facts that its client cannot know, which may answer an open question. Undefined if it has no others. */
export function asSeenByClient(frame: Frame, result: CommandResult | undefined): CommandResult | undefined {
  if (result === undefined || result.type === 'watchBehind' || result.type === 'observer') return undefined;
  if (result.type === 'endpoints' || result.type === 'running') return result;
  return frame.callIndex.byCall.get(result.call)?.result ?? result;
}

/** Whether a write has ended with an error after which it may still take effect, as far as its client can tell. */
export function isOutcomeUnknown({ callIndex }: Frame, call: number): boolean {
  const result = callIndex.byCall.get(call)?.result;
  return result?.type === 'failed' && result.effect === 'unknown';
}

export function isStale(result: CommandResult | undefined): boolean {
  return result !== undefined && 'stale' in result && result.stale !== undefined;
}

function commandResultOf(frame: Frame, call: EndedCall): CommandResult | undefined {
  return wholeResultOf(frame, call, (each) => withClusterFacts(frame, each));
}

function withClusterFacts(frame: Frame, call: EndedCall): CommandResult {
  const txns = divergentTxns(frame, call);
  const result = withLogFacts(frame, call, txns.length > 0);
  if (result.type === 'failed' && txns.includes(call)) return { ...result, effect: 'diverged' };
  const own = txns.find((txn) => txn.result.member === result.member)?.result;
  const member = frame.members[result.member - 1];
  // A restart or a snapshot may have rebuilt its store.
  if (own === undefined || member === undefined || member.since > own.at || member.snapshotsInstalled > 0) return result;
  const divergedAt = frame.entryOfCall.get(own.call)?.index;
  return divergedAt !== undefined && ['put', 'get', 'delete', 'txn'].includes(result.type) ? { ...result, divergedAt } : result;
}

/** @param hasDiverged the members' stores differ, so the tables' revisions and versions may not be those of the call's member */
function withLogFacts(frame: Frame, call: EndedCall, hasDiverged: boolean): CommandResult {
  const { callIndex } = frame;
  const { result, generation } = call;
  const tables = tablesOfCall(callIndex, call);
  const appliedAt = (index: number | undefined) => timeOf(callIndex.log.appliedAt, generation, index);
  const isOneHistory = !hasDiverged && !isOverwritten(frame, call);
  const stale = () => (isOneHistory ? missedChange(callIndex, call, Math.max(frame.time, result.at)) : undefined);
  const logged = entryOf(frame, call);
  const entry = logged && { term: logged.term, index: logged.index };
  // A write without a response takes effect later, perhaps not on its own member.
  const written = entry && (result.type === 'failed' ? frame : tables).revisionAt.get(entry.index);
  // With an unsafe switch, members can apply different entries at one index, and the call's entry may not be its member's.
  const isKnown =
    entry !== undefined && (written ?? result.revision) === result.revision && !hasRival(frame, entry) && !hasDiverged;
  const detached = () => (isKnown && isOneHistory ? detachedKey(tables, entry.index) : undefined);
  const changes = () => (isKnown ? keyChanges(tables, entry.index) : undefined);
  switch (result.type) {
    case 'put':
      // A put that was answered before its commit may report a revision that its entry did not create.
      if (!isKnown || written === undefined) return result;
      return { ...result, entry, version: tables.changesAt.get(entry.index)?.[0]?.version, detached: detached() };
    case 'get':
      return { ...result, stale: stale(), missedCompaction: isOneHistory ? missedCompaction(frame, call) : undefined };
    case 'txn': {
      const hasEveryChange = isOneHistory && generation === 0 && frame.initialStore.index === 0 && frame.unsafe.length === 0;
      const falseCompare = call.failedTxn && falseCompareOf(call.failedTxn, hasEveryChange ? tables : undefined);
      return { ...result, entry, changes: changes(), detached: detached(), stale: stale(), falseCompare };
    }
    case 'leaseList':
      return { ...result, stale: isOneHistory ? missedLeaseChange(frame, call) : undefined };
    case 'leaseRenewed':
      return { ...result, key: isOneHistory ? attachedKey(frame, tables, result.lease, call.applied) : undefined };
    case 'leaseRemaining':
      return { ...result, restartedIn: restartingTerm(frame, result.lease, call) };
    case 'leaseRevoked':
      return { ...result, entry, changes: changes() };
    case 'leaseMissing': {
      const earlier = (callIndex.leaseEntries.get(result.lease) ?? []).filter((each) => tookEffectBefore(frame, each, call));
      const grant = earlier.findLastIndex(({ value }) => value === 'leaseGrant');
      const end = grant < 0 ? earlier.find(isLeaseExpiry) : earlier[grant + 1];
      return { ...result, entry, cause: end && (isLeaseExpiry(end) ? 'expired' : 'revoked') };
    }
    case 'compacted': {
      if (entry === undefined) return result;
      const compactedTo = highestCompaction(frame, call, callIndex.compactions);
      return { ...result, entry, compactedTo: compactedTo >= Math.max(1, result.revision) ? compactedTo : undefined };
    }
    case 'futureRevision':
      return { ...result, entry, isBehind: entry === undefined && appliedAt(tables.revisions.get(result.revision)) <= result.at };
    case 'members':
      return { ...result, entry, ...changedMember(frame, result) };
    case 'leaderMoved':
      return {
        ...result,
        leader: callIndex.log.terms.findLast((term) => term.generation === generation && term.at <= result.at)?.leader,
      };
    case 'failed': {
      if (logged !== undefined && isAlarm(logged)) return { ...result, effect: 'none' };
      const fate = logged && result.effect === 'unknown' ? fateOf(frame, logged) : 'open';
      if (fate === 'doomed') return { ...result, effect: 'lost' };
      if (fate === 'open' || appliedAt(entry?.index) > frame.time) return result;
      const at = Math.max(result.at, appliedAt(entry?.index));
      return {
        ...result,
        entry,
        at,
        revision: written ?? result.revision,
        effect: written === undefined ? 'committed' : 'applied',
      };
    }
    default:
      return { ...result, entry };
  }
}

/** The highest revision of those compactions that took effect before a call; 0 = none. */
function highestCompaction(frame: Frame, call: EndedCall, compactions: readonly EntryRecord[]): number {
  const { revisions } = tablesOfCall(frame.callIndex, call);
  return compactions
    .filter((each) => (revisions.get(Number(each.key)) ?? each.index) < each.index && tookEffectBefore(frame, each, call))
    .reduce((highest, { key }) => Math.max(highest, Number(key)), 0);
}

function missedCompaction(frame: Frame, call: EndedCall): number | undefined {
  const missed = frame.callIndex.compactions.filter((each) => isMissedBy(frame, each, call));
  const revision = highestCompaction(frame, call, missed);
  return revision > call.result.revision ? revision : undefined;
}

function hasRival(frame: Frame, { term, index }: NonNullable<CommandResult['entry']>): boolean {
  return frame.unsafe.length > 0 && fateOf(frame, { term, index }) !== 'committed';
}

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
import type { Frame } from '../frame/frame.ts';
import { keyChanges } from '../frame/keyChanges.ts';
import type { LogTables } from '../frame/logTypes.ts';
import { tablesOfCall } from '../frame/tablesAt.ts';
import { blockingResultOf, contenderResults } from './blockingResults.ts';
import { divergentTxns, entryOf, isMissedBy, isOverwritten, tookEffectBefore } from './entryEffects.ts';
import { falseCompareOf } from './falseCompare.ts';
import { attachedKey, detachedKey, endOfLease, missedLeaseChange, restartingTerm } from './leaseFacts.ts';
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

export function isStale(result: CommandResult | undefined): boolean {
  return result !== undefined && 'stale' in result && result.stale !== undefined;
}

function commandResultOf(frame: Frame, call: EndedCall): CommandResult | undefined {
  return wholeResultOf(frame, call, (each) => withClusterFacts(frame, each));
}

function withClusterFacts(frame: Frame, call: EndedCall): CommandResult {
  const txns = divergentTxns(frame, call);
  const evidence = evidenceOf(frame, call, txns.length > 0);
  const logged = withLogFacts(call.result, evidence);
  const result = evidence.isOneHistory ? withHistoryFacts(logged, evidence) : logged;
  if (result.type === 'failed' && txns.includes(call)) return { ...result, effect: 'diverged' };
  const own = txns.find((txn) => txn.result.member === result.member)?.result;
  const member = frame.members[result.member - 1];
  // A restart or a snapshot may have rebuilt its store.
  if (own === undefined || member === undefined || member.since > own.at || member.snapshotsInstalled > 0) return result;
  const divergedAt = frame.entryOfCall.get(own.call)?.index;
  return divergedAt !== undefined && ['put', 'get', 'delete', 'txn'].includes(result.type) ? { ...result, divergedAt } : result;
}

/** The log's record of a call, and how far a result may rely on it. */
interface CallEvidence {
  readonly frame: Frame;
  readonly call: EndedCall;
  /** The tables of the member that answered. */
  readonly tables: LogTables;
  readonly entry: CommandResult['entry'];
  /** The member's store has the same history as the cluster's, so its revisions can be compared with the committed ones. */
  readonly isOneHistory: boolean;
  /** The index of the call's entry, if the tables certainly describe that entry there. */
  readonly ownIndex: number | undefined;
}

/** @param hasDiverged the members' stores differ, so the tables' revisions and versions may not be those of the call's member */
function evidenceOf(frame: Frame, call: EndedCall, hasDiverged: boolean): CallEvidence {
  const tables = tablesOfCall(frame.callIndex, call);
  const logged = entryOf(frame, call);
  const entry = logged && { term: logged.term, index: logged.index };
  const { revision } = call.result;
  // With an unsafe switch, members can apply different entries at one index, and the call's entry may not be its member's.
  const isOwn = entry && (tables.revisionAt.get(entry.index) ?? revision) === revision && !hasRival(frame, entry) && !hasDiverged;
  const isOneHistory = !hasDiverged && !isOverwritten(frame, call);
  return { frame, call, tables, entry, isOneHistory, ownIndex: isOwn ? entry.index : undefined };
}

/** Adds what the call's own entry and the entries before it show. */
function withLogFacts(result: CommandResult, evidence: CallEvidence): CommandResult {
  const { frame, call, tables, entry, ownIndex } = evidence;
  const changes = () => (ownIndex === undefined ? undefined : keyChanges(tables, ownIndex));
  switch (result.type) {
    case 'put':
      // A put that was answered before its commit may report a revision that its entry did not create.
      if (ownIndex === undefined || !tables.revisionAt.has(ownIndex)) return result;
      return { ...result, entry, version: tables.changesAt.get(ownIndex)?.[0]?.version };
    case 'get':
    case 'leaseList':
    case 'leaseRenewed':
      return result;
    case 'txn':
      return { ...result, entry, changes: changes(), compares: falseCompareIn(evidence) ?? result.compares };
    case 'leaseRemaining':
      return { ...result, restartedIn: restartingTerm(frame, result.lease, call) };
    case 'leaseRevoked':
      return { ...result, entry, changes: changes() };
    case 'leaseMissing':
      return { ...result, entry, cause: endOfLease(frame, result.lease, call) };
    case 'compacted': {
      if (entry === undefined) return result;
      const compactedTo = highestCompaction(frame, call, frame.callIndex.compactions);
      return { ...result, entry, compactedTo: compactedTo >= Math.max(1, result.revision) ? compactedTo : undefined };
    }
    case 'futureRevision': {
      const createdAt = timeOf(frame.callIndex.log.appliedAt, call.generation, tables.revisions.get(result.revision));
      return { ...result, entry, isBehind: entry === undefined && createdAt <= result.at };
    }
    case 'members':
      return { ...result, entry, ...changedMember(frame, result) };
    case 'leaderMoved': {
      const term = frame.callIndex.log.terms.findLast(({ generation, at }) => generation === call.generation && at <= result.at);
      return { ...result, leader: term?.leader };
    }
    case 'failed':
      return withEffect(result, evidence);
    default:
      return { ...result, entry };
  }
}

/** Adds what only a comparison with the cluster's history shows. It needs `isOneHistory`. */
function withHistoryFacts(result: CommandResult, { frame, call, tables, ownIndex }: CallEvidence): CommandResult {
  const stale = () => missedChange(frame.callIndex, call, Math.max(frame.time, result.at));
  const detached = () => (ownIndex === undefined ? undefined : detachedKey(tables, ownIndex));
  switch (result.type) {
    case 'put':
      return result.entry === undefined ? result : { ...result, detached: detached() };
    case 'get':
      return { ...result, stale: stale(), missedCompaction: missedCompaction(frame, call) };
    case 'txn':
      return { ...result, stale: stale(), detached: detached() };
    case 'leaseList':
      return { ...result, stale: missedLeaseChange(frame, call) };
    case 'leaseRenewed':
      return { ...result, key: attachedKey(frame, tables, result.lease, call.applied) };
    default:
      return result;
  }
}

function falseCompareIn({ frame, call, tables, isOneHistory }: CallEvidence): readonly string[] | undefined {
  const hasEveryChange = isOneHistory && call.generation === 0 && frame.initialStore.index === 0 && frame.unsafe.length === 0;
  return call.failedTxn && falseCompareOf(call.failedTxn, hasEveryChange ? tables : undefined);
}

/** Adds what has become of a failed write. Without a response it takes effect later, perhaps not on its own member. */
function withEffect(result: CommandResult & { readonly type: 'failed' }, { frame, call, entry }: CallEvidence): CommandResult {
  const logged = entryOf(frame, call);
  // A member also reports a full store after it has applied the write, so only the missing entry proves a refusal.
  if (logged === undefined) return result.error === 'mvcc: database space exceeded' ? { ...result, effect: 'none' } : result;
  const fate = result.effect === 'unknown' ? fateOf(frame, logged) : 'open';
  if (fate === 'doomed') return { ...result, effect: 'lost' };
  const appliedAt = timeOf(frame.callIndex.log.appliedAt, call.generation, logged.index);
  if (fate === 'open' || appliedAt > frame.time) return result;
  const written = frame.revisionAt.get(logged.index);
  const effect = written === undefined ? 'committed' : 'applied';
  return { ...result, entry, at: Math.max(result.at, appliedAt), revision: written ?? result.revision, effect };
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

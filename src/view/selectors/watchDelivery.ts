/** Selects the events that a typed watch has received or is about to receive, with the terms of the entries that caused them. */
import { firstWhere } from '../../base/index.ts';
import { isWorkloadCall } from '../../sim/index.ts';
import { type WatchResult, watchResultAt } from '../fold/readResults.ts';
import { entryText } from '../frame/entryTexts.ts';
import type { CallFrame, Frame } from '../frame/frame.ts';
import { logTerm } from '../frame/lookup.ts';
import { tablesAt, textsOn } from '../frame/tablesAt.ts';

/** A response with events that the client has read. The term is 0 if the entry is older than the run. */
export interface ReceivedEvents extends WatchResult {
  readonly term: number;
}

/** A watch's latest response carries events that deserve attention, only the workload's events, or no events. */
export type WatchResponseKind = { readonly type: 'events'; readonly term: number } | { readonly type: 'workload' | 'noEvents' };

/** The latest response with events, apart from the workload's, which come too fast to be followed. */
export function receivedEvents(frame: Frame, call: CallFrame, results: readonly WatchResult[]): ReceivedEvents | undefined {
  const { watch, client } = call;
  const latest = watchResultAt(results, frame.time);
  if (watch === undefined || latest === undefined || frame.faults.pausedClients.includes(client)) return undefined;
  const result = causeOf(frame, call, latest.revision).isWorkload ? resultOfRevision(results, watch.latestChange) : latest;
  if (result === undefined || result.time > frame.time) return undefined;
  // A client that was paused reads its events when it resumes.
  const read = watch.late
    ? frame.changeList.findLast((each) => each.type === 'watchEvents' && each.clients.includes(client))
    : undefined;
  return { ...result, time: Math.max(result.time, read?.at ?? 0), term: causeOf(frame, call, result.revision).term };
}

export function watchResponseKind(frame: Frame, call: CallFrame, results: readonly WatchResult[]): WatchResponseKind {
  const { watch, answer } = call;
  if (watch === undefined || answer === undefined || !answer.ok) return { type: 'noEvents' };
  const result = watchResultAt(results, answer.arrivesAt);
  if (result?.time === answer.arrivesAt) {
    const { term, isWorkload } = causeOf(frame, call, result.revision);
    return isWorkload ? { type: 'workload' } : { type: 'events', term };
  }
  // A response is recorded only when it arrives. Until then, it has events if its member has applied an awaited change.
  const awaited = watch.nextRevision <= watch.latestChange ? causeOf(frame, call, watch.latestChange) : undefined;
  if (awaited?.isApplied && !watch.isBroken && frame.time < answer.arrivesAt) return { type: 'events', term: awaited.term };
  return { type: frame.faults.workload === undefined ? 'noEvents' : 'workload' };
}

function resultOfRevision(results: readonly WatchResult[], revision: number): WatchResult | undefined {
  const result = results[firstWhere(results.length, (i) => (results[i]?.revision ?? 0) >= revision)];
  return result?.revision === revision ? result : undefined;
}

/** The entry that created a revision on the watch's member. Old events come once, so they never count as the workload's. */
function causeOf(frame: Frame, call: CallFrame, revision: number): { term: number; isApplied: boolean; isWorkload: boolean } {
  const member = frame.members[call.member - 1];
  const index = tablesAt(frame.callIndex.tables, call.member, frame.time).revisions.get(revision);
  if (member === undefined || index === undefined) return { term: 0, isApplied: false, isWorkload: false };
  const term = logTerm(member.log, index) || logTerm(frame.committed, index);
  const isNew = revision > (call.watch?.createdAt ?? 0);
  const isWorkload = isNew && isWorkloadCall(entryText(textsOn(frame, member), term, index)?.call ?? 0);
  return { term, isApplied: member.appliedIndex >= index, isWorkload };
}

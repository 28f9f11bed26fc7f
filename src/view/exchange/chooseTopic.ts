/** Chooses what an exchange is about: the latest request, election or repair at a time. */
import type { ClusterActivity } from '../explain/explanation.ts';
import type { Change } from '../frame/changeTypes.ts';
import type { Frame } from '../frame/frame.ts';
import type { MessageOutcome } from '../frame/messageOutcome.ts';
import { type RequestOperation, requestOperationOf } from '../frame/operations.ts';
import type { SequenceEvent } from '../sequence/events.ts';
import { findEventAt } from '../sequence/findEvents.ts';
import { kindCode } from '../sequence/kindCodes.ts';
import { positionOfId } from '../sequence/levelOfDetail.ts';
import { firstIdAfter, sequenceEventAt } from '../sequence/readEvents.ts';
import { kindIndexOf, type SequenceIndex } from '../sequence/sequenceIndex.ts';
import { chainOf } from './causes.ts';

/** The inputs of an exchange: the run's events up to `live`, and the frame at the playhead. */
export interface ExchangeSource {
  readonly index: SequenceIndex;
  readonly frame: Frame;
  readonly live: number;
  readonly headline: HeadlineSubject;
  /** The headline speaks of the step at this time. */
  readonly stepAt?: number | undefined;
}

export interface HeadlineSubject {
  readonly activity: ClusterActivity | undefined;
  /** Either line states this outcome. */
  readonly outcome: MessageOutcome | undefined;
  /** The large line follows this change. It states a condition instead if the change is over. */
  readonly change: Change | undefined;
  /** The user last acted at this time. */
  readonly actionAt: number;
}

export interface ExchangeTopic {
  /** The events that must be shown, in time order. */
  readonly events: readonly SequenceEvent[];
  /** The role changes before an election: the candidacies of a split vote, or the old leader's stepping down. */
  readonly prelude: readonly SequenceEvent[];
  readonly request?: RequestOperation | undefined;
  /** The user has dropped, delayed or repeated these messages. A lost one is followed by the event that made up for it. */
  readonly messages?: readonly SequenceEvent[];
  readonly outcome?: MessageOutcome;
}

/** Subjects belong to one election or repair while they are at most this many steps apart, such as a message or an fsync. */
const MAX_STEPS_APART = 4;
const MAX_SUBJECTS_EACH_WAY = 24;
/** A call that was sent again and again is shown by its last events. */
const MAX_CALL_EVENTS = 4;

export function isRole(event: SequenceEvent, role: string): event is Extract<SequenceEvent, { readonly type: 'role' }> {
  return event.type === 'role' && event.role === role;
}

export function topicAt(source: ExchangeSource, time: number): ExchangeTopic | undefined {
  const endId = firstIdAfter(source.index, time);
  return topicOf(source, lastBefore(source.index.subjects.ids, endId), endId);
}

/** The latest election or repair, whatever requests have followed it. */
export function clusterTopicAt(source: ExchangeSource, time: number): ExchangeTopic | undefined {
  const { subjects, columns } = source.index;
  const endId = firstIdAfter(source.index, time);
  const subject = subjects.ids.findLast((id) => id < endId && columns.kind[id] !== kindCode('client'));
  return topicOf(source, subject ?? -1, endId);
}

/** The latest campaign, even if it cannot be won. */
export function campaignTopicAt(source: ExchangeSource, time: number): ExchangeTopic | undefined {
  const campaign = lastBefore(source.index.subjects.campaigns, firstIdAfter(source.index, time));
  return campaign < 0 ? undefined : topicAround(source, campaign);
}

/**
 * A member without a majority campaigns again and again. A campaign that is not won therefore does not replace what has happened
 * since the latest fault.
 */
function topicOf(source: ExchangeSource, subject: number, endId: number): ExchangeTopic | undefined {
  const { index } = source;
  const campaign = lastBefore(index.subjects.campaigns, endId);
  if (campaign > subject) {
    const election = topicAround(source, campaign);
    const isFirstSinceFault = subject < 0 || subject < lastBefore(kindIndexOf(index, 'fault').ids, campaign);
    if (isFirstSinceFault || election.events.some((event) => isRole(event, 'leader'))) return election;
  }
  if (subject < 0) return undefined;
  const event = sequenceEventAt(index, subject);
  if ('call' in event) return topicOfCall(source, event.call, subject);
  // A member that hears the winner late, as over a slow link, belongs to the election.
  const win = event.type === 'role' ? chainOf(index, event).find((each) => isRole(each, 'leader')) : undefined;
  return topicAround(source, win?.id ?? subject);
}

/** -1 if no id of the list is below `id`. */
export function lastBefore(ids: readonly number[], id: number): number {
  return ids[positionOfId(ids, id) - 1] ?? -1;
}

/** @param subject the id of the call's latest event that is shown */
export function topicOfCall(source: ExchangeSource, call: number, subject: number): ExchangeTopic {
  const { index, frame, live } = source;
  const ids = (index.subjects.idsOfCall.get(call) ?? []).filter((id) => id < firstIdAfter(index, live));
  const end = Math.max(MAX_CALL_EVENTS, ids.indexOf(subject) + 1);
  const own = ids.slice(0, end).slice(-MAX_CALL_EVENTS);
  const request = requestOperationOf([...frame.operations, ...frame.phaseTable.values()].reverse(), call);
  const work = request?.entry === undefined ? handoverIn(source, call, own) : entryEventsOf(source, request);
  const events = [...own.map((id) => sequenceEventAt(index, id, live)), ...work];
  return { events: events.filter(({ at }) => at <= live).sort((a, b) => a.id - b.id), prelude: [], request };
}

/** The election that a request for a leadership transfer has caused. Thesis §3.10. */
function handoverIn({ index }: ExchangeSource, call: number, [first = 0]: readonly number[]): readonly SequenceEvent[] {
  const action = index.recording.actions.get(index.orderOfCall.get(call) ?? -1);
  if (action?.type !== 'call' || action.request.type !== 'moveLeader') return [];
  const next = index.subjects.ids[positionOfId(index.subjects.ids, first + 1)];
  const event = next === undefined ? undefined : sequenceEventAt(index, next);
  return event !== undefined && isRole(event, 'leader') ? [event] : [];
}

/** The append of a write's entry, and then its commit or its deletion. */
function entryEventsOf(source: ExchangeSource, request: RequestOperation): readonly SequenceEvent[] {
  const { entry, starts } = request;
  if (entry === undefined) return [];
  const { index } = source;
  const append = findEventAt(index, starts.replicating ?? -1, (each) => each.type === 'append' && each.member === entry.leader);
  const commit = findEventAt(index, starts.committed ?? -1, (each) => each.type === 'commit' && each.index >= entry.index);
  return [append, commit ?? deletionOf(source, request)].filter((event) => event !== undefined);
}

/** The truncation that removed a write's entry from the log of the leader that had appended it. */
export function deletionOf({ index }: ExchangeSource, { entry, starts }: RequestOperation): SequenceEvent | undefined {
  if (entry === undefined || starts.committed !== undefined) return undefined;
  const { ids } = index.subjects;
  for (const id of ids.slice(positionOfId(ids, firstIdAfter(index, starts.replicating ?? 0)))) {
    if (index.columns.from[id] !== entry.leader) continue;
    const event = sequenceEventAt(index, id);
    if (event.type === 'truncate' && event.index <= entry.index) return event;
  }
  return undefined;
}

function topicAround(source: ExchangeSource, id: number): ExchangeTopic {
  const events = neighboursOf(source, id);
  const [first] = events;
  return { events, prelude: first !== undefined && isCampaign(first) ? preludeOf(source, first) : [] };
}

export function isAboutCall({ events }: ExchangeTopic): boolean {
  return events.some((event) => 'call' in event);
}

export function isCampaign(event: SequenceEvent): boolean {
  return isRole(event, 'preCandidate') || isRole(event, 'candidate');
}

function preludeOf(source: ExchangeSource, campaign: SequenceEvent): readonly SequenceEvent[] {
  const { index } = source;
  const { campaigns, ids } = index.subjects;
  const previous = lastBefore(campaigns, campaign.id);
  if (previous < 0 || campaign.type !== 'role') return [];
  const round = neighboursOf(source, previous).filter((event) => event.type === 'role');
  const candidacies = round.filter(({ role, term }) => role === 'candidate' && term === campaign.previous?.term);
  // Several candidates of one term, of which none won. Raft §5.2.
  const isSplit = candidacies.length > 1 && campaign.previous?.leader === 0 && round.every(({ leader }) => leader === 0);
  if (isSplit) return candidacies;
  const sinceSubject = campaigns.slice(positionOfId(campaigns, lastBefore(ids, campaign.id)), positionOfId(campaigns, campaign.id));
  const latest = sinceSubject.slice(-MAX_SUBJECTS_EACH_WAY).map((id) => sequenceEventAt(index, id));
  return latest.filter((event) => isRole(event, 'follower')).slice(-1);
}

/** The campaigns and the subjects without a call that follow each other closely, around one of them. */
function neighboursOf({ index, frame, live }: ExchangeSource, id: number): readonly SequenceEvent[] {
  const near = (ids: readonly number[]) => {
    const position = positionOfId(ids, id);
    return ids.slice(Math.max(0, position - MAX_SUBJECTS_EACH_WAY), position + MAX_SUBJECTS_EACH_WAY);
  };
  const events = [...near(index.subjects.ids), ...near(index.subjects.campaigns)]
    .sort((a, b) => a - b)
    .map((each) => sequenceEventAt(index, each))
    .filter((event) => event.at <= live && !('call' in event));
  const maxGap = MAX_STEPS_APART * frame.timing.slowestStep;
  const startsGroup = (event: SequenceEvent, i: number) => i === 0 || event.at - (events[i - 1]?.at ?? 0) > maxGap;
  const first = events.findLastIndex((event, i) => event.id <= id && startsGroup(event, i));
  const end = events.findIndex((event, i) => event.id > id && startsGroup(event, i));
  return events.slice(first, end < 0 ? undefined : end);
}

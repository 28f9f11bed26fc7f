/** Derives what an exchange says beyond its events: its phases, the counts of its majorities, and the fates of its requests. */

import { storyOf } from '../facts/requestStory.ts';
import type { CommandResult } from '../frame/commandResult.ts';
import type { ConfigFrame } from '../frame/configFrame.ts';
import type { OperationPhase, TrackedOperation } from '../frame/operations.ts';
import { tallyOf, type VoterCount } from '../frame/quorum.ts';
import { hasPhases, phasesOf } from '../phases/phaseRow.ts';
import type { SequenceEvent, TimeRange } from '../sequence/events.ts';
import { findRequest } from '../sequence/findEvents.ts';
import { deletionOf, type ExchangeSource, type ExchangeTopic, isAboutCall, isCampaign, isRole } from './chooseTopic.ts';

export interface ExchangePhase extends TimeRange {
  readonly phase: OperationPhase | 'splitVote' | 'refused' | 'alarm';
}

/** A leader overwrites some members' entries, sends them a snapshot or missing entries, or only makes itself known. */
export interface Repair {
  readonly type: 'overwrite' | 'snapshot' | 'catchUp' | 'contact';
  readonly members: readonly number[];
}

export interface ExchangeFacts {
  /** Undefined for a request or an election. */
  readonly repair: Repair | undefined;
  /** In order. They are the phases of the headline's row. */
  readonly phases: readonly ExchangePhase[];
  /** By the id of a leader's commit, a won election or a failed candidacy. A joint configuration has no single count. */
  readonly counts: ReadonlyMap<number, VoterCount>;
  /** The commands whose entries a truncation deleted, by its id. */
  readonly deletedWrites: ReadonlyMap<number, readonly string[]>;
  /** By the id of a response. */
  readonly results: ReadonlyMap<number, CommandResult>;
  /** These members had been removed from the cluster when the last part began. */
  readonly removed: readonly number[];
  /** The request that has no response yet. */
  readonly openRequest: SequenceEvent | undefined;
}

export function factsOf(
  source: ExchangeSource,
  topic: ExchangeTopic,
  events: readonly SequenceEvent[],
  parts: readonly TimeRange[],
): ExchangeFacts {
  const last = topic.events.findLast((event) => 'call' in event);
  return {
    repair: repairOf(topic),
    phases: phasesIn(source, topic, parts),
    counts: new Map([...acknowledgementCount(topic, events), ...voteCounts(source, topic, events)]),
    deletedWrites: deletedWritesIn(source, events),
    results: resultsIn(source, events),
    removed: removedAt(source, parts.at(-1)?.from ?? 0),
    openRequest: last?.type === 'request' ? last : undefined,
  };
}

function repairOf(topic: ExchangeTopic): Repair | undefined {
  const { events } = topic;
  if (isAboutCall(topic) || events.some((event) => event.type === 'role' && event.role !== 'follower')) return undefined;
  const repaired = {
    overwrite: events.flatMap((event) => (event.type === 'truncate' ? event.member : [])),
    snapshot: events.flatMap((event) => (event.type === 'snapshot' ? event.member : [])),
    catchUp: events.flatMap((event) => (event.type === 'message' && event.message === 'append' ? event.to : [])),
    contact: events.flatMap((event) => (isRole(event, 'follower') && event.leader !== 0 ? event.member : [])),
  };
  const type = (['overwrite', 'snapshot', 'catchUp', 'contact'] as const).find((each) => repaired[each].length > 0);
  return type && { type, members: [...new Set(repaired[type])].sort((a, b) => a - b) };
}

function removedAt({ frame }: ExchangeSource, time: number): readonly number[] {
  const period = frame.clusterFacts.periods.findLast(({ from }) => from <= time);
  return period?.conditions.flatMap((condition, i) => (condition === 'removed' ? i + 1 : [])) ?? [];
}

/** The election of the winner, or else of the member that came furthest. */
function electionOf({ frame }: ExchangeSource, { events }: ExchangeTopic): TrackedOperation | undefined {
  const [event] = ['leader', 'candidate', 'preCandidate'].flatMap((role) => events.filter((each) => isRole(each, role)));
  if (event === undefined) return undefined;
  return [...frame.operations, ...frame.phaseTable.values()].findLast(
    ({ type, member, starts }) => type === 'election' && member === event.member && Object.values(starts).includes(event.at),
  );
}

function phasesIn(source: ExchangeSource, topic: ExchangeTopic, parts: readonly TimeRange[]): readonly ExchangePhase[] {
  const { frame, live } = source;
  const operation = [topic.request, electionOf(source, topic)].find((each) => each !== undefined && hasPhases(frame, each));
  const hasReachedNoMember =
    isAboutCall(topic) && topic.events.every((event) => event.type !== 'request' || event.loss !== undefined);
  if (operation === undefined || hasReachedNoMember) return [];
  const end = parts.at(-1)?.to ?? 0;
  if (operation === topic.request && storyOf(frame, operation).isRefused)
    return [{ phase: operation.raisesAlarm ? 'alarm' : 'refused', from: operation.begunAt, to: end }];
  const begun = phasesOf(frame, operation).flatMap(({ phase, from }) => (from === undefined || from > live ? [] : { phase, from }));
  const splitAt = topic.prelude.find(isCampaign)?.at;
  const splitVote = parts.filter(({ from, to }) => splitAt !== undefined && from <= splitAt && splitAt <= to);
  const phases = begun.map(({ phase, from }, i) => {
    const to = begun[i + 1]?.from ?? end;
    // The wait for a timeout is the pause before the campaign, and the way to the leader counts towards a request's first phase.
    if (phase === 'timeout') return { phase, from: parts.findLast((part) => part.to < from)?.to ?? from, to };
    return { phase, from: i === 0 ? operation.begunAt : from, to };
  });
  return [...splitVote.map((part) => ({ ...part, phase: 'splitVote' as const })), ...phases];
}

/** Undefined during joint consensus, when one count would not show the decision. */
function countAmong(config: ConfigFrame, members: readonly number[]): VoterCount | undefined {
  const { limiting } = tallyOf(config, members);
  return limiting.side === undefined ? limiting : undefined;
}

/** A leader counts the acknowledgements that have arrived, and its own disk. */
function acknowledgementCount(
  { request, events: subjects }: ExchangeTopic,
  events: readonly SequenceEvent[],
): [number, VoterCount][] {
  const commit = subjects.find((event) => event.type === 'commit');
  if (request?.entry === undefined || commit?.type !== 'commit' || commit.member !== request.entry.leader) return [];
  const { leader, term, index, config } = request.entry;
  const holders = events.flatMap((event) => {
    if (event.type === 'fsync') return event.member === leader && event.index >= index && event.at <= commit.at ? leader : [];
    const isAck = event.type === 'message' && event.message === 'ack' && event.term === term && event.loss === undefined;
    return isAck && event.index >= index && event.arrivesAt <= commit.at ? event.from : [];
  });
  const count = countAmong(config, holders);
  // An acknowledgement that arrived during a pause is not among the events.
  return count !== undefined && count.have >= count.needed ? [[commit.id, count]] : [];
}

/** A candidate's votes are counted when it wins, or when it has stopped campaigning. */
function voteCounts(
  { frame }: ExchangeSource,
  { prelude }: ExchangeTopic,
  events: readonly SequenceEvent[],
): [number, VoterCount][] {
  return events.flatMap((candidacy): [number, VoterCount][] => {
    if (!isRole(candidacy, 'candidate')) return [];
    const { member, term } = candidacy;
    const next = events.find((event) => event.id > candidacy.id && event.type === 'role' && event.member === member);
    if (next === undefined && !prelude.some(({ id }) => id === candidacy.id)) return [];
    const voters = events.flatMap((event) => {
      const isVote = event.type === 'message' && event.message === 'voteGranted' && event.to === member && event.term === term;
      return isVote && event.loss === undefined && event.arrivesAt <= (next?.at ?? Number.POSITIVE_INFINITY) ? event.from : [];
    });
    const count = countAmong(frame.config, [member, ...voters]);
    return count === undefined ? [] : [[next !== undefined && isRole(next, 'leader') ? next.id : candidacy.id, count]];
  });
}

function deletedWritesIn(source: ExchangeSource, events: readonly SequenceEvent[]): ExchangeFacts['deletedWrites'] {
  const deleted = new Map<number, readonly string[]>();
  if (!events.some(({ type }) => type === 'truncate')) return deleted;
  for (const operation of source.frame.phaseTable.values()) {
    if (operation.type !== 'write') continue;
    const deletion = deletionOf(source, operation);
    const request = deletion && findRequest(source.index, operation.call.id);
    if (deletion !== undefined && request?.type === 'request')
      deleted.set(deletion.id, [...(deleted.get(deletion.id) ?? []), request.text]);
  }
  return deleted;
}

function resultsIn({ frame }: ExchangeSource, events: readonly SequenceEvent[]): ExchangeFacts['results'] {
  const results = new Map<number, CommandResult>();
  for (const event of events) {
    if (event.type !== 'response') continue;
    const result = frame.callIndex.byCall.get(event.call)?.result;
    // After some errors the client tries again, so the call's result may be that of a later response.
    if (result?.at === event.arrivesAt) results.set(event.id, result);
  }
  return results;
}

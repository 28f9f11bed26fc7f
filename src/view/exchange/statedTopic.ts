/** Chooses the topic that the headline speaks of, and tells whether an exchange had ended before the headline's news. */
import type { ClusterActivity } from '../explain/explanation.ts';
import type { Change } from '../frame/changeTypes.ts';
import type { MessageOutcome } from '../frame/messageOutcome.ts';
import { areTogether } from '../frame/timing.ts';
import type { SequenceEvent } from '../sequence/events.ts';
import { findEventAt, findMessage } from '../sequence/findEvents.ts';
import { firstIdAfter } from '../sequence/readEvents.ts';
import {
  campaignTopicAt,
  clusterTopicAt,
  type ExchangeSource,
  type ExchangeTopic,
  isAboutCall,
  lastBefore,
  topicAt,
  topicOfCall,
} from './chooseTopic.ts';

/** Undefined if the headline is about no request, election or message. */
export function statedTopic(source: ExchangeSource, time: number): ExchangeTopic | undefined {
  const { activity, change, outcome } = source.headline;
  if (activity === undefined || change === undefined) return undefined;
  const topic = topicOfActivity(source, activity, change, time);
  if (outcome === undefined) return topic;
  const messages = messagesOf(source, outcome);
  return messages.length === 0 ? topic : { events: [], prelude: [], ...topic, messages, outcome };
}

function topicOfActivity(
  source: ExchangeSource,
  activity: ClusterActivity,
  change: Change,
  time: number,
): ExchangeTopic | undefined {
  const { index } = source;
  switch (activity.type) {
    case 'result':
    case 'command':
    case 'tookEffect': {
      const call = activity.type === 'result' ? activity.result.call : activity.call;
      const subject = lastBefore(index.subjects.idsOfCall.get(call) ?? [], firstIdAfter(index, time));
      return subject < 0 ? undefined : topicOfCall(source, call, subject);
    }
    case 'elected':
      return clusterTopicAt(source, change.at);
    case 'campaigns':
    case 'splitVote':
      return campaignTopicAt(source, time);
    case 'notElected':
    case 'missedHeartbeats':
      return campaignTopicAt(source, change.at);
    case 'dropped':
    case 'fault': {
      const messages = touchedMessages(source, change);
      if (messages.length === 0) return undefined;
      const latest = topicAt(source, time);
      const isDuringRequest = latest?.events.findLast((event) => 'call' in event)?.type === 'request';
      return isDuringRequest && latest ? { ...latest, messages } : { events: [], prelude: [], messages };
    }
    default:
      return undefined;
  }
}

/** These messages have no outcome yet. */
function touchedMessages({ index }: ExchangeSource, change: Change): readonly SequenceEvent[] {
  if (change.type === 'action') return change.sources.flatMap((each) => ('id' in each && findMessage(index, each.id)) || []);
  const isDropped = (event: SequenceEvent) => event.type === 'message' && event.loss?.cause === 'dropped';
  return [findEventAt(index, change.at, isDropped) ?? []].flat();
}

/** The messages of an outcome, each with what has made up for its loss. */
function messagesOf({ index, live }: ExchangeSource, { fault, messages }: MessageOutcome): readonly SequenceEvent[] {
  return messages.flatMap(({ flight, settledAt, next }) => {
    const message = findMessage(index, flight);
    if (message?.type !== 'message' || settledAt > live) return [];
    if (fault !== 'lost') return message;
    const isEffect = (event: SequenceEvent) =>
      ['role', 'append', 'snapshot', 'commit'].includes(event.type) &&
      'member' in event &&
      [message.from, message.to].includes(event.member);
    const remedy = next === undefined ? findEventAt(index, settledAt, isEffect) : findMessage(index, next);
    return remedy === undefined || settledAt === message.at ? message : [message, remedy];
  });
}

/**
 * A request that began before the latest action is earlier, even if it goes on.
 *
 * @param end the end of the topic's exchange
 */
export function isBeforeHeadline(source: ExchangeSource, topic: ExchangeTopic, end: number): boolean {
  const { frame, headline, stepAt } = source;
  if (stepAt !== undefined) return stepAt > end + 2 * frame.timing.slowestStep;
  const changeAt = headline.change?.at ?? 0;
  const lastsUntil = isAboutCall(topic) ? (topic.events[0]?.at ?? end) : end;
  return lastsUntil < headline.actionAt || (end < changeAt && !areTogether(frame.timing, end, changeAt));
}

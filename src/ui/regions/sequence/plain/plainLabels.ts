/** The translated labels of the plain diagram. Each list goes from the longest text to the shortest. */
import { endRightToLeft, memberName, replaceControlChars, truncate } from '../../../../base/index.ts';
import { formatResult, type Messages } from '../../../../i18n/index.ts';
import type { CommandResult, ExchangePhase, MessageEvent, SequenceEvent, SequenceExchange } from '../../../../view/index.ts';
import { formatClock } from '../../../core/format/formatTime.ts';
import type { PlainLabels } from '../layout/primitives.ts';

type EventLabels = (event: SequenceEvent) => readonly string[];

/** @param detailed the labels with Details, which are used where the plain diagram has none of its own */
export function plainLabels(messages: Messages, detailed: EventLabels): PlainLabels {
  const { plain: texts, roles } = messages.sequence;
  const shortPhases: Partial<Record<ExchangePhase['phase'], string>> = texts.shortPhases;
  const withShortTerm = (role: string, term: number) => messages.timeline.detailed(role, messages.timeline.shortTerms(term, term));
  return {
    phase(phase) {
      const name = phase === 'splitVote' || phase === 'alarm' ? texts[phase] : messages.phases.names[phase];
      return [name, shortPhases[phase] ?? name];
    },
    repair: ({ type, members }) => [texts.repairs[type](members.map(memberName)), texts.shortRepairs[type]],
    role({ role, term, isNoCrash }) {
      if (role === 'stopped') return [isNoCrash ? messages.timeline.notRunning : texts.down];
      return role === 'preCandidate'
        ? [roles[role]]
        : [texts.withTerm(roles[role], term), withShortTerm(roles[role], term), roles[role]];
    },
    event: (event, exchange) =>
      (event.type === 'message' ? messageLabels(messages, event, exchange) : otherLabels(messages, event, exchange)) ??
      detailed(event),
    arrival: (outcome) => [messages.messageOutcomes.labels[outcome]],
    earlier: (subject, time) => [texts.earlierAt(texts.earlier[subject], formatClock(time)), texts.earlier[subject]],
    later: texts.later,
    noResponse: texts.noResponse,
    removed: texts.removed,
    refused: texts.refused,
    key: texts.key,
  };
}

function messageLabels(
  messages: Messages,
  event: MessageEvent,
  { events, outcome }: SequenceExchange,
): readonly string[] | undefined {
  const { flightLabels } = messages;
  const texts = messages.sequence.plain;
  const { from, to, index, term, at, arrivesAt } = event;
  if (outcome !== undefined && outcome.fault !== 'lost' && outcome.messages.some(({ flight }) => flight === event.flight)) {
    const name = messages.messageOutcomes.name(outcome.fault, event.message);
    return term === 0 ? [name] : [texts.withTerm(name, term), name];
  }
  if (event.effect !== undefined && event.loss === undefined) return undefined;
  switch (event.message) {
    case 'forward':
      return [flightLabels.forward];
    case 'ack':
      return index === 0 ? [texts.laterTerm(term)] : [texts.has(index), flightLabels.has(index)];
    case 'reject':
      return [texts.mismatch(index), flightLabels.rejected];
    case 'commit': {
      const commit = events.find((each) => each.type === 'commit' && each.member === to && each.at >= arrivesAt);
      return commit?.type === 'commit' ? [flightLabels.commit(commit.index)] : undefined;
    }
    case 'heartbeat':
      return event.carriesRead ? undefined : [texts.withTerm(flightLabels.heartbeat, term), flightLabels.heartbeat];
    case 'heartbeatAck':
      return [flightLabels.heartbeatAck, flightLabels.reply];
    case 'preVoteRefused':
    case 'voteRefused': {
      const refused = events.findLast(
        (each) => each.type === 'refusal' && each.member === from && each.candidate === to && each.at <= at,
      );
      if (refused?.type !== 'refusal') return undefined;
      return [texts.because(flightLabels.rejected, texts.refusals[refused.refusal.type]), flightLabels.rejected];
    }
    default:
      return undefined;
  }
}

function otherLabels(
  messages: Messages,
  event: Exclude<SequenceEvent, MessageEvent>,
  { counts, deletedWrites, results, path }: SequenceExchange,
): readonly string[] | undefined {
  const texts = messages.sequence.plain;
  const count = counts.get(event.id);
  switch (event.type) {
    case 'response': {
      if (event.outcome === 'stream' && event.text.startsWith('watch') && !path.has(event.id)) return [texts.watchEvent];
      const result = results.get(event.id);
      if (result !== undefined && event.outcome === 'error') return errorLabels(messages, result);
      if (result?.type !== 'get') return undefined;
      const { pair } = result;
      return pair === undefined
        ? [texts.keys(result.count)]
        : [`${endRightToLeft(pair.key)} = ${pair.value}`, truncate(pair.value, 8)];
    }
    case 'append':
      return [messages.events.label.entries(event.index, event.index + event.count - 1)];
    case 'commit':
      return count === undefined ? [] : [texts.committedBy(count.have, count.voters), texts.committed];
    case 'truncate': {
      const [first, ...others] = (deletedWrites.get(event.id) ?? []).map((text) => truncate(replaceControlChars(text), 24));
      return [...(first === undefined ? [] : [texts.deletes(first, others.length)]), texts.deletesFrom(event.index)];
    }
    case 'refusal': {
      const ignores = messages.sequence.marks.ignores(memberName(event.candidate));
      return [texts.because(ignores, texts.refusals[event.refusal.type]), ignores];
    }
    case 'role':
      if (count !== undefined) return [texts.votes(count.have, count.voters)];
      if (event.role !== 'follower') return [];
      if (event.previous?.role === 'leader') return [texts.withTerm(texts.stepsDown, event.term), texts.stepsDown];
      if (event.leader === 0 || !path.has(event.id)) return [];
      return [texts.withTerm(texts.follows(memberName(event.leader)), event.term), texts.follows(memberName(event.leader))];
    case 'fsync':
      return [];
    default:
      return undefined;
  }
}

/** An error is named as etcd names it, unless its result has a shorter form, such as "compacted". */
function errorLabels(messages: Messages, result: CommandResult): readonly string[] {
  const { error } = messages.events.label.response;
  const name = (result.type === 'failed' && result.error) || formatResult(messages, result).short;
  return [messages.sequence.plain.because(error, truncate(name, 40)), error];
}

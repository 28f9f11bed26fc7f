/** Formats a `SequenceEvent` as a sentence (event list, tooltips, screen readers) and as the short label of an arrow or note. */
import { memberName, replaceControlChars, unreachable } from '../base/index.ts';
import { MESSAGE_TYPE_OF, type MermaidLabels, refusalUse, type SequenceEvent, WORKLOAD_CLIENT } from '../view/index.ts';
import type { NamePlace } from './en/clientName.ts';
import type { events } from './en/events.ts';
import type { Messages } from './en/messages.ts';
import { formatAction } from './formatAction.ts';
import { explainUse } from './formatRule.ts';

type Texts = typeof events;
type EventOf<Type extends SequenceEvent['type']> = Extract<SequenceEvent, { readonly type: Type }>;

/** Characters of a command line that an event shows. */
const MAX_COMMAND_LENGTH = 120;

/** 0 is a member that has no slot, and therefore no name. */
const nameOf = (member: number) => memberName(member) || 'n?';

/** One sentence; a message that a fault has affected has more. */
export function formatEvent(messages: Messages, event: SequenceEvent): string {
  if (event.type === 'refusal') return explainUse(messages, event.member, refusalUse(event.refusal, event.candidate), nameOf).full;
  const texts = messages.events;
  const parts = [clauseOf(messages, event)];
  if (event.type === 'message' && event.effect !== undefined) parts.push(texts.effects[event.effect]);
  if ((event.type === 'message' || event.type === 'request') && event.loss !== undefined)
    parts.push(texts.lost[event.loss.cause](nameOf(event.type === 'message' ? event.to : event.member)));
  return texts.sentences(parts);
}

export function mermaidLabels(messages: Messages): MermaidLabels {
  return { client: (client) => clientOf(messages, client, 'title'), event: (event) => labelOf(messages, event) };
}

function clientOf(messages: Messages, client: number, place: Exclude<NamePlace, 'label'>): string {
  return client === WORKLOAD_CLIENT ? messages.events.workload[place] : messages.clientName(client, place);
}

function clauseOf(messages: Messages, event: Exclude<SequenceEvent, EventOf<'refusal'>>): string {
  const texts = messages.events;
  switch (event.type) {
    case 'message': {
      const { message, index, count, carriesRead, term } = event;
      const clause = texts.message[message]({ from: nameOf(event.from), to: nameOf(event.to), index, count, carriesRead });
      if (message === 'other') return clause;
      return texts.withDetails(clause, term > 0 ? [MESSAGE_TYPE_OF[message], texts.term(term)] : [MESSAGE_TYPE_OF[message]]);
    }
    case 'request':
      return texts.request(clientOf(messages, event.client, 'start'), commandOf(event), nameOf(event.member));
    case 'response':
      return texts.response[event.outcome](nameOf(event.member), clientOf(messages, event.client, 'within'), commandOf(event));
    case 'abort':
      return texts.abort[event.outcome](clientOf(messages, event.client, 'start'), commandOf(event));
    case 'role':
      return texts.role.changes(nameOf(event.member), roleChanges(texts, event));
    case 'boot':
      return texts.boot(nameOf(event.member));
    case 'stop':
      return texts.stop[event.reason](nameOf(event.member));
    case 'append':
      return texts.append(nameOf(event.member), event.index, event.index + event.count - 1, event.term);
    case 'apply':
      return texts.apply(nameOf(event.member), event.index, event.revision);
    case 'truncate':
    case 'fsync':
    case 'commit':
    case 'snapshot':
    case 'compact':
      return texts[event.type](nameOf(event.member), event.index);
    case 'fault':
      return texts.fault(faultOf(messages, event));
    default:
      return unreachable(event);
  }
}

function commandOf({ text }: { readonly text: string }): string {
  // The pattern drops the first half of a surrogate pair that the cut has split.
  const shown = text.length > MAX_COMMAND_LENGTH ? `${text.slice(0, MAX_COMMAND_LENGTH).replace(/\p{Cs}$/u, '')}…` : text;
  return replaceControlChars(shown.replaceAll('\n', ' '));
}

function roleChanges({ role: texts }: Texts, { member, role, term, vote, leader, previous }: EventOf<'role'>): string[] {
  if (previous === undefined) return [texts.is(role, term)];
  const isNewTerm = term !== previous.term;
  const changes: string[] = [];
  if (role !== previous.role || (isNewTerm && role !== 'follower'))
    changes.push(previous.role === 'leader' && role === 'follower' ? texts.stepsDown(term) : texts.becomes(role, term));
  else if (isNewTerm) changes.push(texts.movesTo(term));
  if (vote > 0 && (isNewTerm || vote !== previous.vote))
    changes.push(vote === member ? texts.votesForItself : texts.votesFor(nameOf(vote)));
  if (leader > 0 && leader !== member && (isNewTerm || leader !== previous.leader)) changes.push(texts.follows(nameOf(leader)));
  if (changes.length > 0) return changes;
  return [leader === 0 && previous.leader > 0 ? texts.losesLeader : texts.is(role, term)];
}

/** The toast's text, with the members on each side if the fault separates two groups. */
function faultOf(messages: Messages, { fault, description }: EventOf<'fault'>): string {
  const { done } = formatAction(messages, description, nameOf);
  if (fault.type === 'cut' && description.members.length === 0) {
    const cutFrom = (member: number | undefined) =>
      [...new Set(fault.links.flatMap(([from, to]) => (from === member ? [to] : [])))].sort();
    const second = cutFrom(fault.links[0]?.[0]);
    const first = cutFrom(second[0]);
    const isAcross = ([from, to]: readonly [number, number]) =>
      (first.includes(from) && second.includes(to)) || (second.includes(from) && first.includes(to));
    if (fault.links.length > 0 && fault.links.length === 2 * first.length * second.length && fault.links.every(isAcross))
      return messages.events.withDetails(done, [[first, second].map((side) => side.map(nameOf).join(', ')).join(' | ')]);
  }
  return done;
}

/** An arrow's ends already name its sender and receiver. Frequent marks have etcd's words in every language. */
function labelOf(messages: Messages, event: SequenceEvent): string {
  const texts = messages.events;
  const { label } = texts;
  switch (event.type) {
    case 'message':
    case 'request': {
      const name = event.type === 'request' ? commandOf(event) : MESSAGE_TYPE_OF[event.message] || label.peer;
      const details = [...(event.type === 'message' ? detailsOf(texts, event) : []), ...(event.loss ? [label.lost] : [])];
      return details.length === 0 ? name : texts.withDetails(name, details);
    }
    case 'response':
      return label.response[event.outcome];
    case 'append':
      return `append ${event.index}${event.count > 1 ? `–${event.index + event.count - 1}` : ''}`;
    case 'fsync':
    case 'commit':
    case 'apply':
      return `${event.type} ${event.index}`;
    case 'fault':
      return faultOf(messages, event);
    case 'refusal':
      return formatEvent(messages, event);
    default:
      return clauseOf(messages, event);
  }
}

function detailsOf(
  { label, term: termOf }: Texts,
  { message, term, index, count, carriesRead, effect }: EventOf<'message'>,
): string[] {
  const details = term > 0 ? [termOf(term)] : [];
  if (message === 'append') details.push(label.entries(index - count + 1, index));
  if (message === 'ack' || message === 'reject') details.push(label.index(index));
  if (message === 'voteGranted' || message === 'preVoteGranted') details.push(label.granted);
  if (message === 'voteRefused' || message === 'preVoteRefused' || message === 'reject') details.push(label.rejected);
  if (carriesRead) details.push(label.read);
  if (effect !== undefined) details.push(label.effects[effect]);
  return details;
}

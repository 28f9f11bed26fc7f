/** Builds the outcome of one message, and merges those of several into the data of one sentence. */
import { deepEqual, memberName } from '../../base/index.ts';
import type { Flight } from '../frame/frame.ts';
import {
  ARRIVAL_OUTCOMES,
  LOSS_OUTCOMES,
  type MessageFate,
  type MessageOutcome,
  type SettledMessage,
} from '../frame/messageOutcome.ts';

/** The sequence diagram draws at most this many messages of an outcome. */
const MAX_MESSAGES = 4;

export function outcomeOf(
  fate: MessageFate,
  { kind, from, to, term }: Pick<Flight, 'kind' | 'from' | 'to' | 'term'>,
  message: SettledMessage,
  receiverTerm: number,
): MessageOutcome {
  return {
    type: 'messageOutcome',
    ...fate,
    kind,
    senders: [memberName(from)],
    receivers: [memberName(to)],
    isSeveral: false,
    messages: [message],
    terms: { message: term, receiver: receiverTerm },
    isMixed: false,
    isRule: false,
  };
}

/** The sentence speaks of the messages with the most instructive outcome. */
export function mergeOutcomes(outcomes: readonly MessageOutcome[]): MessageOutcome | undefined {
  const order = [...ARRIVAL_OUTCOMES, ...LOSS_OUTCOMES];
  const [first] = outcomes.toSorted((a, b) => order.indexOf(a.outcome) - order.indexOf(b.outcome));
  if (first === undefined) return undefined;
  const alike = outcomes.filter(({ outcome }) => outcome === first.outcome);
  // An AppendEntries has the same name with and without entries.
  const isSameKind = ({ kind }: MessageOutcome) => kind === first.kind || [kind, first.kind].sort().join() === 'append,commit';
  const links = alike.map(({ senders, receivers }) => `${senders}>${receivers}`);
  const firstOfLinks = alike.filter((_, i) => links.indexOf(links[i] ?? '') === i);
  return {
    ...first,
    kind: alike.every(isSameKind) ? first.kind : 'other',
    senders: [...new Set(alike.flatMap(({ senders }) => senders))].sort(),
    receivers: [...new Set(alike.flatMap(({ receivers }) => receivers))].sort(),
    isSeveral: alike.length > 1,
    messages: firstOfLinks.flatMap(({ messages }) => messages).slice(0, MAX_MESSAGES),
    terms: alike.every(({ terms }) => deepEqual(terms, first.terms)) ? first.terms : undefined,
    // An acknowledgement that was counted before is only a repeat of another.
    isMixed: first.fault !== 'lost' && outcomes.some(({ outcome }) => outcome !== first.outcome && outcome !== 'counted'),
  };
}

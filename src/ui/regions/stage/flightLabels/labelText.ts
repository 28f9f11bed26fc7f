/** Words the label of a message, in the names of the Raft paper. */
import { explainUse, formatRange, type Messages } from '../../../../i18n/index.ts';
import { type FlightSummary, formatCallFrame } from '../../../../view/index.ts';
import { cellText } from '../../log/cellText.ts';

/** The kind of message, and what it carries. The second part is dropped where space is short. */
export type FlightText = readonly [name: string, detail?: string];

/** Characters of an entry or a forwarded request. */
const MAX_CHARS = 16;

export function flightText({ flight, entries, refusal, call }: FlightSummary, messages: Messages): FlightText {
  const texts = messages.flightLabels;
  const { kind, term, index, count, commitIndex } = flight;
  // The short form names no member.
  if (refusal !== undefined) return [explainUse(messages, flight.from, refusal, String).short];
  switch (kind) {
    case 'append': {
      const cells = entries.map((entry) => cellText(messages, entry, MAX_CHARS)).filter((text) => text !== '');
      const name = `AppendEntries ${formatRange({ first: index - count + 1, last: index })}`;
      const shown = cells.join('').length > MAX_CHARS + 2 ? cells.slice(-1) : cells;
      return shown.length === 0 ? [name] : [name, (shown.length < count ? ['…', ...shown] : shown).join(', ')];
    }
    case 'commit':
      // One that stops short of the commit index only probes the follower's log.
      return commitIndex === undefined || commitIndex > index
        ? ['AppendEntries', texts.noEntries]
        : [texts.commit(commitIndex), '(AppendEntries)'];
    case 'ack':
      return index === 0 ? [texts.reply, texts.term(term)] : [texts.has(index)];
    case 'reject':
    case 'preVoteRefused':
    case 'voteRefused':
      return [texts.rejected];
    case 'heartbeat':
    case 'heartbeatAck':
      return flight.carriesRead ? [texts[kind], texts.forRead] : [texts[kind]];
    case 'preVote':
      return ['PreVote', texts.term(term)];
    case 'vote':
      return ['RequestVote', texts.term(term)];
    case 'snapshot':
      return ['InstallSnapshot', texts.upTo(index)];
    case 'timeoutNow':
      return ['TimeoutNow'];
    case 'forward': {
      const request = [...(call === undefined ? texts.request : formatCallFrame(call))];
      return [texts.forward, request.length > MAX_CHARS ? `${request.slice(0, MAX_CHARS - 1).join('')}…` : request.join('')];
    }
    case 'readIndex':
      return ['ReadIndex', texts.request];
    case 'readIndexAnswer':
      return ['ReadIndex', texts.reply];
    default:
      return [texts[kind]];
  }
}

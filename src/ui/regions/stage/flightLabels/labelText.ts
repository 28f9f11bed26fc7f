/** Words the label of a message, in the names of the Raft paper or in everyday words. */
import { explainUse, formatRange, type Messages } from '../../../../i18n/index.ts';
import { type Flight, type FlightSummary, formatCallFrame } from '../../../../view/index.ts';
import { DEFAULT_DRAWN, type Drawn } from '../../../core/views/drawnParts.ts';
import { cellText, isWrite } from '../../log/cellText.ts';
import { shorterPaths } from '../geometry/fitText.ts';

/** The kind of message, and what it carries. The second part is dropped where space is short. An entry may have no name. */
export type FlightText = readonly [name: string, detail?: string];

/** Characters of an entry or a forwarded request. */
const MAX_CHARS = 16;

/** Drops whole segments from the start of a key, so that it need not be cut within a word. */
function fitPath(text: string, maxLength: number): string {
  return shorterPaths(text).reduce((kept, shorter) => (kept.length <= maxLength ? kept : shorter), text);
}

/** Names the entry that an AppendEntries follows. Undefined for other messages, and in a picture that leaves out such details. */
export function previousEntryText({ index, count, prevTerm }: Flight, messages: Messages, drawn: Drawn): string | undefined {
  const isDrawn = drawn.messageLabels && drawn.terms && drawn.notes;
  return isDrawn && prevTerm !== undefined ? messages.flightLabels.after(index - count, prevTerm) : undefined;
}

export function flightText(
  { flight, entries, refusal, call, isSnapshotReceipt }: FlightSummary,
  messages: Messages,
  drawn: Drawn = DEFAULT_DRAWN,
): FlightText {
  const texts = messages.flightLabels;
  const { kind, term, index, count, commitIndex } = flight;
  const plain: Partial<Record<typeof kind, string>> = drawn.messageLabels ? {} : texts.plain;
  const withTerm = (name: string): FlightText => (drawn.terms ? [name, texts.term(term)] : [name]);
  if (isSnapshotReceipt) return [texts.snapshotReceived];
  if (plain[kind] !== undefined) return [plain[kind]];
  // The short form names no member.
  if (refusal !== undefined && drawn.terms && drawn.messageLabels)
    return [explainUse(messages, flight.from, refusal, String).short];
  switch (kind) {
    case 'append': {
      const cells = entries
        .filter((entry) => drawn.internalEntries || isWrite(entry))
        .map((entry) =>
          cellText(messages, { ...entry, key: fitPath(entry.key, MAX_CHARS - Math.max(4, entry.value.length + 1)) }, MAX_CHARS),
        )
        .filter((text) => text !== '');
      const name = !drawn.messageLabels ? '' : `AppendEntries ${formatRange({ first: index - count + 1, last: index })}`;
      const shown = cells.join('').length > MAX_CHARS + 2 ? cells.slice(-1) : cells;
      return shown.length === 0 ? [name] : [name, (shown.length < count ? ['…', ...shown] : shown).join(', ')];
    }
    case 'commit':
      // One that stops short of the commit index only probes the follower's log.
      if (commitIndex === undefined || commitIndex > index)
        return drawn.messageLabels ? ['AppendEntries', texts.noEntries] : [texts.noEntries];
      return drawn.messageLabels ? [texts.commit(commitIndex), '(AppendEntries)'] : [texts.committed];
    case 'ack':
      return index === 0 ? withTerm(texts.reply) : [drawn.messageLabels ? texts.has(index) : texts.saved];
    case 'reject':
    case 'preVoteRefused':
    case 'voteRefused':
      return [texts.rejected];
    case 'heartbeat':
    case 'heartbeatAck':
      return flight.carriesRead ? [texts[kind], texts.forRead] : [texts[kind]];
    case 'preVote':
      return withTerm('PreVote');
    case 'vote':
      return withTerm('RequestVote');
    case 'snapshot':
      return ['InstallSnapshot', texts.upTo(index)];
    case 'timeoutNow':
      return ['TimeoutNow'];
    case 'forward': {
      const request = [...(call === undefined ? texts.request : fitPath(formatCallFrame(call), MAX_CHARS))];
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

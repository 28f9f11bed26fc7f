/** Finds the events that match a filter and a text. A text is searched in slices, so that typing stays responsive. */
import { formatEvent, type Messages } from '../../../i18n/index.ts';
import {
  firstIdAfter,
  positionOfId,
  SEQUENCE_KINDS,
  type SequenceFilter,
  type SequenceIndex,
  sequenceEventAt,
} from '../../../view/index.ts';
import { formatClock } from '../../core/format/formatTime.ts';

export interface EventQuery {
  readonly filter: SequenceFilter;
  /** An ordinal; 0 = all members. */
  readonly member: number;
  /** A part of the sentence, in any case. */
  readonly text: string;
  /** Later events are left out. Virtual µs. */
  readonly until?: number;
}

export interface EventSearch {
  readonly index: SequenceIndex;
  readonly query: EventQuery;
  readonly messages: Messages;
  /** The matching ids so far, ascending. */
  readonly ids: number[];
  /** The next id to test. */
  next: number;
  /** The first tested message that was still in flight, and `recording.live` then. Its sentence changes if it is lost. */
  inFlight: { readonly id: number; readonly live: number } | undefined;
}

/** Sentences formatted in one slice, which takes a few milliseconds. */
const SLICE_SIZE = 4_000;

export function createSearch(index: SequenceIndex, query: EventQuery, messages: Messages): EventSearch {
  return { index, query, messages, ids: [], next: 0, inFlight: undefined };
}

export function isComplete(search: EventSearch): boolean {
  return search.next === search.index.count;
}

/** Tests the remaining events, or one slice of them if the query has a text. */
export function continueSearch(search: EventSearch): void {
  const { index, query, messages, ids, inFlight } = search;
  const { columns, recording } = index;
  if (inFlight !== undefined && inFlight.live !== recording.live) {
    ids.length = positionOfId(search.ids, inFlight.id);
    search.next = inFlight.id;
    search.inFlight = undefined;
  }
  const isShown = SEQUENCE_KINDS.map((kind) => !query.filter.hidden.includes(kind));
  const text = normalize(query.text.trim());
  for (let formatted = 0; search.next < index.count && formatted < SLICE_SIZE; search.next++) {
    const id = search.next;
    if ((columns.at[id] ?? 0) > (query.until ?? Number.POSITIVE_INFINITY)) continue;
    if (!isShown[columns.kind[id] ?? 0] || (query.member > 0 && !involves(index, id, query.member))) continue;
    if (text !== '') {
      formatted++;
      if ((columns.end[id] ?? 0) >= recording.live) search.inFlight ??= { id, live: recording.live };
      if (!normalize(formatEvent(messages, sequenceEventAt(index, id, query.until))).includes(text)) continue;
    }
    ids.push(id);
  }
}

/** The number of matches at or before `time`. */
export function countUpTo(search: EventSearch, time: number): number {
  return positionOfId(search.ids, firstIdAfter(search.index, time));
}

/** A line for each match: its time, a tab and its sentence. */
export function matchesAsText({ index, ids, messages, query }: EventSearch): string {
  const lines = ids.map((id) => {
    const event = sequenceEventAt(index, id, query.until);
    return `${formatClock(event.at)}\t${formatEvent(messages, event)}\n`;
  });
  return lines.join('');
}

function involves(index: SequenceIndex, id: number, member: number): boolean {
  const { from, to, kind } = index.columns;
  if (from[id] === member || to[id] === member) return true;
  const name = SEQUENCE_KINDS[kind[id] ?? 0];
  if (to[id] !== 0 || (name !== 'election' && name !== 'fault')) return false;
  const event = sequenceEventAt(index, id);
  if (event.type !== 'fault') return event.type === 'refusal' && event.candidate === member;
  return 'links' in event.fault
    ? event.fault.links.some((link) => link.includes(member))
    : event.description.members.includes(member);
}

/** Ignores case, full-width forms and the style of quotation marks. */
function normalize(text: string): string {
  return text
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[‘’“”"]/g, "'");
}

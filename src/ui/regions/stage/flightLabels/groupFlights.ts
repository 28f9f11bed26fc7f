/** Chooses the messages that get a label, and groups those that share one. */
import type { Messages } from '../../../../i18n/index.ts';
import { type Flight, type Frame, summarizeFlights, topicOf } from '../../../../view/index.ts';
import { DEFAULT_DRAWN, type Drawn } from '../../../core/views/drawnParts.ts';
import { isReply } from '../canvas/messageMarks.ts';
import type { FlightPosition } from '../geometry/flightPosition.ts';
import { type FlightText, flightText, previousEntryText } from './labelText.ts';

/** Requests of one sender, or replies to one receiver, that say the same. */
export interface FlightGroup {
  readonly key: string;
  readonly text: FlightText;
  /** A further row, which only a paused picture leaves time to read. */
  readonly note?: string | undefined;
  readonly flights: readonly Flight[];
}

/** Real time for which a moving message must be visible to get a label, µs. */
const MIN_READING_TIME = 280_000;
/** With more messages than this, moving labels could not be followed. */
const MAX_MOVING_FLIGHTS = 80;

/** @param speed virtual seconds per real second */
export function readableFlights({ flights, faults }: Frame, speed: number | 'paused'): readonly Flight[] {
  if (speed === 'paused') return flights;
  if (flights.length > MAX_MOVING_FLIGHTS) return [];
  return flights.filter(
    (flight) =>
      (faults.workload === undefined ? topicOf(flight) !== 'idle' : topicOf(flight) === 'election') &&
      flight.arrivesAt - flight.sentAt >= MIN_READING_TIME * speed,
  );
}

/** In order of priority. A lost message has its own label only if no other copy is still on its way. */
export function groupFlights(
  frame: Frame,
  flights: readonly Flight[],
  fateOf: (flight: Flight) => FlightPosition['fate'] | undefined,
  messages: Messages,
  drawn: Drawn = DEFAULT_DRAWN,
  hasNotes = false,
): readonly FlightGroup[] {
  const groups = new Map<string, FlightGroup & { readonly flights: Flight[] }>();
  const visible = flights.filter((flight) => fateOf(flight) !== undefined);
  for (const summary of summarizeFlights(frame, visible)) {
    const { flight } = summary;
    const text = flightText(summary, messages, drawn);
    if (text.join('') === '') continue;
    const note = hasNotes ? previousEntryText(flight, messages, drawn) : undefined;
    const key = [isReply(flight.kind) ? flight.to : flight.from, flight.kind, ...text, note].join('|');
    const group = groups.get(key) ?? { key, text, note, flights: [] };
    group.flights.push(flight);
    groups.set(key, group);
  }
  // At a lesson's stop, this label would be as loud as the votes that decide.
  const isVoteToCrashed = (flight: Flight) => topicOf(flight) === 'election' && frame.members[flight.to - 1]?.health !== 'up';
  const moving: FlightGroup[] = [];
  const lost: FlightGroup[] = [];
  for (const group of groups.values()) {
    const alive = group.flights.filter((flight) => fateOf(flight) !== 'dead');
    if (alive.length > 0) moving.push({ ...group, flights: alive });
    else if (drawn.prompt || !group.flights.every(isVoteToCrashed))
      lost.push({
        flights: group.flights,
        key: `${group.key}|lost`,
        text: [messages.flightLabels.lost(group.text[0] || group.text.join(''))],
      });
  }
  return [...moving, ...lost];
}

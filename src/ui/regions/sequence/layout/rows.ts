/** Gives the members and the clients their rows. */
import { type Lane, sampleEvents, sequenceClients } from '../../../../view/index.ts';
import type { DiagramInput } from './primitives.ts';
import { type DiagramGeometry, type LaneRow, NARROW } from './sheet.ts';

const MAX_CLIENT_ROWS = 8;
/** With Details, this many clients keep their rows while they are idle. */
const MAX_IDLE_ROWS = 3;

/** The number of rows that a height leaves to the clients. */
export function clientCapacity({ fontSize, members }: DiagramInput, height: number): number {
  return Math.max(1, Math.min(MAX_CLIENT_ROWS, Math.floor(height / (1.7 * fontSize)) - members));
}

/**
 * Stacks the clients' rows above the members'.
 *
 * @param clientRows the lanes of each
 * @param margin the room beyond half a row above the first and below the last, in rows
 */
export function stackRows(
  { labels, width, fontSize, members }: DiagramInput,
  clientRows: readonly (readonly Lane[])[],
  { top, height, margin }: { readonly top: number; readonly height: number; readonly margin: number },
): { readonly rows: readonly LaneRow[]; readonly pitch: number; readonly height: number } {
  const groups = [...clientRows, ...Array.from({ length: members }, (_, i) => [i + 1])];
  const pitch = Math.min(10 * fontSize, height / (groups.length + margin));
  const rows = groups.map((lanes, i) => {
    const names = lanes.length > 1 ? [labels.moreClients(lanes.length)] : labels.lane(lanes[0] ?? 0);
    return { lanes, name: names.at(width < NARROW ? -1 : 0) ?? '', y: Math.round(top + (i + 0.5 + (2 * margin) / 3) * pitch) };
  });
  return { rows, pitch, height: pitch * (groups.length + margin) };
}

/** The geometry with Details: a linear axis on top, and each member's term beside its name. */
export function detailedGeometry(input: DiagramInput): DiagramGeometry {
  const { width, fontSize, labels, range, measure } = input;
  const top = fontSize + 8;
  const clientRows = clientRowsOf(input, clientCapacity(input, input.height - top));
  const { rows, pitch, height } = stackRows(input, clientRows, { top, height: input.height - top, margin: 0.3 });
  const termWidth = measure(width < NARROW ? '00' : labels.term(10), 'plain') + 6;
  const left = 14 + Math.max(...rows.map(({ lanes, name }) => measure(name, 'bold') + ((lanes[0] ?? 0) > 0 ? termWidth : 0)));
  const plot = { x: Math.round(left), y: top, width: Math.max(1, width - Math.round(left) - 4), height };
  return { plot, rows, pitch, xOf: (time) => plot.x + ((time - range.from) / (range.to - range.from)) * plot.width };
}

/** Of many clients, those that are active in the range have rows, and the rest share one. */
function clientRowsOf({ index, range, filter }: DiagramInput, capacity: number): readonly (readonly Lane[])[] {
  const clients = filter.hidden.includes('client') ? [] : sequenceClients(index).map((client) => -client);
  if (clients.length <= Math.min(capacity, MAX_IDLE_ROWS)) return clients.map((lane) => [lane]);
  const isActive = (lane: Lane) => sampleEvents(index, range, 1, { kinds: ['client'], lanes: [lane], isLost: false })[0] !== -1;
  return shareLastRow(clients, clients.filter(isActive), capacity);
}

/** Gives as many of the `preferred` clients as fit a row of their own. The other clients share the last row. */
export function shareLastRow(clients: readonly Lane[], preferred: readonly Lane[], capacity: number): readonly (readonly Lane[])[] {
  const own = preferred.slice(0, clients.length <= capacity ? capacity : capacity - 1);
  const rest = clients.filter((lane) => !own.includes(lane));
  return [...own.map((lane) => [lane]), ...(rest.length > 0 ? [rest] : [])];
}

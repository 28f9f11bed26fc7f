/**
 * The ShiViz format of `trace`: events with vector clocks. ShiViz requires each host's clock to start at 1 and to rise by 1, so the
 * clocks count from the start of the range.
 */
import { memberName } from '../../base/index.ts';
import type { SavedRun } from '../../runs/index.ts';
import { type CausalEvent, type EventKind, SECOND } from '../../sim/index.ts';
import type { TimeRange } from '../../view/index.ts';
import { causalEvents } from './causalEvents.ts';
import { fieldsOf, toJson, unicodeEscape } from './jsonLines.ts';

/** ShiViz reads an uploaded file's first line as the pattern of an event, and the second as the delimiter of executions. */
const HEADER = ['(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)', ''];

const AT_CLIENT: readonly EventKind[] = ['request', 'requestLoss', 'delivery', 'failure'];

type VectorClock = Readonly<Record<string, number>>;

export function* shivizLines(run: SavedRun, range: TimeRange, maxRows: number): Generator<string> {
  yield* HEADER;
  const clocks = new Map<string, VectorClock>();
  /** The clocks that the messages in flight carry, by event id. */
  const inFlight = new Map<string, { readonly receiver: string; readonly clock: VectorClock }>();
  for (const event of causalEvents(run, range, maxRows)) {
    if (event.kind === 'start') continue;
    const host = hostOf(event);
    const clock: Record<string, number> = { ...clocks.get(host) };
    const cause = event.cause?.id ?? '';
    const sent = inFlight.get(cause);
    if (sent?.receiver === host) {
      for (const [other, time] of Object.entries(sent.clock)) clock[other] = Math.max(time, clock[other] ?? 0);
      inFlight.delete(cause);
    }
    clock[host] = (clock[host] ?? 0) + 1;
    clocks.set(host, clock);
    const receiver = receiverOf(event);
    if (receiver !== undefined) inFlight.set(event.id, { receiver, clock });
    if (event.kind === 'loss') inFlight.delete(event.sent.id);
    yield `${host} ${JSON.stringify(clock)}`;
    yield describe(event);
  }
}

/** A loss is shown at the sender, because the receiver never learns of the message. */
function hostOf(event: CausalEvent): string {
  if (event.kind === 'action') return event.action.type === 'call' ? `c${event.action.client}` : 'user';
  if ('from' in event) return memberName(event.kind === 'receive' || event.kind === 'peerReceive' ? event.to : event.from);
  if ('client' in event && (AT_CLIENT.includes(event.kind) || !('member' in event))) return `c${event.client}`;
  return 'member' in event ? memberName(event.member) : 'user';
}

/** Undefined for an event that sends nothing. */
function receiverOf(event: CausalEvent): string | undefined {
  if (event.kind === 'message' || event.kind === 'peerMessage') return memberName(event.to);
  if (event.kind === 'request') return memberName(event.member);
  return event.kind === 'response' ? `c${event.client}` : undefined;
}

/** The time, the kind, and the JSON format's fields as `name=value`. `<` and `&` are escaped, because ShiViz shows it in a page. */
function describe(event: CausalEvent): string {
  const fields = Object.entries(fieldsOf(event)).flatMap(([name, value]) => {
    if (value === undefined) return [];
    if (name === 'entries' && Array.isArray(value)) return `${name}=${value.length}`;
    return `${name}=${typeof value === 'string' && /^\w+$/.test(value) ? value : toJson(value).replace(/[<&]/g, unicodeEscape)}`;
  });
  return [(event.at / SECOND).toFixed(6), event.kind, ...fields].join(' ');
}

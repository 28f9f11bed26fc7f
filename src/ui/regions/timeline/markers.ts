/** Turns the terms, actions and violations of a run into the timeline's markers, each with its translated name. */
import { memberName } from '../../../base/index.ts';
import { formatAction, type Messages } from '../../../i18n/index.ts';
import {
  type ActionDescription,
  bandLeaderAt,
  latestViolation,
  type TermBand,
  type Timeline,
  type TimelineEvent,
  type Violation,
  violationTimes,
} from '../../../view/index.ts';
import type { Span } from './geometry.ts';

export interface Marker {
  readonly time: number;
  /** An `action` changes the cluster without being a fault, as a restart or a leadership transfer does. */
  readonly kind: 'violation' | 'fault' | 'term' | 'action' | 'command';
  readonly name: string;
  /** A label that is complete in itself, for where the name does not fit. */
  readonly shortName?: string;
  readonly term?: number;
}

/** The markers within `span` in order of time, including that of a term which began earlier. */
export function visibleMarkers(
  messages: Messages,
  { bands, events }: Pick<Timeline, 'bands' | 'events'>,
  violations: readonly Marker[],
  span: Span,
): readonly Marker[] {
  const isVisible = ({ time }: { readonly time: number }) => time >= span.from && time <= span.to;
  const actions = mergeSimultaneous(events.filter(isVisible)).map((event) => ({
    time: event.time,
    kind: kindOf(event),
    name: eventName(messages, event),
    ...shortNameOf(messages, event),
  }));
  return [...termMarkers(messages, bands, span), ...actions, ...violations.filter(isVisible)].sort((a, b) => a.time - b.time);
}

export function eventName(messages: Messages, { kind, action, text, members: [member = 0] }: TimelineEvent): string {
  if (kind === 'call') return text;
  if (action === undefined) return messages.chrome.memberFailedEvent(memberName(member));
  return formatAction(messages, action).label[0] ?? '';
}

/** An action on many members names three or more consecutive ones as a range: "crash n1–n5". */
function shortNameOf(messages: Messages, { action }: TimelineEvent): Pick<Marker, 'shortName'> {
  if (action?.variant !== 'each') return {};
  const { members } = action;
  const firsts = members.filter((member) => !members.includes(member - 1));
  const lasts = members.filter((member) => !members.includes(member + 1));
  if (members.length <= 2 * firsts.length) return {};
  const ranges = firsts.map((first, i) => [...new Set([first, lasts[i] ?? first])].map(memberName).join('–'));
  const [shortName = ''] = formatAction(
    messages,
    { ...action, members: firsts },
    (first) => ranges[firsts.indexOf(first)] ?? '',
  ).label;
  return { shortName };
}

/** One marker for each instant at which an invariant was first violated. */
export function violationMarkers(messages: Messages, violations: readonly Violation[], mayName: boolean): readonly Marker[] {
  const { names, marker, state } = messages.panels.invariants;
  return [...new Set(violationTimes(violations))].flatMap((time) => {
    const first = latestViolation(violations, time);
    if (first === undefined) return [];
    // Markers show ahead of the playhead, where the invariant's name would be a hint in Find the bug.
    return { time, kind: 'violation', name: mayName ? marker(names[first.invariant]) : state(false), shortName: state(false) };
  });
}

function termMarkers({ chrome }: Messages, bands: readonly TermBand[], span: Span): readonly Marker[] {
  return bands.flatMap(({ from, to, term }, i) => {
    if (to < span.from || from > span.to) return [];
    const leader = labelledLeader(bands, i, span.from);
    const shortName = chrome.bandShort(term);
    return {
      time: from,
      kind: 'term',
      term,
      shortName,
      name: leader === undefined ? shortName : chrome.band(term, memberName(leader)),
    };
  });
}

/**
 * The leader in the label of a band that is visible from `from`; 0 = none. Undefined where "no leader" would mislead: the term may
 * have had one before the run began or before `from`, or an earlier term's leader still leads.
 */
function labelledLeader(bands: readonly TermBand[], index: number, from: number): number | undefined {
  const band = bands[index];
  if (band === undefined) return undefined;
  const isLatestTerm = index === bands.length - 1;
  if (band.leader > 0) return bandLeaderAt(band, from) || (isLatestTerm ? 0 : undefined);
  const led = bands.findLast(({ leader }, i) => i < index && leader > 0);
  return band.from === bands[0]?.from || (led !== undefined && bandLeaderAt(led, Math.max(from, band.from)) > 0) ? undefined : 0;
}

/** The same action on several members at one instant, as in Crash all, becomes one event that names them all. */
export function mergeSimultaneous(events: readonly TimelineEvent[]): readonly TimelineEvent[] {
  const merged = new Map<TimelineEvent | string, TimelineEvent>();
  for (const event of events) {
    const { time, action } = event;
    if (action === undefined || !isMergeable(action)) {
      merged.set(event, event);
      continue;
    }
    const key = `${time} ${action.is} ${action.text}`;
    const earlier = merged.get(key)?.action?.members ?? [];
    const members = [...new Set([...earlier, ...action.members])].sort((a, b) => a - b);
    merged.set(key, { ...event, action: { ...action, members, variant: 'each' } });
  }
  return [...merged.values()];
}

/** Only one member can time out first. */
function isMergeable({ is, members, variant, links }: ActionDescription): boolean {
  return members.length === 1 && variant === undefined && links === undefined && is !== 'first';
}

function kindOf({ fault, kind, text }: TimelineEvent): Marker['kind'] {
  if (fault) return 'fault';
  return kind === 'call' && !text.startsWith('move-leader') ? 'command' : 'action';
}

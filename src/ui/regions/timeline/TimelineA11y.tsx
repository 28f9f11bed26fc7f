/** The members' roles at the playhead and the recent events, as text for screen readers. */
import { deepEqual, truncate } from '../../../base/index.ts';
import { memberState, type TimelineEvent } from '../../../view/index.ts';
import { useMessages } from '../../core/appContext.tsx';
import { useDisclosedUntil, useDisclosure } from '../../core/disclosureContext.tsx';
import { formatClock } from '../../core/format/formatTime.ts';
import { useFrame, useRun, useRunState } from '../../core/hooks.ts';
import { eventName, violationMarkers } from './markers.ts';

const MAX_LISTED_EVENTS = 40;
const MAX_NAME_LENGTH = 60;

interface ListedEvent {
  readonly key: string;
  readonly time: number;
  readonly kind: TimelineEvent['kind'] | 'violation';
  readonly fault: boolean;
  readonly label: string;
}

export function MemberRolesA11y() {
  const messages = useMessages();
  const lanes = useFrame(
    (frame) => frame.members.map((member) => ({ name: member.name, role: memberState(member), term: member.term })),
    deepEqual,
  );
  return (
    <ul className="visually-hidden" data-twin="lanes" aria-label={messages.chrome.timeline}>
      {lanes.map(({ name, role, term }) => (
        <li key={name} data-member={name} data-role={role} data-term={term}>
          {messages.chrome.lane(name, messages.chrome.roles[role], term)}
        </li>
      ))}
    </ul>
  );
}

export function EventsA11y() {
  const messages = useMessages();
  const events = useListedEvents();
  return (
    <ol className="visually-hidden" data-twin="events" aria-label={messages.chrome.events}>
      {events.map((event) => (
        <li key={event.key} data-kind={event.kind} data-fault={event.fault} data-time={event.time}>
          {`${formatClock(event.time)} ${event.label}`}
        </li>
      ))}
    </ol>
  );
}

/** The latest of the disclosed events, and the violations, in order of time. */
export function useListedEvents(): readonly ListedEvent[] {
  const messages = useMessages();
  const run = useRun();
  const until = useDisclosedUntil();
  const count = useRunState(() => run.timeline().events.findLastIndex(({ time }) => time <= until) + 1);
  const violations = violationMarkers(
    messages,
    useRunState((state) => state.violations),
    useDisclosure().switches,
  ).filter(({ time }) => time <= until);
  const recent = run.timeline().events.slice(Math.max(0, count - MAX_LISTED_EVENTS), count);
  return [
    ...recent.map((event) => ({ ...event, label: truncate(eventName(messages, event), MAX_NAME_LENGTH), key: keyOf(event) })),
    ...violations.map(({ time, name: label }): ListedEvent => ({ time, kind: 'violation', fault: true, label, key: `${time}` })),
  ].sort((a, b) => a.time - b.time);
}

function keyOf(event: TimelineEvent): string {
  return `${event.time} ${event.kind} ${event.members.join()} ${event.text}`;
}

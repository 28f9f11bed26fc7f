/** The timeline as text, for screen readers and the phone's list of events. */
import { shallow } from 'zustand/vanilla/shallow';
import { truncate } from '../../../base/index.ts';
import { memberState, type TimelineEvent } from '../../../view/index.ts';
import { useMessages } from '../../core/appContext.tsx';
import { useDisclosedUntil, useDisclosure } from '../../core/disclosureContext.tsx';
import { formatClock } from '../../core/format/formatTime.ts';
import { useFrame, useRun, useRunState } from '../../core/hooks.ts';
import { eventName, violationMarkers } from './markers.ts';
import styles from './TimelineBar.module.css';

/**
 * The text version of the canvas: member roles at the playhead and recent events. With `seek`, the events are a visible list of
 * buttons.
 */
export function TimelineA11y({ seek }: { readonly seek: ((event: { time: number; kind: string }) => void) | undefined }) {
  const messages = useMessages();
  const run = useRun();
  const lanes = useFrame((frame) => frame.members.map((member) => `${member.name} ${memberState(member)} ${member.term}`), shallow);
  const until = useDisclosedUntil();
  const count = useRunState(() => run.timeline().events.findLastIndex(({ time }) => time <= until) + 1);
  const violations = violationMarkers(
    messages,
    useRunState((state) => state.violations),
    useDisclosure().switches,
  ).filter(({ time }) => time <= until);
  const recent = run.timeline().events.slice(Math.max(0, count - MAX_LISTED_EVENTS), count);
  const events = [
    ...recent.map((event) => ({ ...event, label: truncate(eventName(messages, event), MAX_NAME_LENGTH), key: keyOf(event) })),
    ...violations.map(({ time, name: label }) => ({ time, kind: 'violation', fault: true, label, key: `${time}` })),
  ].sort((a, b) => a.time - b.time);
  const hiddenText = (
    <div className="visually-hidden">
      <ul data-twin="lanes" aria-label={messages.chrome.timeline}>
        {lanes.map((lane) => {
          const [name = '', role = '', term = '0'] = lane.split(' ');
          // The role is a valid key, because `lanes` was built from memberState above.
          const text = messages.chrome.roles[role as keyof typeof messages.chrome.roles];
          return (
            <li key={name} data-member={name} data-role={role} data-term={term}>
              {messages.chrome.lane(name, text, Number(term))}
            </li>
          );
        })}
      </ul>
      {seek === undefined && (
        <ol data-twin="events" aria-label={messages.chrome.events}>
          {events.map((event) => (
            <li key={event.key} data-kind={event.kind} data-fault={event.fault} data-time={event.time}>
              {`${formatClock(event.time)} ${event.label}`}
            </li>
          ))}
        </ol>
      )}
    </div>
  );
  if (seek === undefined) return hiddenText;
  return (
    <>
      {hiddenText}
      <h2 className={styles.heading}>{messages.chrome.events}</h2>
      <ol className={styles.events} data-twin="events">
        {[...events].reverse().map((event) => (
          <li key={event.key} data-kind={event.kind} data-fault={event.fault} data-time={event.time}>
            <button type="button" className={styles.event} onClick={() => seek(event)}>
              <span className={styles.eventTime}>{formatClock(event.time)}</span>
              {event.label}
            </button>
          </li>
        ))}
      </ol>
    </>
  );
}

const MAX_LISTED_EVENTS = 40;
const MAX_NAME_LENGTH = 60;

function keyOf(event: TimelineEvent): string {
  return `${event.time} ${event.kind} ${event.members.join()} ${event.text}`;
}

/** The inspector while nothing is selected: says what can be clicked, and offers the same items as buttons. */

import { useState } from 'react';
import { deepEqual, memberName } from '../../../../../base/index.ts';
import {
  clusterQuestions,
  type Flight,
  formatCallFrame,
  isLinked,
  isPresent,
  isWalled,
  linkDelayOf,
  presentOrdinals,
} from '../../../../../view/index.ts';
import { Button } from '../../../../components/Button.tsx';
import { useApp, useMessages } from '../../../../core/appContext.tsx';
import { Disclosed } from '../../../../core/disclosureContext.tsx';
import { formatClock } from '../../../../core/format/formatTime.ts';
import { useFrame, usePublishedFrame, useRun } from '../../../../core/hooks.ts';
import { RoleGlyph, roleName } from '../../../console/endpoint/RoleGlyph.tsx';
import { useMemberSummaries } from '../../../console/endpoint/useMemberSummaries.ts';
import { describeFlight } from '../../../stage/canvas/FlightTooltip.tsx';
import { memberPairs } from '../../../stage/geometry/layout.ts';
import { InspectorView } from '../parts/InspectorView.tsx';
import { InspectLink, LinkButton, Note, Section } from '../parts/parts.tsx';
import { useFollowCause } from '../parts/useFollowCause.ts';
import { useInspectorTexts } from '../parts/useInspectorTexts.ts';
import styles from '../parts/views.module.css';
import { WhyLink } from '../why/WhyLink.tsx';

const MAX_MESSAGES = 8;
const MAX_ITEMS = 4;

/** The messages come last, because their list changes all the time and would move whatever follows it. */
export function Overview() {
  const texts = useInspectorTexts().overview;
  return (
    <InspectorView title={texts.title}>
      <p>{texts.hint}</p>
      <Members />
      <Disclosed reveals="explanations">
        <Elections />
      </Disclosed>
      <Questions />
      <Faults />
      <OpenRequests />
      <Section title={texts.messages}>
        <FlightList flights={usePublishedFrame((frame) => frame.flights)} />
      </Section>
    </InspectorView>
  );
}

function Members() {
  const messages = useMessages();
  const texts = useInspectorTexts().overview;
  const { inspect } = useApp();
  const summaries = useMemberSummaries();
  const members = useFrame((frame) => frame.members).filter(isPresent);
  return (
    <Section title={texts.members}>
      <div className={styles.buttons}>
        {members.map(({ ordinal, name }) => {
          const summary = summaries[ordinal - 1];
          return (
            <Button
              key={ordinal}
              aria-label={messages.panels.member(name, summary === undefined ? '' : roleName(messages, summary))}
              onClick={() => inspect({ type: 'member', member: ordinal })}
            >
              {summary !== undefined && <RoleGlyph summary={summary} />}
              {name}
            </Button>
          );
        })}
      </div>
    </Section>
  );
}

/** The latest elections that were won up to the playhead. */
function Elections() {
  const texts = useInspectorTexts().overview;
  const follow = useFollowCause();
  const run = useRun();
  const time = usePublishedFrame((frame) => frame.time);
  const leaderships = run.timeline().segments.filter(({ role, from }) => role === 'leader' && from <= time);
  if (leaderships.length === 0) return undefined;
  const latest = leaderships.toSorted((a, b) => b.from - a.from).slice(0, MAX_ITEMS);
  return (
    <Section title={texts.elections}>
      <ul>
        {latest.map(({ member, term, from }) => (
          <li key={`${member} ${from}`}>
            <LinkButton onClick={() => follow({ type: 'question', subject: { type: 'campaign', member, term }, askedAt: time })}>
              {texts.election(memberName(member), term)}
            </LinkButton>
          </li>
        ))}
      </ul>
    </Section>
  );
}

function Questions() {
  const subjects = useFrame(clusterQuestions, deepEqual);
  return (
    <div className={styles.links}>
      {subjects.map((subject) => (
        <WhyLink key={JSON.stringify(subject)} subject={subject} />
      ))}
    </div>
  );
}

function Faults() {
  const texts = useInspectorTexts();
  const { stage } = useMessages();
  const frame = usePublishedFrame((current) => current);
  const links = memberPairs(presentOrdinals(frame)).filter(
    ([a, b]) => (!isLinked(frame, a, b) && !isWalled(frame, a, b)) || linkDelayOf(frame, a, b) !== undefined,
  );
  if (links.length + frame.walls.length === 0) return undefined;
  return (
    <Section title={texts.overview.faults}>
      <div className={styles.links}>
        {frame.walls.map(({ id, since }) => (
          <InspectLink key={id} item={{ type: 'wall', wall: id }}>
            {texts.wall.title(formatClock(since))}
          </InspectLink>
        ))}
        {links.map(([a, b]) => (
          <InspectLink key={`${a}-${b}`} item={{ type: 'link', a, b }}>
            {stage.linkMenu(memberName(a), memberName(b))}
          </InspectLink>
        ))}
      </div>
    </Section>
  );
}

function OpenRequests() {
  const texts = useInspectorTexts().overview;
  const open = useFrame((frame) => frame.calls).filter(({ state }) => state === 'open');
  if (open.length === 0) return undefined;
  return (
    <Section title={texts.requests}>
      <ul>
        {open.slice(-MAX_ITEMS).map((call) => (
          <li key={call.id}>
            <InspectLink item={{ type: 'call', call: call.id }}>{formatCallFrame(call)}</InspectLink>
          </li>
        ))}
      </ul>
    </Section>
  );
}

/** Heartbeats come last. During playback the list holds still while it has the pointer or the focus. */
export function FlightList({ flights }: { readonly flights: readonly Flight[] }) {
  const texts = useInspectorTexts().overview;
  const { stage } = useMessages();
  const run = useRun();
  const [held, setHeld] = useState<readonly Flight[] | undefined>(undefined);
  const isHeartbeat = ({ kind }: Flight) => Number(kind.startsWith('heartbeat'));
  const shown = (held !== undefined && run.state().playing ? held : flights).toSorted((a, b) => isHeartbeat(a) - isHeartbeat(b));
  if (shown.length === 0) return <Note>{texts.noMessages}</Note>;
  const hold = () => setHeld((before) => before ?? flights);
  const release = () => setHeld(undefined);
  return (
    <ul
      onPointerEnter={hold}
      onPointerLeave={release}
      onFocus={hold}
      onBlur={({ currentTarget, relatedTarget }) => currentTarget.contains(relatedTarget) || release()}
    >
      {shown.slice(0, MAX_MESSAGES).map((flight) => (
        <li key={flight.id}>
          <InspectLink item={{ type: 'flight', flight: flight.id, sentAt: flight.sentAt }}>
            {memberName(flight.from)} → {memberName(flight.to)} · {describeFlight(flight, stage.flight)}
          </InspectLink>
          {flight.fault === 'held' && flight.lostAt === undefined && (
            <span className={styles.secondary}> {stage.effects.held}</span>
          )}
          {flight.lostAt !== undefined && flight.lostAt <= run.playhead() && (
            <span className={styles.secondary}> {stage.lost}</span>
          )}
        </li>
      ))}
      {shown.length > MAX_MESSAGES && <li className={styles.secondary}>{texts.more(shown.length - MAX_MESSAGES)}</li>}
    </ul>
  );
}

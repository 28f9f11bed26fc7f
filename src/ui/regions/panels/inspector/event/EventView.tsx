/** The inspector's view of a causal event: what happened, why, and what it caused. A message's events show the message. */

import { memberName } from '../../../../../base/index.ts';
import { formatAction } from '../../../../../i18n/index.ts';
import { type CausalEvent, describeAction, type EventRef, eventFields } from '../../../../../view/index.ts';
import { useMessages } from '../../../../core/appContext.tsx';
import { useDisclosedUntil } from '../../../../core/disclosureContext.tsx';
import { formatClock } from '../../../../core/format/formatTime.ts';
import { useRun, useTimedFrame } from '../../../../core/hooks.ts';
import { useHistoryQuery } from '../../../../core/playhead/useHistoryQuery.ts';
import { MessageView } from '../message/MessageView.tsx';
import { messageNameOf } from '../message/messageName.ts';
import { InspectorView } from '../parts/InspectorView.tsx';
import { Pending } from '../parts/Pending.tsx';
import { Code, Fields, LinkButton, Note } from '../parts/parts.tsx';
import { useFollowCause } from '../parts/useFollowCause.ts';
import { useInspectorTexts } from '../parts/useInspectorTexts.ts';
import { MemberLink, ValueField } from '../parts/Value.tsx';
import { Why } from '../why/Why.tsx';

const MAX_EFFECTS = 10;
/** The event log looks for direct effects this long after an event, virtual µs. */
const EFFECT_WINDOW = 2_500_000;

export function EventView({ eventRef }: { readonly eventRef: EventRef }) {
  const answer = useHistoryQuery(eventRef.id, async (run, time) => ({ event: await run.query('event', time, eventRef) }));
  const event = answer?.event;
  if (event === undefined) return <Pending isMissing={answer !== undefined} />;
  if (!('flight' in event)) return <EventDetails event={event} />;
  const sent = 'sent' in event ? event.sent : 'arrivesAt' in event ? event : (event.cause ?? event);
  return <MessageView flight={event.flight} sentAt={sent.at} />;
}

function EventDetails({ event }: { readonly event: CausalEvent }) {
  const texts = useInspectorTexts();
  const titleOf = useEventTitle();
  const follow = useFollowCause();
  const ref = { id: event.id, at: event.at };
  const isAtPlayhead = useTimedFrame((frame) => frame.time === event.at);
  const fields = eventFields(event);
  const details = (
    <Fields>
      {fields.map(({ name, value, before }) => (
        <ValueField key={name} name={texts.fields[name]} value={value} before={before} />
      ))}
    </Fields>
  );
  return (
    <InspectorView
      title={titleOf(event)}
      subtitle={
        <>
          {'member' in event && event.member !== 0 && (
            <>
              <MemberLink member={event.member} /> ·{' '}
            </>
          )}
          {formatClock(event.at)}
        </>
      }
      links={!isAtPlayhead && <LinkButton onClick={() => follow({ type: 'event', ref }, event.at)}>{texts.event.goTo}</LinkButton>}
      folds={[
        fields.length > 0 && { id: 'details', title: texts.event.details, content: details },
        { id: 'effects', title: texts.event.effects, content: <Effects eventRef={ref} /> },
      ]}
    >
      <Why subject={{ type: 'event', ref }} />
    </InspectorView>
  );
}

/** The events that this one caused directly, as links that move the playhead forward. */
function Effects({ eventRef }: { readonly eventRef: EventRef }) {
  const texts = useInspectorTexts();
  const titleOf = useEventTitle();
  const follow = useFollowCause();
  const run = useRun();
  const until = useDisclosedUntil();
  const knownUntil = Math.min(useTimedFrame(run.live), until, eventRef.at + EFFECT_WINDOW);
  const effects = useHistoryQuery(String(knownUntil), (history) => history.query('eventEffects', knownUntil + 1, eventRef));
  if (effects === undefined) return undefined;
  if (effects.length === 0) return <Note>{texts.event.noEffects}</Note>;
  return (
    <>
      <ul>
        {effects.slice(0, MAX_EFFECTS).map((effect) => (
          <li key={effect.id}>
            <LinkButton onClick={() => follow({ type: 'event', ref: { id: effect.id, at: effect.at } }, effect.at)}>
              <Code>{formatClock(effect.at)}</Code>{' '}
              {'flight' in effect && `${memberName(effect.from)} → ${memberName(effect.to)} · `}
              {'member' in effect && effect.member !== 0 && `${memberName(effect.member)} · `}
              {titleOf(effect)}
            </LinkButton>
          </li>
        ))}
      </ul>
      {effects.length > MAX_EFFECTS && <Note>{texts.overview.more(effects.length - MAX_EFFECTS)}</Note>}
    </>
  );
}

function useEventTitle(): (event: CausalEvent) => string {
  const messages = useMessages();
  const { event: texts, message } = useInspectorTexts();
  return (event) => {
    if (event.kind === 'timer') return texts.timers[event.timer];
    if (event.kind === 'vote') return texts.vote(event.isPreVote, event.outcome);
    if (event.kind === 'message') return messageNameOf(message, event.message.type);
    const action = event.kind === 'action' ? describeAction(event.action) : undefined;
    return action === undefined ? texts.kinds[event.kind] : `${texts.kinds.action} · ${formatAction(messages, action).pending}`;
  };
}

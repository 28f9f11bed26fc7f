/**
 * A message's status at the playhead: unsent, in flight, or handled, with the deciding rules and the replies. `Why` explains a
 * loss.
 */

import type { Messages } from '../../../../../i18n/index.ts';
import { isPaused, type MessageDetails, type MessageFate, type MessageName } from '../../../../../view/index.ts';
import { useApp } from '../../../../core/appContext.tsx';
import { formatClock } from '../../../../core/format/formatTime.ts';
import { useActivity, useFrame, useRun } from '../../../../core/hooks.ts';
import { isReadOnly } from '../../../../core/stores/activity.ts';
import { UseSentence } from '../../rules/UseSentence.tsx';
import { InspectLink, LinkButton, Note, Section } from '../parts/parts.tsx';
import { useInspectorTexts, useMemberName } from '../parts/useInspectorTexts.ts';
import styles from '../parts/views.module.css';
import { useFollowCause } from '../why/useFollowCause.ts';

type MessageTexts = Messages['inspector']['message'];

interface OutcomeProps {
  readonly message: MessageDetails;
  readonly playhead: number;
}

export function MessageOutcome({ message, playhead }: OutcomeProps) {
  const texts = useInspectorTexts().message;
  const nameOf = useMemberName();
  const follow = useFollowCause();
  const { flight, sentAt, to, fate } = message;
  if (fate.type === 'lost') return undefined;
  return (
    <Section title={texts.outcome(nameOf(to))}>
      {fate.type === 'unsent' && (
        <p>
          {texts.unsent}{' '}
          <LinkButton onClick={() => follow({ type: 'flight', flight, sentAt }, sentAt)}>{texts.goToSending}</LinkButton>
        </p>
      )}
      {fate.type === 'held' && <p>{texts.held}</p>}
      {fate.type === 'inFlight' && <InFlight message={message} playhead={playhead} arrivesAt={fate.arrivesAt} />}
      {fate.type === 'received' && <Handling message={message} playhead={playhead} fate={fate} />}
    </Section>
  );
}

function InFlight({ message: { flight, sentAt, to }, playhead, arrivesAt }: OutcomeProps & { readonly arrivesAt: number }) {
  const texts = useInspectorTexts().message;
  const name = useMemberName()(to);
  const run = useRun();
  const { scheduler } = useApp();
  const follow = useFollowCause();
  const isWaiting = useFrame((frame) => isPaused(frame, to)) && playhead >= arrivesAt;
  // A lesson simulates its run only as far as the current step.
  const canAdvance = !useActivity(isReadOnly);
  if (isWaiting) return <p>{texts.waits(name)}</p>;
  const isRecorded = arrivesAt < run.live();
  const goToArrival = () => {
    follow({ type: 'flight', flight, sentAt }, Math.min(arrivesAt, run.live()));
    if (arrivesAt >= run.live()) void run.advanceTo(arrivesAt + 1).then(() => scheduler.wake());
  };
  return (
    <p>
      {texts.inFlight(name, formatClock(arrivesAt))}{' '}
      {(isRecorded || canAdvance) && <LinkButton onClick={goToArrival}>{texts.goToArrival}</LinkButton>}
    </p>
  );
}

function Handling({
  message,
  playhead,
  fate,
}: OutcomeProps & { readonly fate: Extract<MessageFate, { readonly type: 'received' }> }) {
  const texts = useInspectorTexts().message;
  const nameOf = useMemberName();
  const { handling, replies, unsentReplies } = fate;
  return (
    <>
      {handling?.uses.map((use) => (
        <p key={use.rule} data-rule={use.rule}>
          <UseSentence member={message.to} use={use} nameOf={nameOf} />
        </p>
      ))}
      {handling?.hasThrown && <p>{texts.threw(nameOf(message.to))}</p>}
      {replies.length > 0 && (
        <ul aria-label={texts.replies}>
          {replies.map((reply) => (
            <Reply key={reply.flight} reply={reply} isSent={reply.sentAt <= playhead} />
          ))}
        </ul>
      )}
      {unsentReplies > 0 && <Note>{texts.unsentReply}</Note>}
      {handling !== undefined && replies.length + unsentReplies === 0 && <Note>{texts.noReply}</Note>}
    </>
  );
}

function Reply({
  reply: { flight, sentAt, to, type, isRejection },
  isSent,
}: {
  readonly reply: MessageName;
  readonly isSent: boolean;
}) {
  const texts = useInspectorTexts().message;
  const nameOf = useMemberName();
  const follow = useFollowCause();
  const item = { type: 'flight', flight, sentAt } as const;
  const label = texts.reply(messageNameOf(texts, type), nameOf(to));
  const notes = [
    isRejection !== undefined && (isRejection ? texts.rejected : type === 'MsgAppResp' ? texts.accepted : texts.granted),
    !isSent && texts.sentLater(formatClock(sentAt)),
  ];
  return (
    <li>
      <span aria-hidden="true">↳ </span>
      {isSent ? (
        <InspectLink item={item}>{label}</InspectLink>
      ) : (
        <LinkButton onClick={() => follow(item, sentAt)}>{label}</LinkButton>
      )}{' '}
      <span className={styles.secondary}>{notes.filter(Boolean).join(' · ')}</span>
    </li>
  );
}

/** The paper's name of a message type. */
export function messageNameOf(texts: MessageTexts, type: MessageName['type']): string {
  const names: Partial<Record<MessageName['type'], string>> = texts.names;
  return names[type] ?? texts.otherName;
}

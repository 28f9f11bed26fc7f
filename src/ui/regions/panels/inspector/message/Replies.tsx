/** Links to the messages that a member sent because of the inspected one. */

import type { ReactNode } from 'react';
import { memberName } from '../../../../../base/index.ts';
import type { MessageDetails, MessageName } from '../../../../../view/index.ts';
import { formatClock } from '../../../../core/format/formatTime.ts';
import { LinkButton } from '../parts/parts.tsx';
import { useFollowCause } from '../parts/useFollowCause.ts';
import { useInspectorTexts } from '../parts/useInspectorTexts.ts';
import styles from '../parts/views.module.css';
import { messageNameOf } from './messageName.ts';

export function ResponseLink({
  message: { type, from, fate },
  playhead,
}: {
  readonly message: MessageDetails;
  readonly playhead: number;
}) {
  const texts = useInspectorTexts().message;
  if (fate.type !== 'received' || type.endsWith('Resp')) return undefined;
  const response = fate.replies.find((reply) => reply.to === from && reply.type.endsWith('Resp'));
  return (
    response && (
      <ReplyLink reply={response} playhead={playhead}>
        {texts.response}
      </ReplyLink>
    )
  );
}

export function Replies({ replies, playhead }: { readonly replies: readonly MessageName[]; readonly playhead: number }) {
  const texts = useInspectorTexts().message;
  const notesOf = ({ type, sentAt, isRejection }: MessageName) => [
    isRejection !== undefined && (isRejection ? texts.rejected : type === 'MsgAppResp' ? texts.accepted : texts.granted),
    sentAt > playhead && texts.sentLater(formatClock(sentAt)),
  ];
  return (
    <ul aria-label={texts.replies}>
      {replies.map((reply) => (
        <li key={reply.flight}>
          <span aria-hidden="true">↳ </span>
          <ReplyLink reply={reply} playhead={playhead}>
            {texts.reply(messageNameOf(texts, reply.type), memberName(reply.to))}
          </ReplyLink>{' '}
          <span className={styles.secondary}>{notesOf(reply).filter(Boolean).join(' · ')}</span>
        </li>
      ))}
    </ul>
  );
}

interface ReplyLinkProps {
  readonly reply: MessageName;
  readonly playhead: number;
  readonly children: ReactNode;
}

/** Moves the playhead only if the reply has not been sent yet. */
function ReplyLink({ reply: { flight, sentAt }, playhead, children }: ReplyLinkProps) {
  const follow = useFollowCause();
  const time = sentAt > playhead ? sentAt : undefined;
  return <LinkButton onClick={() => follow({ type: 'flight', flight, sentAt }, time)}>{children}</LinkButton>;
}

/** The inspector's view of a message between members: its fields, and what became of it. */

import type { MessageDetails } from '../../../../../view/index.ts';
import { usePublishedFrame } from '../../../../core/hooks.ts';
import { InspectorView } from '../parts/InspectorView.tsx';
import { Pending } from '../parts/Pending.tsx';
import { useInspectorTexts } from '../parts/useInspectorTexts.ts';
import { useQueryAtPlayhead } from '../parts/useQueryAtPlayhead.ts';
import { MemberLink } from '../parts/Value.tsx';
import { WhyLink } from '../why/WhyLink.tsx';
import { MessageFaultButtons } from './MessageFaultButtons.tsx';
import { EtcdFields, MessageFields } from './MessageFields.tsx';
import { Delivery } from './MessageHandling.tsx';
import { MessageOutcome } from './MessageOutcome.tsx';
import { messageNameOf } from './messageName.ts';
import { ResponseLink } from './Replies.tsx';

export function MessageView({ flight, sentAt }: { readonly flight: number; readonly sentAt: number }) {
  const texts = useInspectorTexts().message;
  const answer = useQueryAtPlayhead((run, time) => run.query('message', time, flight, sentAt));
  // The historian does not know the pending faults.
  const isLost = usePublishedFrame(({ flights, time }) => flights.some(({ id, lostAt }) => id === flight && lostAt === time));
  if (answer?.result === undefined) return <Pending isMissing={answer !== undefined} />;
  const message: MessageDetails = isLost ? { ...answer.result, fate: { type: 'lost' } } : answer.result;
  const { type, from, to, fate } = message;
  const { playhead } = answer;
  return (
    <InspectorView
      title={messageNameOf(texts, type)}
      subtitle={
        <>
          <MemberLink member={from} /> → <MemberLink member={to} /> · <span data-fate={fate.type}>{texts.status[fate.type]}</span>
        </>
      }
      links={<ResponseLink message={message} playhead={playhead} />}
      questions={<WhyLink subject={{ type: 'flight', flight, sentAt }} />}
      folds={[
        { id: 'fields', title: texts.fields, content: <EtcdFields message={message} /> },
        { id: 'delivery', title: texts.delivery, content: <Delivery message={message} playhead={playhead} /> },
      ]}
      trailing={<MessageFaultButtons message={message} />}
    >
      <MessageFields message={message} />
      <MessageOutcome message={message} playhead={playhead} />
    </InspectorView>
  );
}

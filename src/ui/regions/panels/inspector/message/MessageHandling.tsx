/** What a member did with a message: the rule that decided and what changed, and in detail the other rules and its whole state. */
import { memberName } from '../../../../../base/index.ts';
import type { Handling, MessageDetails, RuleUse, StateField } from '../../../../../view/index.ts';
import { formatClock } from '../../../../core/format/formatTime.ts';
import { UseSentence } from '../../rules/UseSentence.tsx';
import { Field, Fields, Note, Section } from '../parts/parts.tsx';
import { formatMs, useInspectorTexts } from '../parts/useInspectorTexts.ts';
import { ValueField } from '../parts/Value.tsx';
import { Replies } from './Replies.tsx';

export function Effect({ member, handling }: { readonly member: number; readonly handling: Handling }) {
  const texts = useInspectorTexts().message;
  const name = memberName(member);
  const { verdict, deleted, appended, changes, hasThrown } = handling;
  return (
    <>
      {verdict !== undefined && <Rule member={member} use={verdict} />}
      {hasThrown && <p>{texts.threw(name)}</p>}
      {verdict === undefined && !hasThrown && <p>{texts.received(name)}</p>}
      <Fields layout="columns">
        {deleted && <Field name={texts.deleted}>{texts.entries(deleted)}</Field>}
        {appended && <Field name={texts.appended}>{texts.entries(appended)}</Field>}
        <StateFields fields={changes} />
      </Fields>
    </>
  );
}

export function Delivery({
  message: { sentAt, to, fate },
  playhead,
}: {
  readonly message: MessageDetails;
  readonly playhead: number;
}) {
  const texts = useInspectorTexts().message;
  const name = memberName(to);
  if (fate.type !== 'received') return <p>{texts.sent(formatClock(sentAt))}</p>;
  const { handling, replies, unsentReplies } = fate;
  return (
    <>
      <p>{texts.sentAndReceived(formatClock(sentAt), formatMs(fate.at - sentAt))}</p>
      {handling?.otherUses.map((use) => (
        <Rule key={use.rule} member={to} use={use} />
      ))}
      {replies.length > 0 && <Replies replies={replies} playhead={playhead} />}
      {unsentReplies > 0 && <Note>{texts.unsentReply}</Note>}
      {handling !== undefined && replies.length + unsentReplies === 0 && <Note>{texts.noReply}</Note>}
      {handling !== undefined && (
        <Section title={texts.state(name)}>
          <Fields>
            <StateFields fields={handling.state} />
          </Fields>
        </Section>
      )}
    </>
  );
}

function Rule({ member, use }: { readonly member: number; readonly use: RuleUse }) {
  return (
    <p data-rule={use.rule}>
      <UseSentence member={member} use={use} />
    </p>
  );
}

function StateFields({ fields }: { readonly fields: readonly StateField[] }) {
  const names = useInspectorTexts().fields;
  return fields.map(({ name, before, value }) => <ValueField key={name} name={names[name]} before={before} value={value} />);
}

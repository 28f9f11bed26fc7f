/** The inspector's view of a message between members: its fields, what became of it, and why it was sent. */

import {
  type MessageDetails,
  type MessageField,
  membersValue,
  numberValue,
  type RaftState,
  ROLE_OF,
  termValue,
} from '../../../../../view/index.ts';
import { formatClock } from '../../../../core/format/formatTime.ts';
import { usePublishedFrame } from '../../../../core/hooks.ts';
import { InspectorView } from '../parts/InspectorView.tsx';
import { Pending } from '../parts/Pending.tsx';
import { Code, Fields, Note, Section, Table } from '../parts/parts.tsx';
import { formatMs, useInspectorTexts, useMemberName } from '../parts/useInspectorTexts.ts';
import { useQueryAtPlayhead } from '../parts/useQueryAtPlayhead.ts';
import { MemberLink, Value, ValueField } from '../parts/Value.tsx';
import styles from '../parts/views.module.css';
import { Why } from '../why/Why.tsx';
import { MessageFaultButtons } from './MessageFaultButtons.tsx';
import { MessageOutcome, messageNameOf } from './MessageOutcome.tsx';

export function MessageView({ flight, sentAt }: { readonly flight: number; readonly sentAt: number }) {
  const texts = useInspectorTexts().message;
  const nameOf = useMemberName();
  const answer = useQueryAtPlayhead((run, time) => run.query('message', time, flight, sentAt));
  // The historian does not know the pending faults.
  const isLost = usePublishedFrame(({ flights, time }) => flights.some(({ id, lostAt }) => id === flight && lostAt === time));
  if (answer?.result === undefined) return <Pending isMissing={answer !== undefined} />;
  const message: MessageDetails = isLost ? { ...answer.result, fate: { type: 'lost' } } : answer.result;
  const { type, from, to, fate } = message;
  // For a message that a fault has affected, or a voter's response, the reason matters more than the fields.
  const isWhyFirst = answer.result.fate.type === 'lost' || message.hasFault || type === 'MsgVoteResp' || type === 'MsgPreVoteResp';
  const why = <Why subject={{ type: 'flight', flight, sentAt }} />;
  return (
    <InspectorView title={texts.title(messageNameOf(texts, type), type)}>
      <p>
        <MemberLink member={from} /> → <MemberLink member={to} /> · {texts.sent(formatClock(sentAt))} ·{' '}
        <b data-fate={fate.type}>
          {fate.type === 'received' ? texts.receivedAfter(formatMs(fate.at - sentAt)) : texts.status[fate.type]}
        </b>
      </p>
      <MessageFaultButtons message={message} />
      {isWhyFirst && why}
      <MessageFields message={message} />
      <MessageOutcome message={message} playhead={answer.playhead} />
      {fate.type === 'received' && fate.handling !== undefined && (
        <Section title={texts.state(nameOf(to))}>
          <StateChange before={fate.handling.before} after={fate.handling.after} />
        </Section>
      )}
      {!isWhyFirst && why}
    </InspectorView>
  );
}

function MessageFields({ message: { fields, unusedFields } }: { readonly message: MessageDetails }) {
  const texts = useInspectorTexts().message;
  if (fields.length === 0) return <p className={styles.note}>{texts.peerCall}</p>;
  return (
    <Section title={texts.fields}>
      <Table columns={texts.columns}>
        {fields.map((field) => (
          <FieldRow key={field.etcd} field={field} />
        ))}
      </Table>
      <Note>{texts.unused(unusedFields)}</Note>
    </Section>
  );
}

function FieldRow({ field: { paperName, etcd, value, meaning } }: { readonly field: MessageField }) {
  const texts = useInspectorTexts().message;
  return (
    <tr data-field={etcd}>
      <th scope="row">
        {paperName === '' ? (
          <span role="img" aria-label={texts.notInPaper}>
            –
          </span>
        ) : (
          paperName
        )}
      </th>
      <td>{etcd}</td>
      <td>
        {/* The paper's flag is the negation of etcd's. */}
        {value.type === 'boolean' ? <Code>{`${paperName}=${!value.value} ${etcd}=${value.value}`}</Code> : <Value value={value} />}
        {meaning !== undefined && <span className={styles.secondary}> {texts.meanings[meaning]}</span>}
      </td>
    </tr>
  );
}

function StateChange({ before, after }: { readonly before: RaftState; readonly after: RaftState }) {
  const { fields } = useInspectorTexts();
  return (
    <Fields>
      <ValueField
        name={fields.role}
        before={{ type: 'role', value: ROLE_OF[before.role] }}
        value={{ type: 'role', value: ROLE_OF[after.role] }}
      />
      <ValueField name={fields.term} before={termValue(before.term)} value={termValue(after.term)} />
      <ValueField name={fields.vote} before={membersValue(before.vote)} value={membersValue(after.vote)} />
      <ValueField name={fields.leader} before={membersValue(before.lead)} value={membersValue(after.lead)} />
      <ValueField name={fields.lastIndex} before={numberValue(before.lastIndex)} value={numberValue(after.lastIndex)} />
      <ValueField name={fields.lastTerm} before={termValue(before.lastTerm)} value={termValue(after.lastTerm)} />
      <ValueField name={fields.commit} before={numberValue(before.commit)} value={numberValue(after.commit)} />
    </Fields>
  );
}

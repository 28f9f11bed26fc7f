/** The inspector's view of a log entry: its fate, the other entries at its index, and who holds it. Its content is folded. */

import { deepEqual, truncate } from '../../../../../base/index.ts';
import { describeApiError } from '../../../../../console/index.ts';
import type { Messages } from '../../../../../i18n/index.ts';
import {
  callLabel,
  conflictingTerms,
  type EntryContent,
  type EntryReport,
  type EntryStatus,
  entryStatus,
  entryText,
  isWorkloadCall,
  type LogPosition,
} from '../../../../../view/index.ts';
import { useMessages } from '../../../../core/appContext.tsx';
import { formatSize } from '../../../../core/format/formatSize.ts';
import { useFrame, useRun } from '../../../../core/hooks.ts';
import { useHistoryQuery } from '../../../../core/playhead/useHistoryQuery.ts';
import { describeEntry } from '../../../log/LogCell.tsx';
import { QueryPending } from '../../shared/QueryPending.tsx';
import { InspectorView } from '../parts/InspectorView.tsx';
import { Code, Field, Fields, InspectLink, Note } from '../parts/parts.tsx';
import { RevisionLink } from '../parts/RevisionLink.tsx';
import styles from '../parts/views.module.css';
import { TxnOutcome } from '../txn/Txn.tsx';
import { WhyLink } from '../why/WhyLink.tsx';
import { Holders } from './Holders.tsx';

type EntryMessages = Messages['requestInspector']['entry'];

/** Characters of a command that a link or the subtitle shows. */
const MAX_COMMAND_LENGTH = 48;

export function EntryView({ term, index }: LogPosition) {
  const messages = useMessages().requestInspector;
  const status = useFrame((frame) => entryStatus(frame, { term, index }), deepEqual);
  const conflicts = useFrame((frame) => conflictingTerms(frame, { term, index }), deepEqual);
  const result = useHistoryQuery(JSON.stringify([status, conflicts]), async (run, time) => ({
    report: await run.query('entry', time, term, index, conflicts),
  }));
  const command = useCommand({ term, index });
  const report = result?.report;
  const title = messages.entry.title(index, term);
  if (report === undefined) return <InspectorView title={title}>{result ? messages.entry.notYet : <QueryPending />}</InspectorView>;
  return (
    <InspectorView
      title={title}
      subtitle={command}
      questions={<WhyLink subject={{ type: 'entry', term, index }} />}
      folds={[
        report.txn !== undefined && { id: 'txn', title: messages.txn.title, content: <TxnOutcome txn={report.txn} /> },
        {
          id: 'content',
          title: messages.entry.content,
          content: <Content report={report} status={status} messages={messages.entry} />,
        },
      ]}
    >
      <p className={styles.links}>
        <b data-entry-state={status.state}>{messages.entry.state[status.state]}</b>
        {status.revision > 0 && (
          <span>
            {messages.entry.revision} <RevisionLink revision={status.revision} />
          </span>
        )}
        {report.error !== undefined && <span>{describeApiError(report.error).text}</span>}
      </p>
      {report.otherTerms.length > 0 && (
        <div className={styles.links}>
          <Note>{messages.entry.others(index)}</Note>
          {report.otherTerms.map((other) => (
            <OtherEntry key={other} term={other} index={index} />
          ))}
        </div>
      )}
      <Holders holders={status.holders} index={index} />
    </InspectorView>
  );
}

function Content({
  report,
  status,
  messages,
}: {
  readonly report: EntryReport;
  readonly status: EntryStatus;
  readonly messages: EntryMessages;
}) {
  const { content, fields } = report;
  const { call, revision, isApplied } = status;
  const action = useRun()
    .journal()
    .findLast((entry) => entry.action.type === 'call' && entry.action.call === call)?.action;
  const workload = useMessages().workload;
  const proposer = action?.type === 'call' ? callLabel(action) : isWorkloadCall(call) ? workload.request : undefined;
  const explanation = explain(content, messages);
  return (
    <>
      {explanation !== '' && <Note>{explanation}</Note>}
      <Fields>
        <Field name={messages.type}>
          <Code>{content.type === 'command' ? `${content.message} (${report.type})` : report.type}</Code>
        </Field>
        {fields.map(({ name, value }, at) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: an entry never changes, and a repeated field has one name
          <Field key={at} name={<Code>{name}</Code>}>
            {value === undefined ? messages.secret : <Code>{value}</Code>}
          </Field>
        ))}
        <Field name={messages.size}>{formatSize(report.size)}</Field>
        <Field name={messages.revision}>{revision > 0 ? revision : isApplied ? messages.noRevision : messages.notApplied}</Field>
        {proposer !== undefined && (
          <Field name={messages.proposedBy}>
            <InspectLink item={{ type: 'call', call }}>
              <Code>{truncate(proposer, MAX_COMMAND_LENGTH)}</Code>
            </InspectLink>
          </Field>
        )}
      </Fields>
    </>
  );
}

/** A sentence for the entries whose fields do not explain them; '' for the others. */
function explain(content: EntryContent, { kinds, changes }: EntryMessages): string {
  if (content.type === 'empty') return kinds.empty;
  if (content.type === 'command') return Object.entries(kinds).find(([kind]) => kind === content.request)?.[1] ?? '';
  if (content.changes.length === 0) return kinds.leaveJoint;
  const sentences = content.changes.map(({ type, member }) => changes[type](member));
  return [...sentences, ...(content.isBootstrap ? [kinds.bootstrap] : [])].join(' ');
}

function OtherEntry({ term, index }: LogPosition) {
  const { entry } = useMessages().requestInspector;
  const state = useFrame((frame) => entryStatus(frame, { term, index }).state);
  const command = useCommand({ term, index });
  return (
    <span>
      <InspectLink item={{ type: 'entry', term, index }}>{entry.other(term, command)}</InspectLink> · {entry.state[state]}
    </span>
  );
}

function useCommand({ term, index }: LogPosition): string {
  const messages = useMessages();
  const text = useFrame((frame) => entryText(frame.texts, term, index));
  return text === undefined ? '' : truncate(describeEntry(messages, text), MAX_COMMAND_LENGTH);
}

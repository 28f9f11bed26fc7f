/** The inspector's view of a log entry: its content, its result, who holds it, and the other entries at its index. */

import { deepEqual, truncate } from '../../../../../base/index.ts';
import { describeApiError } from '../../../../../console/index.ts';
import type { Messages } from '../../../../../i18n/index.ts';
import {
  callLabel,
  type EntryContent,
  type EntryReport,
  entryText,
  isWorkloadCall,
  type LogPosition,
} from '../../../../../view/index.ts';
import { useMessages } from '../../../../core/appContext.tsx';
import { formatSize } from '../../../../core/format/formatSize.ts';
import { useFrame, useRun } from '../../../../core/hooks.ts';
import { useHistoryQuery } from '../../../../core/useHistoryQuery.ts';
import { describeEntry } from '../../../log/LogCell.tsx';
import { QueryPending } from '../../shared/QueryPending.tsx';
import { InspectorView } from '../parts/InspectorView.tsx';
import { Code, Field, Fields, InspectLink, Note, Section } from '../parts/parts.tsx';
import { RevisionLink } from '../parts/RevisionLink.tsx';
import { TxnSection } from '../txn/TxnSection.tsx';
import { Why } from '../why/Why.tsx';
import { conflictingTerms, type EntryStatus, entryStatus } from './entryStatus.ts';
import { Holders } from './Holders.tsx';

type EntryMessages = Messages['requestInspector']['entry'];

/** Characters of a command that a link shows. */
const MAX_LINK_LENGTH = 80;

export function EntryView({ term, index }: LogPosition) {
  const messages = useMessages().requestInspector;
  const status = useFrame((frame) => entryStatus(frame, { term, index }), deepEqual);
  const conflicts = useFrame((frame) => conflictingTerms(frame, { term, index }), deepEqual);
  const result = useHistoryQuery(JSON.stringify([status, conflicts]), async (run, time) => ({
    report: await run.query('entry', time, term, index, conflicts),
  }));
  const report = result?.report;
  const title = messages.entry.title(index, term);
  if (report === undefined) return <InspectorView title={title}>{result ? messages.entry.notYet : <QueryPending />}</InspectorView>;
  const isCommitted = status.state === 'committed';
  const others = report.otherTerms.length > 0 && (
    <Section title={messages.entry.others(index)}>
      <Fields>
        {report.otherTerms.map((other) => (
          <OtherEntry key={other} term={other} index={index} />
        ))}
      </Fields>
    </Section>
  );
  return (
    <InspectorView title={title}>
      <p>
        <span data-entry-state={status.state}>{messages.entry.state[status.state]}</span>
      </p>
      {!isCommitted && <Why subject={{ type: 'entry', term, index }} />}
      {others}
      {report.txn !== undefined && <TxnSection txn={report.txn} />}
      <Content report={report} status={status} messages={messages.entry} />
      <Holders holders={status.holders} index={index} />
      {isCommitted && <Why subject={{ type: 'entry', term, index }} />}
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
  const { content, fields, error } = report;
  const { call, revision, isApplied } = status;
  const action = useRun()
    .journal()
    .findLast((entry) => entry.action.type === 'call' && entry.action.call === call)?.action;
  const workload = useMessages().workload;
  const proposer = action?.type === 'call' ? callLabel(action) : isWorkloadCall(call) ? workload.request : undefined;
  const explanation = explain(content, messages);
  return (
    <Section title={messages.content}>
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
        <Field name={messages.revision}>
          {revision > 0 ? <RevisionLink revision={revision} /> : isApplied ? messages.noRevision : messages.notApplied}
        </Field>
        {error !== undefined && <Field name={messages.error}>{describeApiError(error).text}</Field>}
        {proposer !== undefined && (
          <Field name={messages.proposedBy}>
            <InspectLink item={{ type: 'call', call }}>
              <Code>{truncate(proposer, MAX_LINK_LENGTH)}</Code>
            </InspectLink>
          </Field>
        )}
      </Fields>
    </Section>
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
  const messages = useMessages();
  const { entry } = messages.requestInspector;
  const state = useFrame((frame) => entryStatus(frame, { term, index }).state);
  const text = useFrame((frame) => entryText(frame.texts, term, index));
  return (
    <Field name={entry.state[state]}>
      <InspectLink item={{ type: 'entry', term, index }}>
        {entry.other(term, text === undefined ? '' : truncate(describeEntry(messages, text), MAX_LINK_LENGTH))}
      </InspectLink>
    </Field>
  );
}

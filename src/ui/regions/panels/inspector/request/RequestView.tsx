/** The inspector's view of a client request: its outcome, where its time went, and its forms on the wire. */

import { useMemo, useRef } from 'react';
import { truncate } from '../../../../../base/index.ts';
import { describeApiError } from '../../../../../console/index.ts';
import { callLabel } from '../../../../../view/index.ts';
import { useMessages } from '../../../../core/appContext.tsx';
import { useDisclosure } from '../../../../core/disclosureContext.tsx';
import { describeResult } from '../../../../core/format/describeCall.ts';
import { useFrame, usePublishedFrame, useRun } from '../../../../core/hooks.ts';
import { useHistoryQuery } from '../../../../core/useHistoryQuery.ts';
import { QueryPending } from '../../shared/QueryPending.tsx';
import { InspectorView } from '../parts/InspectorView.tsx';
import { Code, Field, Fields, InspectLink } from '../parts/parts.tsx';
import { TxnSection } from '../txn/TxnSection.tsx';
import { Why } from '../why/Why.tsx';
import { RequestFormSections } from './RequestFormSections.tsx';
import { formatDuration, TimeSection } from './TimeSection.tsx';

/** Characters of the command in the title. */
const MAX_TITLE_LENGTH = 80;

export function RequestView({ call }: { readonly call: number }) {
  const allMessages = useMessages();
  const { request: messages, entry: entryMessages } = allMessages.requestInspector;
  const hidesOutcomes = !useDisclosure().outcomes;
  const sentence = useFrame((frame) => describeResult(frame, call, allMessages, hidesOutcomes)?.full);
  const run = useRun();
  /** When the call ended, once that is known. Later, only its entry's fate can change the report. */
  const endedAt = useRef(Number.POSITIVE_INFINITY);
  const key = usePublishedFrame(({ time, highestCommitIndex }) => `${Math.min(time, endedAt.current)} ${highestCommitIndex}`);
  const result = useHistoryQuery(key, async (history, time) => {
    const report = await history.query('request', time, call);
    const isSettled =
      report !== undefined && report.state !== 'waiting' && (report.txn === undefined || report.txn.succeeded !== undefined);
    endedAt.current = isSettled ? report.begunAt + report.total : Number.POSITIVE_INFINITY;
    return { report };
  });
  const report = result?.report;
  const isSent = report !== undefined;
  // biome-ignore lint/correctness/useExhaustiveDependencies: a request moves from the pending actions to the journal when it is sent
  const userCall = useMemo(
    () =>
      [...run.journal().map((entry) => entry.action), ...run.pendingActions()]
        .filter((each) => each.type === 'call')
        .findLast((each) => each.call === call),
    [run, call, isSent],
  );
  const action = userCall ?? report?.workloadCall;
  const text = action === undefined ? '' : callLabel(action);
  const title = text === '' ? messages.untitled : <Code>{truncate(text, MAX_TITLE_LENGTH)}</Code>;
  return (
    <InspectorView title={title}>
      <p>
        {report === undefined ? (
          result ? (
            messages.notYet
          ) : (
            <QueryPending />
          )
        ) : (
          <span data-request-state={report.state}>
            {messages.state[report.state](formatDuration(report.total))}
            {report.error !== undefined && ` · ${describeApiError(report.error).text}`}
          </span>
        )}
        {sentence !== undefined && (
          <>
            <br />
            <span data-result>{sentence}</span>
          </>
        )}
      </p>
      {report !== undefined && report.state !== 'ok' && report.state !== 'streaming' && <Why subject={{ type: 'call', call }} />}
      {report?.txn !== undefined && <TxnSection txn={report.txn} />}
      {report !== undefined && (
        <TimeSection report={report}>
          {report.entry !== undefined && (
            <Fields>
              <Field name={messages.entry}>
                <InspectLink item={{ type: 'entry', ...report.entry }}>
                  {entryMessages.title(report.entry.index, report.entry.term)}
                </InspectLink>
              </Field>
            </Fields>
          )}
        </TimeSection>
      )}
      {action !== undefined && report !== undefined && <RequestFormSections action={action} urls={report.endpoints.join()} />}
    </InspectorView>
  );
}

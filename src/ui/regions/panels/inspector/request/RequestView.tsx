/** The inspector's view of a client request: its outcome, the time of its phases, and its forms on the wire. */

import { useMemo, useRef } from 'react';
import { deepEqual, truncate } from '../../../../../base/index.ts';
import { describeApiError } from '../../../../../console/index.ts';
import { duration } from '../../../../../i18n/index.ts';
import { callLabel, phaseTimesOf } from '../../../../../view/index.ts';
import { useMessages } from '../../../../core/appContext.tsx';
import { useDisclosure } from '../../../../core/disclosureContext.tsx';
import { describeLostWrite, describeResult } from '../../../../core/format/describeCall.ts';
import { useFrame, usePublishedFrame, useRun } from '../../../../core/hooks.ts';
import { useHistoryQuery } from '../../../../core/playhead/useHistoryQuery.ts';
import { QueryPending } from '../../shared/QueryPending.tsx';
import { InspectorView } from '../parts/InspectorView.tsx';
import { Code, InspectLink } from '../parts/parts.tsx';
import { TxnOutcome } from '../txn/Txn.tsx';
import { WhyLink } from '../why/WhyLink.tsx';
import { PhaseTable } from './PhaseTable.tsx';
import { RequestFormSections } from './RequestFormSections.tsx';
import { Steps } from './Steps.tsx';

/** Characters of the command in the title. */
const MAX_TITLE_LENGTH = 80;

export function RequestView({ call }: { readonly call: number }) {
  const allMessages = useMessages();
  const { request: messages, entry: entryMessages } = allMessages.requestInspector;
  const hidesOutcomes = !useDisclosure().outcomes;
  const sentence = useFrame((frame) => describeResult(frame, call, allMessages, hidesOutcomes)?.full);
  const loss = useFrame((frame) => (hidesOutcomes ? undefined : describeLostWrite(frame, call, allMessages)));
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
  const times = usePublishedFrame((frame) => report && phaseTimesOf(frame, call, report.begunAt + report.total), deepEqual);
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
  if (report === undefined) return <InspectorView title={title}>{result ? messages.notYet : <QueryPending />}</InspectorView>;
  const { state, total, error, entry, txn, endpoints } = report;
  // The view opens on the first of these that the request has.
  const [main, ...details] = [
    txn && { id: 'txn', title: allMessages.requestInspector.txn.title, content: <TxnOutcome txn={txn} /> },
    times && { id: 'phases', title: messages.phases, content: <PhaseTable times={times} /> },
    { id: 'steps', title: messages.steps, content: <Steps report={report} /> },
  ].filter((part) => part !== undefined);
  const forms = action && <RequestFormSections action={action} urls={endpoints.join()} />;
  return (
    <InspectorView
      title={title}
      subtitle={<span data-request-state={state}>{messages.state[state](duration(total))}</span>}
      links={entry && <InspectLink item={{ type: 'entry', ...entry }}>{entryMessages.title(entry.index, entry.term)}</InspectLink>}
      questions={<WhyLink subject={{ type: 'call', call }} />}
      folds={[...details, forms !== undefined && { id: 'forms', title: messages.forms, content: forms }]}
    >
      {error !== undefined && <p>{describeApiError(error).text}</p>}
      {sentence !== undefined && <p data-result>{sentence}</p>}
      {loss !== undefined && <p data-lost>{loss}</p>}
      {main?.content}
    </InspectorView>
  );
}

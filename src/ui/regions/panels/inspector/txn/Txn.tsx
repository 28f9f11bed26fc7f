/** A transaction in the three parts that etcdctl prompts for, with the result of each compare and the branch that it took. */
import { formatOperation } from '../../../../../console/index.ts';
import type { Messages } from '../../../../../i18n/index.ts';
import type { CompareReport, TxnReport, TxnStep } from '../../../../../view/index.ts';
import { useMessages } from '../../../../core/appContext.tsx';
import { Code } from '../parts/parts.tsx';
import styles from './Txn.module.css';

type TxnMessages = Messages['requestInspector']['txn'];

export function TxnOutcome({ txn }: { readonly txn: TxnReport }) {
  const messages = useMessages().requestInspector.txn;
  return (
    <>
      <p data-branch={txn.succeeded === undefined ? 'none' : txn.succeeded ? 'then' : 'else'}>{summarize(txn, messages)}</p>
      <Txn txn={txn} messages={messages} />
    </>
  );
}

function summarize({ succeeded, compares }: TxnReport, messages: TxnMessages): string {
  if (succeeded === undefined) return messages.notRun;
  if (succeeded) return compares.length === 0 ? messages.unconditional : messages.succeeded;
  return messages.failed(1 + compares.findIndex(({ result }) => result?.holds === false));
}

export function Txn({ txn, messages }: { readonly txn: TxnReport; readonly messages: TxnMessages }) {
  const { compares, succeeded } = txn;
  return (
    <dl className={styles.txn}>
      <div>
        <dt>compares</dt>
        <dd>
          {compares.length === 0 && <small>{messages.always}</small>}
          {compares.map((compare, at) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: a transaction never changes
            <CompareLine key={at} report={compare} hasRun={succeeded !== undefined} messages={messages} />
          ))}
        </dd>
      </div>
      <Branch name="success" steps={txn.success} isTaken={succeeded} messages={messages} />
      <Branch name="failure" steps={txn.failure} isTaken={succeeded === undefined ? undefined : !succeeded} messages={messages} />
    </dl>
  );
}

interface BranchProps {
  readonly name: string;
  readonly steps: readonly TxnStep[];
  /** Undefined: the transaction has not run. */
  readonly isTaken: boolean | undefined;
  readonly messages: TxnMessages;
}

function Branch({ name, steps, isTaken, messages }: BranchProps) {
  return (
    <div data-taken={isTaken}>
      <dt>{name}</dt>
      <dd>
        {isTaken !== undefined && <span className={styles.verdict}>{isTaken ? messages.taken : messages.notTaken}</span>}
        {steps.length === 0 && <small>{messages.nothing}</small>}
        {steps.map((step, at) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a transaction never changes
          <div key={at}>{step.type === 'txn' ? <Txn txn={step} messages={messages} /> : <Code>{formatOperation(step)}</Code>}</div>
        ))}
      </dd>
    </div>
  );
}

function CompareLine({
  report,
  hasRun,
  messages,
}: {
  readonly report: CompareReport;
  readonly hasRun: boolean;
  readonly messages: TxnMessages;
}) {
  const { text, result } = report;
  return (
    <div data-holds={result?.holds}>
      {result !== undefined && (
        <span className={styles.verdict}>{result.holds ? `✓ ${messages.holds}` : `✗ ${messages.fails}`}</span>
      )}
      <Code>{text}</Code>
      {hasRun && <small>{messages.found(report)}</small>}
    </div>
  );
}

/** A request's time as a bar and a table of the same numbered parts. Each row links to the event that ended its part. */
import { memberName } from '../../../../../base/index.ts';
import type { RequestReport } from '../../../../../view/index.ts';
import { useMessages } from '../../../../core/appContext.tsx';
import { LinkButton, Note, Table } from '../parts/parts.tsx';
import { useFollowCause } from '../parts/useFollowCause.ts';
import styles from './Request.module.css';

/** A part of the bar that has this share of the time also shows its name. */
const NAMED_SHARE = 0.4;

export function DurationCell({ duration }: { readonly duration: number | undefined }) {
  return <td className={styles.time}>{duration === undefined ? '–' : (duration / 1000).toFixed(1)}</td>;
}

export function Steps({ report }: { readonly report: RequestReport }) {
  const messages = useMessages().requestInspector.request;
  const follow = useFollowCause();
  const { total, attempts } = report;
  const parts = report.parts.map((part, at) => ({ ...part, number: at + 1 }));
  const name = (member: number) => (member === 0 ? messages.client : memberName(member));
  const acknowledged = parts.find(({ kind }) => kind === 'acknowledge');
  return (
    <>
      <div className={styles.bar} aria-hidden="true">
        {parts
          .filter(({ duration }) => duration > 0)
          .map(({ number, kind, duration, isComplete }) => (
            <span key={number} style={{ flexGrow: duration }} data-complete={isComplete} title={messages.parts[kind]}>
              {duration >= NAMED_SHARE * total ? `${number} ${messages.parts[kind]}` : number}
            </span>
          ))}
      </div>
      <div className={styles.times}>
        <Table columns={messages.columns}>
          {parts.map(({ number, kind, from, to, duration, event, isComplete }) => (
            <tr key={number} data-part={kind}>
              <th scope="row">
                <span className={styles.number}>{number}</span>
                <LinkButton onClick={() => follow({ type: 'event', ref: event }, event.at)}>{messages.parts[kind]}</LinkButton>
                {!isComplete && <small> {messages.incomplete}</small>}
              </th>
              <td>{from === to ? name(from) : `${name(from)} ${kind === 'readIndex' ? '⇄' : '→'} ${name(to)}`}</td>
              <DurationCell duration={duration} />
            </tr>
          ))}
          <tr className={styles.total}>
            <th scope="row">{messages.total}</th>
            <td>{attempts > 1 && messages.attempts(attempts)}</td>
            <DurationCell duration={total} />
          </tr>
        </Table>
      </div>
      {acknowledged !== undefined && <Note>{messages.quorumNote(name(acknowledged.from))}</Note>}
      {parts.some(({ kind }) => kind === 'readIndex') && <Note>{messages.readNote}</Note>}
    </>
  );
}

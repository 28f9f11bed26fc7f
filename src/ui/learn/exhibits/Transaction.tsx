/** Two clients book one seat with a transaction, on the cluster in the tab. Each sees which branch its transaction took. */
import { useState } from 'react';
import { readableBytes } from '../../../base/index.ts';
import { type CallOutcome, describeApiError, etcdctlCommand, type UnaryRequest } from '../../../console/index.ts';
import { txnReport } from '../../../view/index.ts';
import { Button } from '../../components/Button.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useRun } from '../../core/hooks.ts';
import { useKeptState } from '../../core/keptState.ts';
import { useHistoryQuery } from '../../core/playhead/useHistoryQuery.ts';
import { Txn } from '../../regions/panels/inspector/txn/Txn.tsx';
import shared from './Exhibit.module.css';
import { bookingOf, FREE_SEAT, SEAT_KEY } from './seatBooking.ts';
import styles from './Transaction.module.css';

/** Their client numbers are above those of the console's sessions. */
const CLIENTS = { admin: 91, alice: 92, bob: 93 } as const;
const CUSTOMERS = ['alice', 'bob'] as const;

type ClientName = keyof typeof CLIENTS;

/** A client's latest request. */
interface Attempt {
  readonly call: number;
  /** Undefined: it is waiting. */
  readonly outcome?: CallOutcome;
}

type Attempts = Partial<Record<ClientName, Attempt>>;

export function Transaction() {
  const { actions } = useApp();
  const texts = useMessages().exhibits.transaction;
  const [answered, setAnswered] = useKeptState<Attempts>('transaction.answered', {});
  // These are not kept, because their responses would not reach the reloaded page.
  const [waiting, setWaiting] = useState<Attempts>({});
  const attempts = { ...answered, ...waiting };
  const isWaiting = Object.keys(waiting).length > 0;

  function send(name: ClientName, request: UnaryRequest): void {
    let call = 0;
    actions.send(
      CLIENTS[name],
      request,
      (run, sent) => {
        call = sent;
        // The bookings that are shown were made before the seat was freed.
        setAnswered(({ [name]: _, ...others }) => (name === 'admin' ? {} : others));
        setWaiting((before) => ({ ...before, [name]: { call } }));
        run.play();
      },
      (outcome) => {
        setAnswered((before) => ({ ...before, [name]: { call, outcome } }));
        setWaiting(({ [name]: _, ...others }) => others);
      },
    );
  }

  const button = (label: string, onClick: () => void) => (
    <Button aria-disabled={isWaiting} onClick={isWaiting ? undefined : onClick}>
      {label}
    </Button>
  );
  const book = (name: ClientName) => send(name, bookingOf(name));
  return (
    <>
      <ol className={styles.steps}>
        <li>
          {texts.freeStep} {button(texts.free, () => send('admin', FREE_SEAT))} <Response attempt={attempts.admin} />
        </li>
        <li>{texts.bookStep}</li>
      </ol>
      <div className={styles.customers}>
        {CUSTOMERS.map((name) => (
          <section key={name} aria-label={name} data-customer={name}>
            {button(texts.book(name), () => book(name))}
            <Booking name={name} attempt={attempts[name]} />
            <Response attempt={attempts[name]} />
          </section>
        ))}
      </div>
      <ol className={styles.steps} start={3}>
        <li>
          {texts.raceStep} {button(texts.race, () => CUSTOMERS.forEach(book))}
        </li>
      </ol>
      <p className={shared.verdict}>{texts.atomic}</p>
      <details>
        <summary>{texts.asCommand}</summary>
        <pre translate="no" className={shared.code}>
          {etcdctlCommand(bookingOf('alice'), [])}
        </pre>
      </details>
    </>
  );
}

function Booking({ name, attempt }: { readonly name: string; readonly attempt: Attempt | undefined }) {
  const messages = useMessages().requestInspector.txn;
  const answered = attempt?.outcome?.ok ? attempt.call : undefined;
  const run = useRun();
  // Queries at live, because the response can arrive before the playhead has reached it.
  const found = useHistoryQuery(`${answered}`, async (history) => ({
    call: answered,
    txn: answered === undefined ? undefined : (await history.query('request', run.live() + 1, answered))?.txn,
  }));
  const txn = found?.call === answered ? found?.txn : undefined;
  return <Txn txn={txn ?? txnReport(bookingOf(name), undefined)} messages={messages} />;
}

function Response({ attempt }: { readonly attempt: Attempt | undefined }) {
  const texts = useMessages().exhibits.transaction;

  function describe(outcome: CallOutcome | undefined): string {
    if (outcome === undefined) return texts.waiting;
    if (!outcome.ok) return texts.failed(describeApiError(outcome.error).text);
    const { response } = outcome;
    if (response.type !== 'txn') return 'OK';
    if (response.succeeded) return texts.booked;
    const [read] = response.responses;
    const value = read?.type === 'range' ? read.kvs[0]?.value : undefined;
    return value === undefined ? texts.noSeat(SEAT_KEY) : texts.taken(readableBytes(value));
  }

  return (
    <span className={styles.response} role="status">
      {attempt && describe(attempt.outcome)}
    </span>
  );
}

/** A single server, asynchronous replication and etcd after the same crash, whose moment the user chooses. */

import { useMemo } from 'react';
import { type CrashOutcome, WRITE_PLAN, type WriteDurability } from '../../../workers/index.ts';
import { useMessages } from '../../core/appContext.tsx';
import { useKeptState } from '../../core/keptState.ts';
import shared from './Exhibit.module.css';
import styles from './LostWrites.module.css';
import { useSimulation } from './useSimulation.ts';

const MARKS: Readonly<Record<WriteDurability, string>> = {
  kept: '✓',
  lost: '✗',
  unansweredKept: '?',
  unansweredGone: '?',
  notSent: '',
};
// The table's type allows no other keys.
const FATES = Object.keys(MARKS) as WriteDurability[];
const US_PER_MS = 1_000;

export function LostWrites() {
  const texts = useMessages().exhibits.lostWrites;
  const [crashMs, setCrashMs] = useKeptState('lostWrites.crashMs', WRITE_PLAN.lastCrash / US_PER_MS / 2);
  const { done, status } = useSimulation(useMemo(() => ({ type: 'lostWrites', crashAt: crashMs * US_PER_MS }) as const, [crashMs]));
  return (
    <>
      <p>{texts.setup(WRITE_PLAN.count, WRITE_PLAN.interval / US_PER_MS)}</p>
      <label className={styles.timeSlider}>
        <b>{texts.crashAt(crashMs)}</b>
        <input
          type="range"
          min={1}
          max={WRITE_PLAN.lastCrash / US_PER_MS}
          value={crashMs}
          onChange={(event) => setCrashMs(event.currentTarget.valueAsNumber)}
        />
      </label>
      <div className={styles.stores} aria-busy={done?.task.crashAt !== crashMs * US_PER_MS}>
        {done?.result.map((outcome) => <Store key={outcome.kind} outcome={outcome} />) ?? <p role="status">{status}</p>}
      </div>
      <ul className={styles.legend}>
        {FATES.map((fate) => (
          <li key={fate}>
            <span className={styles.write} data-fate={fate} aria-hidden>
              {MARKS[fate]}
            </span>
            {texts.fates[fate]}
          </li>
        ))}
      </ul>
      <p className={shared.note}>{texts.note}</p>
    </>
  );
}

function Store({ outcome: { kind, members, fates, meanLatency } }: { readonly outcome: CrashOutcome }) {
  const texts = useMessages().exhibits.lostWrites;
  const count = (wanted: WriteDurability) => fates.filter((fate) => fate === wanted).length;
  return (
    <section className={styles.store} data-store={kind} aria-label={texts.stores[kind].name}>
      <h3>{texts.stores[kind].name}</h3>
      <p className={shared.note}>{texts.stores[kind].rule(members)}</p>
      <ol className={styles.writes}>
        {fates.map((fate, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a write is identified by its position
          <li key={i} className={styles.write} data-fate={fate} aria-label={texts.fates[fate]} title={texts.fates[fate]}>
            {MARKS[fate]}
          </li>
        ))}
      </ol>
      <dl className={styles.counts}>
        <div>
          <dt>{texts.acknowledged}</dt>
          <dd data-count="acknowledged">{count('kept') + count('lost')}</dd>
        </div>
        <div data-is-bad={count('lost') > 0}>
          <dt>{texts.lost}</dt>
          <dd data-count="lost">{count('lost')}</dd>
        </div>
        <div>
          <dt>{texts.latency}</dt>
          <dd>
            {meanLatency === undefined ? '–' : Math.round(meanLatency / US_PER_MS)}
            <small> ms</small>
          </dd>
        </div>
      </dl>
    </section>
  );
}

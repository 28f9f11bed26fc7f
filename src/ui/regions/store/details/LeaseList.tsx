/**
 * The Store's leases: each lease's remaining TTL by the leader's clock, and its attached keys, between the locks that they back and
 * the leases that have expired. Countdowns are updated outside React.
 */

import { useRef } from 'react';
import { memberName, printableKey } from '../../../../base/index.ts';
import { leaseClock, type PastLease } from '../../../../view/index.ts';
import { Button } from '../../../components/Button.tsx';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { usePageState, usePainter, useRun, useRunState } from '../../../core/hooks.ts';
import { useHistoryQuery } from '../../../core/playhead/useHistoryQuery.ts';
import { writeAttribute, writeText } from '../../../core/rendering/domWrites.ts';
import shared from '../../panels/shared/List.module.css';
import { EmptyState } from '../../panels/shared/Panel.tsx';
import { PanelPending } from '../../panels/shared/QueryPending.tsx';
import { DetailsSection } from './DetailsSection.tsx';
import { ExpiredLeases, useExpiredLeases } from './ExpiredLeases.tsx';
import { LeaseClient } from './LeaseClient.tsx';
import { LeaseRing } from './LeaseRing.tsx';
import styles from './Leases.module.css';
import { LockQueues } from './LockQueues.tsx';

export function LeaseList({ member }: { readonly member: number }) {
  const messages = useMessages().storeDetails;
  const { actions } = useApp();
  const revision = useRunState((state) => state.revision);
  const leases = useHistoryQuery(`${revision}`, (run, time) => run.query('leases', time));
  const clockOwner = memberName(leases?.clock);
  const expired = useExpiredLeases();
  if (leases === undefined) {
    return (
      <DetailsSection id="leases">
        <PanelPending />
      </DetailsSection>
    );
  }
  return (
    <DetailsSection id="leases" note={messages.leases.note(leases.leases.length)}>
      {leases.leases.length > 0 && <LockQueues member={member} />}
      {leases.leases.length + expired.length === 0 && (
        <EmptyState
          title={messages.leases.emptyTitle}
          why={messages.leases.emptyWhy}
          act={<Button onClick={() => actions.runCommand('lease grant 60')}>{messages.leases.emptyAction}</Button>}
        />
      )}
      <ul>
        {leases.leases.map((lease) => (
          <Lease key={lease.id} lease={lease} clockOwner={clockOwner} />
        ))}
      </ul>
      <ExpiredLeases leases={expired} />
    </DetailsSection>
  );
}

function Lease({ lease, clockOwner }: { readonly lease: PastLease; readonly clockOwner: string }) {
  const messages = useMessages().storeDetails.leases;
  const { pageState } = useApp();
  const run = useRun();
  const followed = usePageState((state) => state.followedKey);
  const item = useRef<HTMLLIElement>(null);
  const left = useRef<HTMLElement>(null);
  const why = useRef<HTMLSpanElement>(null);
  const describeAt = (now: number): readonly [string, string] => {
    const clock = leaseClock(lease, now);
    if (clock.type === 'running') {
      const seconds = String(Math.floor(clock.seconds));
      // An extended lease may exceed its granted TTL, and "11 of 10 s" would look like a bug.
      if (lease.isExtended) return [messages.remainingAfterReset(seconds), messages.remainingAfterResetWhy(clockOwner)];
      return [messages.remaining(seconds, String(lease.ttl)), messages.remainingWhy(clockOwner)];
    }
    return clock.type === 'paused' ? [messages.paused, messages.pausedWhy] : [messages.expired, messages.expiredWhy];
  };
  usePainter((shown) => {
    const [title, note] = describeAt(shown.playhead());
    writeAttribute(item.current, 'data-clock', leaseClock(lease, shown.playhead()).type);
    writeText(left.current, title);
    writeText(why.current, note);
  });
  const [title, note] = describeAt(run.playhead());
  return (
    <li ref={item} className={shared.item} data-lease={lease.id} data-clock={leaseClock(lease, run.playhead()).type}>
      <LeaseRing lease={lease} />
      <div className={shared.text}>
        <p className={shared.first}>
          <b className={shared.name} translate="no">
            {lease.id}
          </b>
          <span className={shared.note}>
            <LeaseClient id={lease.id} />
            {messages.keys(lease.keyCount)}
          </span>
        </p>
        <p>
          <b ref={left}>{title}</b>{' '}
          <span ref={why} className={shared.why}>
            {note}
          </span>
        </p>
        {lease.keys.length > 0 && (
          <p className={styles.keys}>
            {lease.keys.map((key) => (
              <button
                key={key}
                type="button"
                className={styles.key}
                translate="no"
                aria-pressed={key === followed}
                onClick={() => pageState.getState().followKey(key)}
              >
                {printableKey(key)}
              </button>
            ))}
          </p>
        )}
      </div>
    </li>
  );
}

/** The leases that have expired lately, each with the keys that went with it, its log entry and the reason. */

import { deepEqual } from '../../../../base/index.ts';
import { type ExpiredLease, expiredLeases } from '../../../../view/index.ts';
import { useMessages } from '../../../core/appContext.tsx';
import { formatClock } from '../../../core/format/formatTime.ts';
import { useTimedFrame } from '../../../core/hooks.ts';
import { useKeptState } from '../../../core/keptState.ts';
import { useFollowCause } from '../../panels/inspector/parts/useFollowCause.ts';
import shared from '../../panels/shared/List.module.css';
import { ExpandedWhy } from './ExpandedWhy.tsx';
import { LeaseClient } from './LeaseClient.tsx';
import styles from './Leases.module.css';

/** The list also changes with time alone. */
export function useExpiredLeases(): readonly ExpiredLease[] {
  return useTimedFrame(expiredLeases, deepEqual);
}

export function ExpiredLeases({ leases }: { readonly leases: readonly ExpiredLease[] }) {
  const text = useMessages().storeDetails.expired;
  if (leases.length === 0) return undefined;
  return (
    <>
      <h3 className={shared.heading}>{text.title}</h3>
      <ul>
        {leases.map((lease) => (
          <ExpiredLeaseItem key={lease.index} lease={lease} />
        ))}
      </ul>
    </>
  );
}

function ExpiredLeaseItem({ lease: { id, term, index, at, keys, keyCount } }: { readonly lease: ExpiredLease }) {
  const text = useMessages().storeDetails.expired;
  const follow = useFollowCause();
  const [isExplained, setExplained] = useKeptState('expiredLeases.isExplained', false);
  return (
    <li className={shared.item} data-expired-lease={id}>
      <div className={shared.text}>
        <p className={shared.first}>
          <b className={shared.name} translate="no">
            {id}
          </b>
          <span className={shared.note}>
            <LeaseClient id={id} time={at} />
            {text.deleted(keyCount)}
          </span>
        </p>
        <p className={styles.keys}>
          {keys.map((key) => (
            <del key={key} className={styles.deletedKey} translate="no">
              {key}
            </del>
          ))}
        </p>
        <p className={shared.first}>
          <span className={shared.why}>{text.at(formatClock(at))}</span>
          <button type="button" className={shared.link} onClick={() => follow({ type: 'entry', term, index })}>
            {text.entry(index)}
          </button>
          <button type="button" className={shared.link} aria-expanded={isExplained} onClick={() => setExplained(!isExplained)}>
            {text.why}
          </button>
        </p>
      </div>
      {isExplained && <ExpandedWhy subject={{ type: 'lease', term, index }} />}
    </li>
  );
}

/**
 * The locks and elections in a member's store: who holds each, and who waits in which order. Shown above the keys and the leases.
 */
import { keyBytes, replaceControlChars } from '../../../../base/index.ts';
import type { PastLock } from '../../../../view/index.ts';
import { useClientName, useMessages } from '../../../core/appContext.tsx';
import { useHistoryQuery } from '../../../core/playhead/useHistoryQuery.ts';
import shared from '../../panels/shared/List.module.css';
import styles from './LockQueues.module.css';
import { RevisionButton } from './RevisionButton.tsx';
import { useRevisionEntries, useRevisionHighlight, useStoreQueryKey } from './revisionHooks.ts';

/** Renders nothing if there are none. */
export function LockQueues({ member }: { readonly member: number }) {
  const text = useMessages().storeDetails.locks;
  const locks = useHistoryQuery(useStoreQueryKey(member), (run, time) => run.query('locks', time, member));
  if (locks === undefined || locks.length === 0) return undefined;
  return (
    <section className={styles.locks} aria-label={text.region}>
      {locks.map((lock) => (
        <LockQueue key={lock.name} lock={lock} />
      ))}
    </section>
  );
}

function LockQueue({ lock: { name, kind, contenders, count } }: { readonly lock: PastLock }) {
  const text = useMessages().storeDetails.locks;
  const clientName = useClientName();
  const entries = useRevisionEntries(contenders.map(({ createRevision }) => createRevision));
  const highlightOf = useRevisionHighlight();
  return (
    <div className={styles.lock} data-lock={name}>
      <h3 className={shared.first}>
        <span className={styles.kind}>{text.kinds[kind]}</span>{' '}
        <b className={shared.name} translate="no">
          {replaceControlChars(name)}
        </b>{' '}
        <span className={styles.order}>{text.order}</span>
      </h3>
      <ol>
        {contenders.map(({ key, value, createRevision, lease, client }, position) => (
          <li key={key} className={styles.contender} data-holds={position === 0 || undefined} title={replaceControlChars(key)}>
            <span className={styles.status}>{position === 0 ? text.holds(kind) : text.waits(position)}</span>
            <span className={styles.owner}>
              {client === 0 ? text.otherKey(replaceControlChars(key)) : clientName(client)}{' '}
              {value !== '' && <code translate="no">{replaceControlChars(value)}</code>}
            </span>
            {lease !== '' && <span className={shared.note}>{text.lease(`…${lease.slice(-4)}`)}</span>}
            <RevisionButton
              storeKey={keyBytes(key)}
              revision={createRevision}
              term={entries.get(createRevision)?.term ?? 0}
              selected={highlightOf(createRevision) === 'selected'}
            />
          </li>
        ))}
      </ol>
      {count > contenders.length && <p className={shared.why}>{text.more(count - contenders.length)}</p>}
    </div>
  );
}

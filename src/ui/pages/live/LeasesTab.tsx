/** The live page's Leases tab: each lease with its remaining TTL and attached keys. */

import { useEffect, useState } from 'react';
import type { Bytes } from '../../../base/index.ts';
import { useMessages } from '../../core/appContext.tsx';
import { useStore } from '../../core/hooks.ts';
import { formatValue } from './formatValue.ts';
import styles from './LivePage.module.css';
import type { LiveClusterProps } from './liveCluster.ts';
import { formatApiError, sendRequest } from './sendRequest.ts';

/** Limited because each lease needs its own request. */
const MAX_LEASES = 50;

interface LeaseInfo {
  readonly id: string;
  /** In seconds. Negative if the lease has expired. */
  readonly ttl: number;
  readonly grantedTtl: number;
  readonly keys: readonly Bytes[];
}

interface LeaseListing {
  readonly leases: readonly LeaseInfo[];
  readonly count: number;
  readonly errorText: string;
}

export function LeasesTab({ live }: LiveClusterProps) {
  const messages = useMessages().live.leases;
  const listing = useLeases(live);
  if (listing === undefined) return undefined;
  if (listing.errorText !== '') return <p className={styles.error}>{listing.errorText}</p>;
  if (listing.count === 0) return <p className={styles.secondary}>{messages.empty}</p>;
  return (
    <>
      <ul className={styles.leases}>
        {listing.leases.map(({ id, ttl, grantedTtl, keys }) => (
          <li key={id} data-lease={id}>
            <b>{id.replace(/^0+/, '')}</b>
            <span>{ttl < 0 ? messages.expired : messages.remaining(ttl, grantedTtl)}</span>
            <meter min={0} max={grantedTtl} value={Math.max(0, ttl)} aria-hidden="true" />
            <p>
              {messages.keys(keys.length)} {keys.map(formatValue).join(', ')}
            </p>
          </li>
        ))}
      </ul>
      {listing.count > listing.leases.length && (
        <p className={styles.secondary}>{messages.more(listing.leases.length, listing.count)}</p>
      )}
    </>
  );
}

function useLeases({ connection, state, target }: LiveClusterProps['live']): LeaseListing | undefined {
  const pollCount = useStore(state, (current) => current.pollCount);
  const [listing, setListing] = useState<LeaseListing | undefined>(undefined);
  // biome-ignore lint/correctness/useExhaustiveDependencies: refetches after every poll of the cluster
  useEffect(() => {
    let isCurrent = true;
    const endpoints = connection.getState().info?.endpoints ?? [];
    const fetchLeases = async (): Promise<LeaseListing> => {
      const listed = await sendRequest(target, endpoints, { type: 'leaseLeases' });
      if (!listed.ok) return { leases: [], count: 0, errorText: formatApiError(listed.error) };
      const { leases } = listed.response;
      const requests = leases
        .slice(0, MAX_LEASES)
        .map((id) => sendRequest(target, endpoints, { type: 'leaseTimeToLive', id, keys: true }));
      const answers = await Promise.all(requests);
      return { leases: answers.flatMap((answer) => (answer.ok ? answer.response : [])), count: leases.length, errorText: '' };
    };
    void fetchLeases().then((next) => {
      if (isCurrent) setListing(next);
    });
    return () => {
      isCurrent = false;
    };
  }, [connection, target, pollCount]);
  return listing;
}

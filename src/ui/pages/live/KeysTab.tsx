/** The live page's Keys tab: lists keys by prefix and shows the version history of a selected key. */

import { useEffect, useState } from 'react';
import { type Bytes, utf8Encode } from '../../../base/index.ts';
import { type KeyValue, keyRange, rangeRequest } from '../../../console/index.ts';
import { Button, CloseButton } from '../../components/Button.tsx';
import { useMessages } from '../../core/appContext.tsx';
import { useStore } from '../../core/hooks.ts';
import { formatValue } from './formatValue.ts';
import { fetchKeyHistory, type LiveKeyHistory } from './keyHistory.ts';
import styles from './LivePage.module.css';
import type { LiveClusterProps } from './liveCluster.ts';
import { formatApiError, sendRequest } from './sendRequest.ts';

/** Page sizes: keys per range request, and older versions loaded per click. */
const MAX_KEYS = 100;
const VERSIONS_PER_PAGE = 10;

interface KeysProps extends LiveClusterProps {
  readonly onWatch: (key: Bytes) => void;
}

interface KeyListing {
  readonly prefix: string;
  readonly kvs: readonly KeyValue[];
  readonly count: number;
  readonly errorText: string;
}

export function KeysTab({ live, onWatch }: KeysProps) {
  const messages = useMessages().live.keys;
  const [prefix, setPrefix] = useState('');
  const [chosen, choose] = useState<Bytes | undefined>(undefined);
  const found = useKeyListing(live, prefix);
  if (chosen !== undefined)
    return <History key={chosen} live={live} keyBytes={chosen} onWatch={onWatch} onClose={() => choose(undefined)} />;
  return (
    <>
      <input
        className={styles.field}
        type="search"
        value={prefix}
        placeholder={messages.find}
        aria-label={messages.find}
        spellCheck={false}
        autoComplete="off"
        autoCapitalize="off"
        onChange={(event) => setPrefix(event.target.value)}
      />
      {found?.errorText && <p className={styles.error}>{found.errorText}</p>}
      {found?.errorText === '' && found.count === 0 && (
        <p className={styles.secondary}>{found.prefix === '' ? messages.empty : messages.noMatches(found.prefix)}</p>
      )}
      {found !== undefined && found.kvs.length > 0 && (
        <table className={styles.table}>
          <thead>
            <tr>
              <th scope="col">{messages.key}</th>
              <th scope="col">{messages.value}</th>
              <th scope="col" data-number>
                {messages.revision}
              </th>
            </tr>
          </thead>
          <tbody translate="no">
            {found.kvs.map((kv) => {
              const key = formatValue(kv.key);
              return (
                <tr key={kv.key}>
                  <th scope="row">
                    <button type="button" title={messages.history(key)} onClick={() => choose(kv.key)}>
                      {key}
                    </button>
                  </th>
                  <td>{formatValue(kv.value)}</td>
                  <td data-number>{kv.modRevision}</td>
                </tr>
              );
            })}
          </tbody>
        </table>
      )}
      {found !== undefined && found.count > found.kvs.length && (
        <p className={styles.secondary}>{messages.more(found.kvs.length, found.count)}</p>
      )}
    </>
  );
}

/** Lists the keys with the prefix, and refetches whenever the store's revision changes. */
function useKeyListing({ connection, state, target }: LiveClusterProps['live'], prefix: string): KeyListing | undefined {
  const revision = useStore(state, ({ cluster }) => cluster?.revision ?? 0);
  const [found, setFound] = useState<KeyListing | undefined>(undefined);
  // biome-ignore lint/correctness/useExhaustiveDependencies: `revision` triggers the refetch
  useEffect(() => {
    let isCurrent = true;
    const { key, rangeEnd } = keyRange(utf8Encode(prefix), true, false, '');
    const request = { ...rangeRequest(key, rangeEnd), limit: MAX_KEYS };
    const endpoints = connection.getState().info?.endpoints ?? [];
    const fetchKeys = async () => {
      const withValues = await sendRequest(target, endpoints, request);
      // If the values exceed the maximum response size, fetch the keys only.
      return !withValues.ok && withValues.error.grpc === 'ResourceExhausted'
        ? await sendRequest(target, endpoints, { ...request, keysOnly: true })
        : withValues;
    };
    void fetchKeys().then((outcome) => {
      if (!isCurrent) return;
      if (outcome.ok) setFound({ prefix, kvs: outcome.response.kvs, count: outcome.response.count, errorText: '' });
      else setFound({ prefix, kvs: [], count: 0, errorText: formatApiError(outcome.error) });
    });
    return () => {
      isCurrent = false;
    };
  }, [connection, target, prefix, revision]);
  return found;
}

interface HistoryProps extends KeysProps {
  readonly keyBytes: Bytes;
  readonly onClose: () => void;
}

function History({ live: { connection, target }, keyBytes, onWatch, onClose }: HistoryProps) {
  const messages = useMessages().live.keys;
  const [history, setHistory] = useState<LiveKeyHistory | undefined>(undefined);
  const key = formatValue(keyBytes);
  const read = (before: readonly KeyValue[]) =>
    fetchKeyHistory(target, connection.getState().info?.endpoints ?? [], keyBytes, before, VERSIONS_PER_PAGE).then(setHistory);
  // biome-ignore lint/correctness/useExhaustiveDependencies: runs once, because each key mounts its own instance
  useEffect(() => void read([]), []);
  const last = history?.versions.at(-1);
  return (
    <section aria-label={messages.history(key)} className={styles.history}>
      <header>
        <h2 translate="no">{key}</h2>
        <Button onClick={() => onWatch(keyBytes)}>{messages.watch}</Button>
        <CloseButton
          label={messages.close}
          // The button that opened it is gone.
          autoFocus
          onClick={onClose}
        />
      </header>
      <ol>
        {history?.versions.map((kv) => (
          <li key={kv.modRevision}>
            <span className={styles.revisionLabel}>{messages.at(kv.modRevision)}</span>
            <span className={styles.value} translate="no">
              {formatValue(kv.value)}
            </span>
          </li>
        ))}
      </ol>
      {history?.end === 'more' && <Button onClick={() => void read(history.versions)}>{messages.older}</Button>}
      {history?.end === 'created' && <p className={styles.secondary}>{messages.created(last?.createRevision ?? 0)}</p>}
      {history?.end === 'compacted' && <p className={styles.secondary}>{messages.compacted}</p>}
      {typeof history?.end === 'object' && <p className={styles.error}>{history.end.errorText}</p>}
    </section>
  );
}

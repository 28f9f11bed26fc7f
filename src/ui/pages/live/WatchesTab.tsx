/** The live page's Watches tab: lists each open watch with its events and the periods in which it was disconnected. */

import { type FormEvent, useEffect, useRef, useState } from 'react';
import { type Bytes, utf8Encode } from '../../../base/index.ts';
import { keyRange } from '../../../console/index.ts';
import { CloseButton } from '../../components/Button.tsx';
import controls from '../../components/controls.module.css';
import { useMessages } from '../../core/appContext.tsx';
import { useStore } from '../../core/hooks.ts';
import { formatValue } from './formatValue.ts';
import styles from './LivePage.module.css';
import type { LiveCluster, LiveClusterProps } from './liveCluster.ts';
import { startResumingWatch, type WatchChange, type WatchGap, type WatchState } from './resumingWatch.ts';

interface PanelWatch {
  readonly number: number;
  /** The range, written as arguments of `etcdctl watch`. */
  readonly text: string;
  readonly watchState: WatchState;
}

interface PanelWatches {
  readonly all: readonly PanelWatch[];
  add(key: Bytes, isPrefix: boolean): void;
  end(number: number): void;
}

/** Holds the watches outside the tab, so that they keep running while another tab is shown. */
export function useWatches({ connection, target }: LiveCluster): PanelWatches {
  const [all, setAll] = useState<readonly PanelWatch[]>([]);
  const open = useRef(new Map<number, () => void>());
  const next = useRef(1);
  useEffect(() => {
    const { current } = open;
    return () => {
      for (const end of current.values()) end();
      current.clear();
    };
  }, []);
  return {
    all,
    add(key, isPrefix) {
      const number = next.current++;
      const text = `${formatValue(key)}${isPrefix ? ' --prefix' : ''}`.trimStart();
      setAll((before) => [{ number, text, watchState: { state: 'opening', reason: '', items: [] } }, ...before]);
      const range = keyRange(key, isPrefix, false, '');
      const end = startResumingWatch(target, connection.getState().info?.endpoints ?? [], range, Date.now, (watchState) =>
        setAll((before) => before.map((each) => (each.number === number ? { ...each, watchState } : each))),
      );
      open.current.set(number, end);
    },
    end(number) {
      open.current.get(number)?.();
      open.current.delete(number);
      setAll((before) => before.filter((each) => each.number !== number));
    },
  };
}

interface WatchesProps extends LiveClusterProps {
  readonly watches: PanelWatches;
}

export function WatchesTab({ live, watches }: WatchesProps) {
  const messages = useMessages().live.watches;
  const consoleWatches = useStore(live.consoleWatches);
  const [key, setKey] = useState('');
  const [isPrefix, setPrefix] = useState(false);
  const begin = (event: FormEvent) => {
    event.preventDefault();
    if (key === '' && !isPrefix) return;
    watches.add(utf8Encode(key), isPrefix);
    setKey('');
  };
  return (
    <>
      <form className={styles.begin} onSubmit={begin}>
        <input
          className={styles.field}
          value={key}
          placeholder={messages.key}
          aria-label={messages.key}
          spellCheck={false}
          autoComplete="off"
          autoCapitalize="off"
          onChange={(event) => setKey(event.target.value)}
        />
        <button type="submit" className={controls.button}>
          {messages.begin}
        </button>
        <label>
          <input type="checkbox" checked={isPrefix} onChange={(event) => setPrefix(event.target.checked)} />
          {messages.prefix}
        </label>
      </form>
      {watches.all.length + consoleWatches.length === 0 && <p className={styles.secondary}>{messages.empty}</p>}
      {consoleWatches.map(({ number, text }) => (
        <section key={`typed ${number}`} className={styles.watch} aria-label={text}>
          <header>
            <h2 translate="no">{text}</h2>
            <span>{messages.open}</span>
          </header>
          <p className={styles.secondary}>{messages.runsInConsole}</p>
        </section>
      ))}
      {watches.all.map(({ number, text, watchState }) => (
        <section key={number} className={styles.watch} aria-label={text} data-state={watchState.state}>
          <header>
            <h2 translate="no">{text}</h2>
            <span>{messages[watchState.state]}</span>
            <CloseButton label={messages.end(text)} onClick={() => watches.end(number)} />
          </header>
          {watchState.state === 'cancelled' && <p className={styles.error}>{watchState.reason}</p>}
          {watchState.items.length === 0 && watchState.state === 'open' && <p className={styles.secondary}>{messages.noEvents}</p>}
          <div role="log" aria-label={text}>
            <ol>
              {watchState.items.map((item, at) => (
                // biome-ignore lint/suspicious/noArrayIndexKey: a transaction changes several keys at one revision
                <WatchItem key={at} item={item} />
              ))}
            </ol>
          </div>
        </section>
      ))}
    </>
  );
}

function WatchItem({ item }: { readonly item: WatchChange | WatchGap }) {
  const all = useMessages();
  const messages = all.live.watches;
  if (item.kind === 'gap') {
    const { from, to, missed, compacted } = item;
    return (
      <li className={styles.gap} data-missed={missed}>
        {to === undefined ? messages.lost(formatTime(from)) : messages.missed(formatTime(from), formatTime(to), missed)}
        {compacted > 0 && ` ${messages.eventsCompacted(compacted)}`}
      </li>
    );
  }
  return (
    <li>
      <span className={styles.revisionLabel}>{item.revision}</span>
      <span className={styles.value} translate="no">
        {item.key} {item.value === undefined ? <i>{messages.deleted}</i> : `= ${item.value}`}
      </span>
    </li>
  );
}

function formatTime(ms: number): string {
  return new Date(ms).toTimeString().slice(0, 8);
}

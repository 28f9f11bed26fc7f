/** Layout of the live page: members and console on the left; keys, watches and leases on the right. Phones show one at a time. */

import { type KeyboardEvent, useEffect, useId, useState } from 'react';
import type { Bytes } from '../../../base/index.ts';
import { LANGUAGES, type Language, type Messages } from '../../../i18n/index.ts';
import { Button } from '../../components/Button.tsx';
import { ErrorBoundary } from '../../components/ErrorBoundary.tsx';
import { MessagesProvider, useMessages } from '../../core/appContext.tsx';
import { useStore } from '../../core/hooks.ts';
import { useLoadedMessages } from '../../core/lazy/useLoadedMessages.ts';
import { useWindowSize } from '../../core/size/useWindowSize.ts';
import { ConfirmDeleteDialog } from './ConfirmDeleteDialog.tsx';
import { KeysTab } from './KeysTab.tsx';
import { LeasesTab } from './LeasesTab.tsx';
import { LiveConsole } from './LiveConsole.tsx';
import styles from './LivePage.module.css';
import type { LiveClusterProps } from './liveCluster.ts';
import { MemberCards } from './MemberCards.tsx';
import { useWatches, WatchesTab } from './WatchesTab.tsx';

interface LiveProps extends LiveClusterProps {
  readonly language: Language;
  readonly initialMessages: Messages;
}

export function LivePage({ live, language: chosen, initialMessages }: LiveProps) {
  const [language, setLanguage] = useState(chosen);
  const messages = useLoadedMessages(language, initialMessages);
  useEffect(() => {
    live.setMessages(messages);
    document.title = messages.live.title;
  }, [live, messages]);
  const state = useStore(live.connection, (connection) => connection.state);
  const hasCluster = useStore(live.connection, (connection) => connection.info !== undefined);
  return (
    <MessagesProvider messages={messages}>
      <div className={styles.page} data-link={state}>
        <ErrorBoundary>
          <Header live={live} language={language} onLanguage={setLanguage} />
        </ErrorBoundary>
        {hasCluster ? (
          <ErrorBoundary>
            <ClusterView live={live} />
          </ErrorBoundary>
        ) : (
          <NoCluster isConnecting={state === 'connecting'} />
        )}
        <ErrorBoundary>
          <ConfirmDeleteDialog live={live} />
        </ErrorBoundary>
      </div>
    </MessagesProvider>
  );
}

interface HeaderProps extends LiveClusterProps {
  readonly language: Language;
  readonly onLanguage: (language: Language) => void;
}

function Header({ live, language, onLanguage }: HeaderProps) {
  const messages = useMessages().live;
  const info = useStore(live.connection, (connection) => connection.info);
  const mayWrite = useStore(live.state, (liveState) => liveState.mayWrite);
  const other = LANGUAGES.find((each) => each.language !== language);
  const [first = '', ...others] = info?.endpoints ?? [];
  return (
    <header className={styles.head}>
      <h1>{messages.name}</h1>
      {info !== undefined && (
        <p className={styles.endpoints} title={info.endpoints.join(', ')}>
          <b>{first}</b> {others.length > 0 && messages.others(others.length)}
          {info.user !== undefined && ` · ${messages.asUser(info.user)}`}
        </p>
      )}
      <span className={styles.right}>
        {info !== undefined && (
          <button
            type="button"
            role="switch"
            aria-checked={mayWrite}
            className={styles.writes}
            title={messages.writesTitle}
            onClick={() => live.state.setState({ mayWrite: !mayWrite })}
          >
            <i className={styles.track} aria-hidden="true" />
            {messages.writes}
          </button>
        )}
        {other !== undefined && (
          <Button kind="quiet" lang={other.language} onClick={() => onLanguage(other.language)}>
            {other.name}
          </Button>
        )}
      </span>
    </header>
  );
}

function NoCluster({ isConnecting }: { readonly isConnecting: boolean }) {
  const messages = useMessages().live;
  return (
    <main className={styles.noCluster} role="status">
      <p>{isConnecting ? messages.connecting : messages.none}</p>
      {!isConnecting && <code translate="no">etcdscope live --endpoints HOST:PORT</code>}
    </main>
  );
}

const STORE_TABS = ['keys', 'watches', 'leases'] as const;
const ALL_TABS = ['members', 'console', ...STORE_TABS] as const;
type Tab = (typeof ALL_TABS)[number];

function ClusterView({ live }: LiveClusterProps) {
  const messages = useMessages().live;
  const phone = useWindowSize().form !== 'desktop';
  const id = useId();
  const [chosen, choose] = useState<Tab>('members');
  const watches = useWatches(live);
  const isDisconnected = useStore(live.connection, (connection) => connection.state !== 'connected');
  const parts: readonly Tab[] = phone ? ALL_TABS : STORE_TABS;
  const part = parts.includes(chosen) ? chosen : (parts[0] ?? 'keys');
  const moveTabFocus = (event: KeyboardEvent) => {
    const step = event.key === 'ArrowRight' ? 1 : event.key === 'ArrowLeft' ? -1 : 0;
    const next = parts[(parts.indexOf(part) + step + parts.length) % parts.length];
    if (step === 0 || next === undefined) return;
    event.preventDefault();
    choose(next);
    document.getElementById(`${id}-${next}`)?.focus();
  };
  const watch = (key: Bytes) => {
    watches.add(key, false);
    choose('watches');
  };
  return (
    <main className={styles.parts} data-part={part}>
      {isDisconnected && (
        <p className={styles.disconnected} role="alert">
          {messages.serverUnreachable}
        </p>
      )}
      <div className={styles.left}>
        <ErrorBoundary>
          <MemberCards live={live} />
        </ErrorBoundary>
        <ErrorBoundary>
          <LiveConsole live={live} />
        </ErrorBoundary>
      </div>
      <div className={styles.store}>
        <div className={styles.tabs} role="tablist" aria-label={messages.partsLabel} onKeyDown={moveTabFocus}>
          {parts.map((each) => (
            <button
              key={each}
              type="button"
              role="tab"
              id={`${id}-${each}`}
              aria-selected={each === part}
              tabIndex={each === part ? 0 : -1}
              onClick={() => choose(each)}
            >
              {messages.parts[each]}
            </button>
          ))}
        </div>
        <div className={styles.panel} role="tabpanel" aria-labelledby={`${id}-${part}`}>
          {part === 'keys' && (
            <ErrorBoundary>
              <KeysTab live={live} onWatch={watch} />
            </ErrorBoundary>
          )}
          {part === 'watches' && (
            <ErrorBoundary>
              <WatchesTab live={live} watches={watches} />
            </ErrorBoundary>
          )}
          {part === 'leases' && (
            <ErrorBoundary>
              <LeasesTab live={live} />
            </ErrorBoundary>
          )}
        </div>
      </div>
    </main>
  );
}

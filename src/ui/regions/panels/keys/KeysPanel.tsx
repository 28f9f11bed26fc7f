/** The keys panel: the version history of every key in one member's store, and the store's contents at any revision. */

import { useDeferredValue, useState } from 'react';
import { keyRows, oldestReadable, type PastLease, type PastStore } from '../../../../view/index.ts';
import { Button } from '../../../components/Button.tsx';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { useFrame, usePageState, useRunState } from '../../../core/hooks.ts';
import { useHistoryQuery } from '../../../core/useHistoryQuery.ts';
import { LockQueues } from '../locks/LockQueues.tsx';
import shared from '../shared/List.module.css';
import { MemberSelect, usePanelMember } from '../shared/MemberSelect.tsx';
import { EmptyState, Panel } from '../shared/Panel.tsx';
import { PanelPending } from '../shared/QueryPending.tsx';
import styles from './Keys.module.css';
import { KeyTable } from './KeyTable.tsx';
import { VersionChart } from './VersionChart.tsx';

/** With more keys than this, a prefix filter is shown. */
const FILTER_THRESHOLD = 8;

const NO_LEASES: readonly PastLease[] = [];

export function KeysPanel() {
  const messages = useMessages().panels;
  const member = usePanelMember();
  const [prefix, setPrefix] = useState('');
  const deferredPrefix = useDeferredValue(prefix);
  // A member's store changes only when it crashes, restarts or applies an entry.
  const state = useFrame((frame) => {
    const memberFrame = frame.members[member - 1];
    return memberFrame === undefined ? '' : `${memberFrame.health} ${memberFrame.since} ${memberFrame.appliedIndex}`;
  });
  const result = useHistoryQuery(`${member} ${state} ${deferredPrefix}`, async (run, time) => ({
    member,
    prefix: deferredPrefix,
    store: await run.query('store', time, member, deferredPrefix),
  }));
  const store = result?.store;
  // Lease renewals create no log entry, so leases are queried on every state change, but only if a key has one.
  const revision = useRunState((state) => state.revision);
  const hasLeases = store?.keys.some((key) => (key.versions.at(-1)?.lease ?? '') !== '') === true;
  const leases = useHistoryQuery(hasLeases ? `${revision}` : '', async (run, time) =>
    hasLeases ? (await run.query('leases', time)).leases : [],
  );
  const showsFilter = prefix !== '' || (store?.keyCount ?? 0) > FILTER_THRESHOLD;
  return (
    <Panel
      panel="keys"
      tools={<MemberSelect member={member} />}
      note={
        store?.isUp === true && (
          <span data-revision={store.revision} data-of={result?.member}>
            {messages.keys.at(store.revision)}
          </span>
        )
      }
    >
      {hasLeases && <LockQueues member={member} />}
      {showsFilter && (
        <input
          className={styles.search}
          type="search"
          value={prefix}
          placeholder={messages.keys.findShort}
          aria-label={messages.keys.find}
          spellCheck={false}
          autoComplete="off"
          onChange={(event) => setPrefix(event.target.value)}
        />
      )}
      {result === undefined ? <PanelPending /> : <Body {...result} leases={leases ?? NO_LEASES} />}
    </Panel>
  );
}

interface BodyProps {
  readonly member: number;
  readonly prefix: string;
  readonly store: PastStore;
  readonly leases: readonly PastLease[];
}

function Body({ member, prefix, store, leases }: BodyProps) {
  const messages = useMessages().panels;
  const { actions, panels, pageState } = useApp();
  /** The revision at which the store is shown; undefined follows the latest. */
  const [pinned, setPinned] = useState<number | undefined>(undefined);
  const followed = usePageState((state) => state.followedKey);
  const name = useFrame((frame) => frame.members[member - 1]?.name ?? `n${member}`);
  const hasStarted = useFrame((frame) => frame.members[member - 1]?.hasStarted ?? true);
  const other = useFrame((frame) => frame.members.find((each) => each.health === 'up' && each.ordinal !== member));

  if (!store.isUp) {
    return (
      <EmptyState
        title={hasStarted ? messages.stopped(name) : messages.joining(name)}
        why={hasStarted ? messages.stoppedWhy(name) : messages.joiningWhy}
        act={
          other !== undefined && (
            <Button onClick={() => panels.getState().showMember(other.ordinal)}>{messages.showOther(other.name)}</Button>
          )
        }
      />
    );
  }
  if (store.keys.length === 0 && prefix !== '') return <p className={shared.secondary}>{messages.keys.noMatches(prefix)}</p>;
  if (store.keys.length === 0) {
    return (
      <EmptyState
        title={messages.keys.emptyTitle}
        why={messages.keys.emptyWhy}
        act={<Button onClick={() => actions.putNext()}>{messages.keys.emptyAction}</Button>}
      />
    );
  }
  const oldest = Math.min(store.revision, oldestReadable(store));
  const revision = Math.max(oldest, Math.min(store.revision, pinned ?? store.revision));
  const follow = (key: string) => pageState.getState().followKey(key);
  return (
    <>
      <VersionChart
        store={store}
        leases={leases}
        oldest={oldest}
        revision={revision}
        followed={followed}
        onRevision={(to) => setPinned(to >= store.revision ? undefined : Math.max(oldest, to))}
      />
      <KeyTable
        rows={keyRows(store, revision)}
        revision={revision}
        isNewest={revision === store.revision}
        followed={followed}
        onFollow={follow}
      />
      {store.keyCount > store.keys.length && (
        <p className={shared.secondary}>{messages.keys.more(store.keys.length, store.keyCount)}</p>
      )}
    </>
  );
}

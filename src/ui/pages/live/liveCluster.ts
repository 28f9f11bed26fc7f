/** State and services of the live page: polls the real cluster's status every 2 s and routes requests through the write guard. */

import { createStore, type StoreApi } from 'zustand/vanilla';
import { prefixEnd } from '../../../base/index.ts';
import type { ConsoleTarget } from '../../../console/index.ts';
import type { Messages } from '../../../i18n/index.ts';
import { type ClusterStatus, fetchClusterStatus } from './clusterStatus.ts';
import { type ClusterConnection, openConnection } from './connection.ts';
import { type ConsoleWatch, trackWatches } from './consoleWatches.ts';
import { formatValue } from './formatValue.ts';
import { type DeleteRequest, type WritePolicy, withWriteGuard } from './writeGuard.ts';

/** A bulk delete that awaits the user's confirmation. */
interface DeleteConfirmation {
  readonly count: number;
  /** Translated description of the keys to delete. */
  readonly range: string;
  answer(isConfirmed: boolean): void;
}

interface LiveState {
  readonly cluster: ClusterStatus | undefined;
  /** Incremented after every poll. */
  readonly pollCount: number;
  readonly mayWrite: boolean;
  readonly confirmation: DeleteConfirmation | undefined;
}

export interface LiveCluster {
  readonly connection: ClusterConnection['state'];
  readonly state: StoreApi<LiveState>;
  /** Allows reads, and writes once the user has enabled them. */
  readonly target: ConsoleTarget;
  /** Like `target`, for the console: also tracks the watches that its commands open. */
  readonly consoleTarget: ConsoleTarget;
  /** The watches currently open in the console. */
  readonly consoleWatches: StoreApi<readonly ConsoleWatch[]>;
  /** Sets the language of the write guard's errors and confirmations. */
  setMessages(messages: Messages): void;
}

/** Props shared by all components of the live page. */
export interface LiveClusterProps {
  readonly live: LiveCluster;
}

/** Delay between the end of one poll and the start of the next. */
const POLL_INTERVAL_MS = 2_000;

export function createLiveCluster(initialMessages: Messages): LiveCluster {
  const connection = openConnection();
  let messages = initialMessages.live;
  const store = createStore<LiveState>()(() => ({ cluster: undefined, pollCount: 0, mayWrite: false, confirmation: undefined }));
  const policy: WritePolicy = {
    mayWrite: () => store.getState().mayWrite,
    errorText: (reason) => messages[reason],
    confirm: (count, removals, signal) =>
      new Promise((resolve) => {
        const range = removals.map((removal) => describeDeletion(messages, removal)).join(', ');
        const answer = (isConfirmed: boolean) => {
          // A newer confirmation may have replaced this one.
          if (store.getState().confirmation?.answer === answer) store.setState({ confirmation: undefined });
          resolve(isConfirmed);
        };
        signal.addEventListener('abort', () => answer(false));
        // Only one confirmation can be open, so a new one declines the previous one.
        store.getState().confirmation?.answer(false);
        store.setState({ confirmation: { count, range, answer } });
      }),
  };

  async function poll(): Promise<void> {
    const { state, info } = connection.state.getState();
    if (state === 'connected' && info !== undefined && !document.hidden) {
      const cluster = await fetchClusterStatus(connection.target, info.endpoints);
      store.setState(({ pollCount }) => ({ cluster, pollCount: pollCount + 1 }));
    }
    setTimeout(() => void poll(), POLL_INTERVAL_MS);
  }

  connection.state.subscribe(({ state }, before) => {
    if (state === 'connected' && before.info === undefined) void poll();
    // The last status may be stale once the connection is lost.
    if (state === 'disconnected') store.setState({ cluster: undefined });
  });
  const target = withWriteGuard(connection.target, policy);
  const consoleWatches = createStore<readonly ConsoleWatch[]>()(() => []);
  return {
    connection: connection.state,
    state: store,
    target,
    consoleTarget: trackWatches(target, consoleWatches),
    consoleWatches,
    setMessages(next) {
      messages = next.live;
    },
  };
}

function describeDeletion({ confirmDelete: texts }: Messages['live'], removal: DeleteRequest): string {
  if (removal.type === 'leaseRevoke') return texts.lease(removal.id.replace(/^0+/, ''));
  const { key, rangeEnd } = removal;
  const name = formatValue(key);
  if (rangeEnd === '') return texts.one(name);
  if (rangeEnd === '\0') return key === '\0' ? texts.all : texts.from(name);
  return rangeEnd === prefixEnd(key) ? texts.prefix(name) : texts.between(name, formatValue(rangeEnd));
}

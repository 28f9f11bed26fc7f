/** Connects the live page to the real cluster through the local server that served it, and reconnects every second when lost. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import { type OpenTarget, openTarget, UNKNOWN } from '../../../channel/index.ts';
import type { ConsoleTarget } from '../../../console/index.ts';
import { loadLocal } from '../../../workers/index.ts';

/** The cluster description sent by the local server (`src/cli/live.ts`). */
export interface About {
  readonly endpoints: readonly string[];
  /** The authenticated etcd user. Absent if there is no login. */
  readonly user?: string;
}

export interface LinkState {
  /** `none`: this page was served without a cluster. */
  readonly state: 'reaching' | 'there' | 'away' | 'none';
  /** The last description received. */
  readonly about: About | undefined;
}

export interface Link {
  readonly state: StoreApi<LinkState>;
  /** Stays the same object across reconnects. Its time is wall-clock time in µs since 1970. */
  readonly target: ConsoleTarget;
}

const RECONNECT_DELAY_MS = 1_000;
const CONNECTION_REFUSED = { code: 'connectionRefused' } as const;
const NOOP_HANDLE = { id: undefined, cancel() {} };

export function openLink(): Link {
  const state = createStore<LinkState>()(() => ({ state: 'reaching', about: undefined }));
  let connection: OpenTarget | undefined;

  const onDisconnect = () => {
    connection = undefined;
    state.setState({ state: state.getState().about === undefined ? 'none' : 'away' });
    setTimeout(() => void connect(), RECONNECT_DELAY_MS);
  };

  async function connect(): Promise<void> {
    const { reachLocal } = await loadLocal();
    const channel = await reachLocal();
    if (channel === undefined) return onDisconnect();
    channel.open('cluster', undefined, {
      take(about) {
        connection = openTarget(channel, 'live', undefined);
        state.setState({ state: 'there', about: about as About }); // the server sends nothing else on this stream
      },
      ended: (why) => (why === UNKNOWN ? state.setState({ state: 'none' }) : onDisconnect()),
    });
  }

  connect().catch(onDisconnect);
  return {
    state,
    target: {
      now: () => Math.floor((performance.timeOrigin + performance.now()) * 1_000),
      // No `onFailed`: etcdctl's log lines for failed attempts contain ports and addresses that only the simulation knows.
      request(call, onReply) {
        if (connection !== undefined) return connection.target.request(call, onReply);
        onReply({ ok: false, error: CONNECTION_REFUSED });
        return NOOP_HANDLE;
      },
      openStream(stream, onEvent) {
        if (connection !== undefined) return connection.target.openStream(stream, onEvent);
        onEvent({ type: 'end', error: CONNECTION_REFUSED });
        return NOOP_HANDLE;
      },
      sleep(duration, onDone) {
        const timer = setTimeout(onDone, Math.min(duration / 1_000, 2 ** 31 - 1));
        return { id: undefined, cancel: () => clearTimeout(timer) };
      },
    },
  };
}

/** Connects the live page to the real cluster through the local server that served it, and reconnects every second when lost. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import { openRemoteTarget, type RemoteTarget, UNKNOWN } from '../../../channel/index.ts';
import type { ConsoleTarget } from '../../../console/index.ts';
import { loadLocalServer } from '../../../workers/index.ts';

/** The cluster description sent by the local server (`src/cli/live.ts`). */
interface ClusterInfo {
  readonly endpoints: readonly string[];
  /** The authenticated etcd user. Absent if there is no login. */
  readonly user?: string;
}

interface ConnectionState {
  /** `none`: this page was served without a cluster. */
  readonly state: 'connecting' | 'connected' | 'disconnected' | 'none';
  /** The last description received. */
  readonly info: ClusterInfo | undefined;
}

export interface ClusterConnection {
  readonly state: StoreApi<ConnectionState>;
  /** Stays the same object across reconnects. Its time is wall-clock time in µs since 1970. */
  readonly target: ConsoleTarget;
}

const RECONNECT_DELAY_MS = 1_000;
const CONNECTION_REFUSED = { code: 'connectionRefused' } as const;
const NOOP_HANDLE = { id: undefined, cancel() {} };

export function openConnection(): ClusterConnection {
  const state = createStore<ConnectionState>()(() => ({ state: 'connecting', info: undefined }));
  let connection: RemoteTarget | undefined;

  const onDisconnect = () => {
    connection = undefined;
    state.setState({ state: state.getState().info === undefined ? 'none' : 'disconnected' });
    setTimeout(() => void connect(), RECONNECT_DELAY_MS);
  };

  async function connect(): Promise<void> {
    const { connectLocalServer } = await loadLocalServer();
    const channel = await connectLocalServer();
    if (channel === undefined) return onDisconnect();
    channel.open('cluster', undefined, {
      onMessage(info) {
        connection = openRemoteTarget(channel, 'live', undefined);
        state.setState({ state: 'connected', info: info as ClusterInfo }); // the server sends nothing else on this stream
      },
      onEnd: (reason) => (reason === UNKNOWN ? state.setState({ state: 'none' }) : onDisconnect()),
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

/** Assembles `etcdscope live`: connects to the cluster, and serves the page with a channel to it. */
import { utf8Decode } from '../../base/index.ts';
import { type Channel, serveTarget } from '../../channel/index.ts';
import { type ServeOptions, serve } from '../page/staticServer.ts';
import { openCluster, type RealCluster } from './clusterProxy.ts';
import type { ConnectionConfig } from './connectionConfig.ts';
import { preflight } from './preflight.ts';

export interface LiveServer {
  /** The page's URL. */
  readonly address: string;
  /** Warnings about endpoints that do not work, while others do. */
  readonly problems: readonly string[];
  close(): Promise<void>;
}

/** Throws `UsageError` if no endpoint works or authentication fails. */
export async function startLive(config: ConnectionConfig, serveOptions: Pick<ServeOptions, 'root' | 'port'>): Promise<LiveServer> {
  const cluster = openCluster(config);
  try {
    const problems = await preflight(cluster, config);
    const server = await serve({ ...serveOptions, onPage: (page) => offerCluster(page, cluster, config) });
    return {
      address: `${server.url}?live`,
      problems,
      async close() {
        await server.close();
        cluster.close();
      },
    };
  } catch (error) {
    cluster.close();
    throw error;
  }
}

/** Offers two services: `cluster` sends the endpoints and user and stays open as a liveness signal; `live` carries the calls. */
function offerCluster(page: Channel, cluster: RealCluster, { endpoints, login }: ConnectionConfig): void {
  page.offer('cluster', (_, subchannel) => {
    subchannel.send({ endpoints, user: login && utf8Decode(login.name) });
    return { onMessage: () => undefined, onEnd: () => undefined };
  });
  page.offer('live', (_, subchannel) => serveTarget(cluster.connect(), subchannel));
}

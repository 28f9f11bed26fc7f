// Member ports for a cluster in a tab. A served cluster behind an in-memory channel plays the page; clients use real sockets.
// @module-tag long
import { afterEach, expect, it } from 'vitest';
import {
  type Channel,
  EXTERNAL_CLIENT,
  type Subchannel,
  serveTarget,
  TAB,
  type TabGreeting,
  type TabMemberState,
  type TabPorts,
  type TabUpdate,
} from '../../../src/channel/index.ts';
import { type RealTimeCluster, startCluster } from '../../../src/cli/serve/realTimeCluster.ts';
import { tabPorts } from '../../../src/cli/serve/tabClusterPorts.ts';
import { createInlineRun, freshScenario } from '../../../src/sim/index.ts';
import { connectEnds } from '../../channel/pair.ts';
import { dial } from './grpcClient.ts';

const PUT = '/etcdserverpb.KV/Put';

interface Tab {
  readonly page: Channel;
  readonly subchannel: Subchannel;
  readonly endpoints: readonly string[];
}

const clusters: RealTimeCluster[] = [];
const pages: Channel[] = [];
afterEach(() => {
  for (const page of pages.splice(0)) page.close();
  for (const cluster of clusters.splice(0)) cluster.stop();
});

/** A page with three members whose ports are open. */
async function openTab(before: readonly number[] = []): Promise<Tab> {
  let ports: readonly number[] = before;
  const cluster = startCluster(createInlineRun(freshScenario(3, 1)), {
    ordinalOf: (endpoint) => ports.findIndex((port) => endpoint === `127.0.0.1:${port}`) + 1,
    ordinalOfMember: () => 0,
  });
  clusters.push(cluster);
  cluster.setPace(10);
  const [page, server] = connectEnds();
  pages.push(page);
  server.offer(TAB, tabPorts(server, 0));
  page.offer(EXTERNAL_CLIENT, (_greeting, subchannel) => {
    const { target, close } = cluster.connect();
    const { onMessage, onEnd } = serveTarget(target, subchannel);
    return {
      onMessage,
      onEnd(why) {
        onEnd(why);
        close();
      },
    };
  });
  const greeting: TabGreeting = { ports: before, cluster: ['up', 'up', 'up'] };
  const subchannel = await new Promise<Subchannel>((fulfil) => {
    const opened: Subchannel = page.open(TAB, greeting, {
      onMessage(message) {
        ports = (message as TabPorts).ports;
        fulfil(opened);
      },
      onEnd: () => undefined,
    });
  });
  return { page, subchannel, endpoints: ports.slice(0, 3).map((port) => `127.0.0.1:${port}`) };
}

/** The outcome of a new connection attempt. */
async function answerAt(endpoint = ''): Promise<string> {
  const client = dial(endpoint);
  const refused = new Promise<string>((fulfil) =>
    client.session.on('error', (error: NodeJS.ErrnoException) => fulfil(`${error.code}`)),
  );
  const answered = client.unary(PUT, { 1: 'key', 2: 'x' }).then(() => 'answered');
  answered.catch(() => undefined);
  const output = await Promise.race([refused, answered.catch(() => refused)]);
  client.close();
  return output;
}

it('forwards calls to the cluster in the tab until the page disconnects', async () => {
  const { page, endpoints } = await openTab();
  const client = dial(endpoints[0] ?? '');
  await client.unary(PUT, { 1: 'name', 2: 'etcd' });
  const watch = client.open('/etcdserverpb.Watch/Watch');
  watch.send({ 1: '\n\x04name' });
  expect(await watch.next()).toBeDefined();
  page.close();
  // No gRPC status: the connection is lost, so etcd's clients try another member.
  expect((await watch.ended).code).toBe(-1);
  await expect.poll(() => answerAt(endpoints[0])).toBe('ECONNREFUSED');
});

it('has the same ports again after a reload', async () => {
  const first = await openTab();
  first.page.close();
  await expect.poll(() => answerAt(first.endpoints[2])).toBe('ECONNREFUSED');
  const again = await openTab(first.endpoints.map((endpoint) => Number(endpoint.split(':')[1])));
  expect(again.endpoints).toEqual(first.endpoints);
  expect(await answerAt(again.endpoints[1])).toBe('answered');
});

it('closes the port of a member that is stopped, and opens it again', async () => {
  const { subchannel, endpoints } = await openTab();
  const sendState = (member: number, state: TabMemberState) => subchannel.send({ member, state } satisfies TabUpdate);
  sendState(2, 'down');
  await expect.poll(() => answerAt(endpoints[1])).toBe('ECONNREFUSED');
  expect(await answerAt(endpoints[0])).toBe('answered');
  sendState(2, 'up');
  await expect.poll(() => answerAt(endpoints[1])).toBe('answered');
});

it('drops all connections when the page opens another cluster', async () => {
  const { subchannel, endpoints } = await openTab();
  const client = dial(endpoints[0] ?? '');
  await client.unary(PUT, { 1: 'name', 2: 'etcd' });
  const sessionClosed = new Promise((fulfil) => client.session.on('close', () => fulfil('gone')));
  subchannel.send({ cluster: ['up', 'up', 'down'] } satisfies TabUpdate);
  expect(await sessionClosed).toBe('gone');
  expect(await answerAt(endpoints[0])).toBe('answered');
  await expect.poll(() => answerAt(endpoints[2])).toBe('ECONNREFUSED');
});

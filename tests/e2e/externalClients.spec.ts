/**
 * Real clients connected to the cluster in the tab. The page is served as by `etcdscope`, on ports that the system chooses, and the
 * tests' gRPC client uses the addresses that the page shows.
 *
 * @covers src/ui/features/externalClients
 */
import { expect, type Page } from '@playwright/test';
import { TAB } from '../../src/channel/index.ts';
import { type StaticServer, serve } from '../../src/cli/page/staticServer.ts';
import { tabPorts } from '../../src/cli/serve/tabClusterPorts.ts';
import { dial, type GrpcClient } from '../cli/serve/grpcClient.ts';
import { test } from './fixtures.ts';
import { inPage, openUnseeded } from './helpers.ts';
import { connectRealClients, playButton } from './navigation.ts';

const PUT = '/etcdserverpb.KV/Put';
const RANGE = '/etcdserverpb.KV/Range';

let server: StaticServer;
const clients: GrpcClient[] = [];

test.beforeAll(async () => {
  server = await serve({ root: 'dist', onPage: (page) => page.offer(TAB, tabPorts(page, 0)) });
});

test.afterAll(async () => {
  for (const client of clients) client.close();
  await server.close();
});

const bar = (page: Page) => page.getByRole('region', { name: 'Real clients' });

/** Each member's address, as the page shows it. */
async function endpoints(page: Page): Promise<readonly string[]> {
  const line = await bar(page).getByRole('textbox').inputValue();
  const addresses = line.replace('export ETCDCTL_ENDPOINTS=', '').split(',');
  expect(addresses).toEqual(Array.from({ length: 5 }, () => expect.stringMatching(/^127\.0\.0\.1:[1-9]\d+$/)));
  return addresses;
}

async function dialMember(page: Page, member: number): Promise<GrpcClient> {
  const client = dial((await endpoints(page))[member - 1] ?? '');
  clients.push(client);
  return client;
}

test('an external put is shown on the stage, waits while the run is paused, and times out in a minority', async ({ page }) => {
  await openUnseeded(page, server.url);
  await connectRealClients(page);
  await expect(bar(page)).toContainText('No clients connected');
  const first = await dialMember(page, 1);

  // The run is paused, so the request waits.
  const put = first.unary(PUT, { 1: 'from', 2: 'outside' });
  await expect(bar(page)).toContainText('1 request is waiting');
  await expect(page.getByText('put from outside').first()).toBeVisible();
  // A request that is cancelled meanwhile is dropped.
  const cancelled = first.open(PUT);
  cancelled.send({ 1: 'from', 2: 'nobody' });
  await expect(bar(page)).toContainText('2 requests are waiting');
  cancelled.stream.close();
  await expect(bar(page)).toContainText('1 request is waiting');
  expect(await inPage(page, (run) => run.state().waiting.length)).toBe(1);
  await playButton(page).click();
  await put;
  await expect(bar(page)).toContainText('Connected, in real time');
  expect(await inPage(page, (run) => run.state().speed)).toBe(1);

  // The minority has no quorum. Tenfold speed shortens etcd's timeout of seven seconds.
  // The pause lets the put arrive while n1 still knows a leader; a later one fails with another error.
  await inPage(page, (run) => {
    run.pause();
    run.setSpeed(10);
    run.act({
      type: 'cut',
      cause: 'hand',
      links: [1, 2].flatMap((a) =>
        [3, 4, 5].flatMap(
          (b) =>
            [
              [a, b],
              [b, a],
            ] as const,
        ),
      ),
    });
  });
  const timesOut = expect(first.unary(PUT, { 1: 'from', 2: 'nowhere' })).rejects.toThrow(/^14: etcdserver: request timed out/);
  await expect(bar(page)).toContainText('1 request is waiting');
  await playButton(page).click();
  await timesOut;
  await (await dialMember(page, 4)).unary(PUT, { 1: 'from', 2: 'the other side' });

  // After a reload the run continues, on the same ports.
  const before = await endpoints(page);
  await page.reload();
  await expect(bar(page)).toContainText('No clients connected');
  expect(await endpoints(page)).toEqual(before);
  const fourth = await dialMember(page, 4);
  expect(await fourth.unary(RANGE, { 1: 'from', 4: 0 })).toContain('the other side');

  const dropped = new Promise((resolve) => fourth.session.once('close', resolve));
  await bar(page).getByRole('button', { name: 'Close the ports' }).click();
  await dropped;
  const late = dial(before[3] ?? '');
  clients.push(late);
  await expect(late.unary(RANGE, { 1: 'from' })).rejects.toThrow('-1');
});

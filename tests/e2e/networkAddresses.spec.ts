/**
 * A classroom on plain http: links made in the teacher's own tab carry an address that other machines can reach.
 *
 * @covers src/ui/features/share
 * @covers src/cli/page
 */
import { expect } from '@playwright/test';
import { networkAddresses } from '../../src/cli/page/networkAddresses.ts';
import { serve } from '../../src/cli/page/staticServer.ts';
import { share } from '../../src/i18n/en/share.ts';
import { test } from './fixtures.ts';
import { openUnseeded } from './helpers.ts';
import { linkField, openShare } from './navigation.ts';

test('a server on all interfaces lists its network URLs, and one on loopback lists none', async ({ request }) => {
  const server = await serve({ root: 'dist', host: '0.0.0.0', base: '/class/' });
  const listed = await (await request.get(`http://127.0.0.1:${server.port}/class/network-addresses.txt`)).text();
  await server.close();
  expect(listed.trim()).toBe(
    networkAddresses()
      .map((address) => `http://${address}:${server.port}/class/`)
      .join('\n'),
  );
  expect((await (await request.get('./network-addresses.txt')).text()).trim()).toBe('');
});

test('the share dialog uses the first network URL, and offers the others', async ({ page }) => {
  const qrCode = page.getByRole('img', { name: share.code });
  await openUnseeded(page);
  await test.step('without a network URL, it has a link but no QR code', async () => {
    await openShare(page);
    await expect(linkField(page)).toBeVisible();
    expect(await qrCode.count()).toBe(0);
    await page.keyboard.press('Escape');
  });
  await page.route('**/network-addresses.txt', (route) =>
    route.fulfill({ body: 'http://192.0.2.5:8080/\nhttp://192.0.2.6:8080/' }),
  );
  await openShare(page);
  const link = linkField(page);
  await expect(link).toHaveValue(/^http:\/\/192\.0\.2\.5:8080\/#run=1/);
  await expect(qrCode).toBeVisible();
  await expect(page.getByText('only on this machine')).toHaveCount(0);
  await page.getByRole('combobox', { name: 'Network address' }).selectOption('192.0.2.6');
  await expect(link).toHaveValue(/^http:\/\/192\.0\.2\.6:8080\/#run=1/);
});

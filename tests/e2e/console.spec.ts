/**
 * The console's input, completion, scrollback and layout. etcdctl's exact output is checked without a browser.
 *
 * @covers src/ui/regions/console
 * @covers src/ui/core/consoles
 */
import { expect } from '@playwright/test';
import { test } from './fixtures.ts';
import { advanceBy, advanceUntilAnswered, consoleLines, inPage, openPage, prompt, runLine, SECOND, typeLine } from './helpers.ts';
import { actionButton, moreLinesButton, switchLanguage } from './navigation.ts';

// Tests share a context.
test.afterEach(({ context }) => context.setOffline(false));

test('output', async ({ page, context }) => {
  await test.step('the console is loaded with the first view, and works offline afterwards', async () => {
    await openPage(page);
    await advanceUntilAnswered(page);
    await expect(prompt(page)).toBeVisible();
    // The historian loads the invariant monitor in the background, and the run fails if it cannot.
    await inPage(page, (run) => run.verifyReplay());
    await expect.poll(() => inPage(page, (run) => run.state().replayCheck)).toBe('same');
    await context.setOffline(true);
    await typeLine(page, 'version');
    const texts = async () => (await consoleLines(page)).map(({ text }) => text);
    await expect.poll(texts).toEqual(['n1 $ version', 'etcdctl version: 3.6.14', 'API version: 3.6']);
    await typeLine(page, 'help get');
    await expect.poll(texts).toContain('  get - gets a key or a range of keys');
  });

  await test.step('a log line of the client library is dimmed, and expands on click', async () => {
    await page.setViewportSize({ width: 900, height: 900 });
    await context.setOffline(false);
    await prompt(page).press('Control+l');
    const printed = await runLine(page, 'get a --rev=99');
    expect(printed[0]).toMatch(/^\{"level":"warn","ts":"[-0-9:.TZ]+","logger":"etcd-client",.*"peer":"Peer\{Addr: 'n1:2379'/);
    expect(printed[1]).toBe('Error: etcdserver: mvcc: required revision is a future revision');
    const colour = (text: RegExp) =>
      page
        .getByRole('log')
        .locator('[data-kind="stderr"]')
        .filter({ hasText: text })
        .evaluate((line) => getComputedStyle(line).color);
    expect(await colour(/retrying of unary invoker failed/)).not.toBe(await colour(/^Error/));
    const diagnostic = page.getByRole('log').locator('[data-diagnostic]');
    const height = async () => (await diagnostic.boundingBox())?.height ?? 0;
    const initialHeight = await height();
    await diagnostic.click();
    expect(await height()).toBeGreaterThan(initialHeight * 1.9);
    await diagnostic.click();
    expect(await height()).toBe(initialHeight);
  });

  await test.step('a description in help wraps with a hanging indent, and on a phone below its flag', async () => {
    await page.setViewportSize({ width: 1280, height: 720 });
    await prompt(page).press('Control+l');
    await typeLine(page, 'help get');
    const line = page.getByRole('log').locator('[data-form="help"]').filter({ hasText: '--insecure-skip-tls-verify' });
    /** Left offsets in px of the flag, and of the description's first and last row. */
    const offsets = () =>
      line.evaluate((element) => {
        const rowsOf = (node: Node | null) => {
          const range = document.createRange();
          range.selectNodeContents(node ?? element);
          return [...range.getClientRects()].map(({ left }) => left - element.getBoundingClientRect().left);
        };
        const [name = 0] = rowsOf(element.firstChild);
        const rows = rowsOf(element.lastChild);
        return { name, begins: rows[0] ?? 0, goesOn: rows.at(-1) ?? 0 };
      });
    const wide = await offsets();
    expect(wide.goesOn).toBeCloseTo(wide.begins, 0);
    expect(wide.begins).toBeGreaterThan(wide.name + 200);
    await page.setViewportSize({ width: 390, height: 664 });
    await expect(page.getByRole('tabpanel', { name: 'Cluster' }), 'the phone layout has replaced the console').toBeVisible();
    await expect.poll(async () => (await offsets()).goesOn).toBeLessThan(wide.begins / 2);
    const narrow = await offsets();
    expect(narrow.goesOn).toBeGreaterThan(narrow.name);
    expect(narrow.begins).toBeGreaterThan(narrow.goesOn);
  });

  await test.step('a status table shows who leads on a phone, and is copied as etcdctl printed it', async () => {
    const log = page.getByRole('log');
    await typeLine(page, 'endpoint status --cluster -w table');
    await expect.poll(() => advanceBy(page, SECOND / 10).then(() => log.getByRole('row').count()), { intervals: [0] }).toBe(6);
    const printed = await log.locator('[data-form="table"]').allTextContents();
    await expect(log.getByRole('row').first()).toBeInViewport({ ratio: 1 });
    await moreLinesButton(page).click();
    await expect(log.getByRole('cell', { name: 'true' })).toBeInViewport({ ratio: 1 });
    expect(await log.evaluate((element) => element.scrollWidth - element.clientWidth)).toBe(0);
    await context.grantPermissions(['clipboard-read']);
    await log.focus();
    await log.getByRole('table').selectText();
    await page.keyboard.press('ControlOrMeta+c');
    expect((await page.evaluate(() => navigator.clipboard.readText())).trim()).toBe(printed.join('\n'));
    await log.getByRole('button', { name: '11 more columns' }).click();
    await log.getByRole('button', { name: /more columns →/ }).click();
    await expect(log.getByRole('button', { name: /← \d more column/ })).toBeVisible();
  });
});

test('input and completion', async ({ page }) => {
  await openPage(page);
  await advanceUntilAnswered(page);

  await test.step('a password is masked, and is in neither the history nor the page', async () => {
    await typeLine(page, 'user add bob');
    await expect(prompt(page)).toHaveAttribute('type', 'password');
    await expect(prompt(page)).toHaveAttribute('placeholder', 'Password (input is hidden).');
    await typeLine(page, 's3cret');
    await typeLine(page, 's3cret');
    await expect(prompt(page)).toHaveAttribute('type', 'text');
    await advanceBy(page, SECOND);
    await expect
      .poll(async () => (await consoleLines(page)).map(({ text }) => text))
      .toEqual(['n1 $ user add bob', 'Password of bob: ', 'Type password of bob again for confirmation: ', 'User bob created']);
    await prompt(page).press('ArrowUp');
    await expect(prompt(page)).toHaveValue('user add bob');
    expect(await page.content()).not.toContain('s3cret');
  });

  await test.step('Tab completes what exists in the cluster: keys, members, leases', async () => {
    await runLine(page, "put 'two words' x");
    const [granted = ''] = await runLine(page, 'lease grant 60');
    const tab = async (line: string) => {
      await prompt(page).fill(line);
      await prompt(page).press('Tab');
    };
    await tab('get two');
    await expect(prompt(page)).toHaveValue("get 'two words' ");
    await tab('lease revoke ');
    await expect(prompt(page)).toHaveValue(`lease revoke ${granted.split(' ')[1]} `);
    await tab('move-leader ');
    await expect(
      page
        .locator('[data-listed]')
        .filter({ hasText: /^[0-9a-f]{10,}/ })
        .getByRole('button'),
    ).toHaveCount(5);
  });

  await test.step('typing in the scrollback goes to the input, and completions hide no line', async () => {
    await typeLine(page, 'help get');
    const log = page.getByRole('log');
    // A hint at the end of the output is scrolled into view.
    await typeLine(page, 'set name maya');
    await expect(log.getByText('Use: put name maya')).toBeInViewport({ ratio: 1 });
    await typeLine(page, 'echo done');
    const distanceToBottom = () => log.evaluate((element) => element.scrollHeight - element.clientHeight - element.scrollTop);
    await expect.poll(distanceToBottom).toBeLessThan(2);
    await log.focus();
    await page.keyboard.type('lock --');
    await expect(prompt(page)).toHaveValue('lock --');
    await prompt(page).press('Tab');
    const completions = page.locator('[data-listed]').filter({ hasText: '--ttl=' }).getByRole('button');
    // The command's own flags come before the global ones.
    await expect(completions.first()).toHaveText('--ttl=');
    await expect.poll(distanceToBottom).toBeLessThan(2);
  });
});

test('the console opens on request, keeps its height, never covers the stage, and stays open for a stage tool', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await openPage(page);
  await advanceUntilAnswered(page);
  const region = page.getByRole('region', { name: 'Console sessions' });
  const boxOf = async (name: string) => {
    const box = await page.locator(`[data-region="${name}"]`).boundingBox();
    if (box === null) throw new Error(`${name} has no box`);
    return box;
  };
  const expectNoOverlap = async () => {
    const stage = await boxOf('stage');
    const console = await boxOf('prompt');
    expect(stage.x + stage.width).toBeLessThanOrEqual(console.x);
    expect(stage.height).toBeGreaterThan(149);
    return console.height;
  };
  const collapsed = await expectNoOverlap();

  // The collapsed console shows an error without growing.
  const members = await inPage(page, (run) => run.frame().members.length);
  for (let member = 2; member <= members; member++) await inPage(page, (run, member) => run.act({ type: 'crash', member }), member);
  await actionButton(page, 'put').click();
  await advanceUntilAnswered(page);
  await expect(prompt(page)).toHaveAttribute('placeholder', 'Error: context deadline exceeded');
  expect(await expectNoOverlap()).toBe(collapsed);

  await page.keyboard.press('/');
  await expect(prompt(page)).toBeFocused();
  await expect(page.getByRole('log')).toContainText('Error: context deadline exceeded');
  await typeLine(page, 'clear');
  await expect(page.getByRole('log')).not.toContainText('Error');
  const open = await expectNoOverlap();
  expect(open).toBeGreaterThan(collapsed);
  await typeLine(page, 'help get');
  await expect(page.getByRole('log')).toContainText('--prefix');
  expect(await expectNoOverlap()).toBe(open);
  // Entering a command scrolls back to the end.
  const log = page.getByRole('log');
  await log.evaluate((element) => element.scrollTo(0, 0));
  await typeLine(page, 'version');
  await expect(log.getByText('API version: 3.6')).toBeInViewport();

  await actionButton(page, 'cutLink').click();
  await expect(region.getByRole('log')).toBeVisible();
  expect(await expectNoOverlap()).toBe(open);
});

test('a folded hint shows its beginning in one row, in both languages', async ({ page }) => {
  await page.setViewportSize({ width: 776, height: 488 });
  await openPage(page);
  await typeLine(page, 'help');
  for (const line of ['get missing', 'get color']) await runLine(page, line);
  const folded = page.locator('[data-kind="hint"][data-folded="true"]');
  await expect(folded).toHaveCount(2);
  const overflows = () => folded.evaluateAll((all) => all.map((line) => line.scrollHeight - line.clientHeight > 2));
  expect(await overflows()).toEqual([false, false]);
  await page.setViewportSize({ width: 1366, height: 657 });
  await switchLanguage(page, 'zh');
  await page.setViewportSize({ width: 776, height: 488 });
  await expect.poll(overflows).toEqual([false, false]);
});

/**
 * A drill shows only the console and the server logs until it is revealed or decided.
 *
 * @covers src/ui/learn/challenge
 */
import { readFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import { test } from './fixtures.ts';
import { advanceBy, inPage, openUnseeded, pauseWhenReady, prompt, SECOND, typeLine, waitForPrompt } from './helpers.ts';
import { linkField } from './navigation.ts';

async function openDrill(page: Page, id: string): Promise<void> {
  await openUnseeded(page, `./?drill=${id}`);
  await expect(page.locator('[data-region="operator"] [data-challenge="open"]')).toBeVisible();
  await pauseWhenReady(page);
}

test('Share offers no image of a hidden drill; its link, embedded, pauses off screen and keeps the task after Reveal', async ({
  page,
}) => {
  await openDrill(page, 'pausedLockHolder');
  // This drill allows no faults, so its banner proposes none.
  await expect(page.getByText('You have the console')).toHaveText(/metrics$/);
  await page.getByRole('button', { name: 'Share' }).click();
  const url = new URL(await linkField(page).inputValue());
  await expect(page.getByRole('button', { name: 'Export image' })).toHaveCount(0);
  await openUnseeded(page, `./?embed=stage${url.hash}`);
  await expect(page.locator('[data-region="operator"] [data-challenge="open"]')).toBeVisible();
  await inPage(page, (run) => run.play());
  for (const [translate, isPlaying] of [
    ['0 -200vh', false],
    ['', true],
  ] as const) {
    await page.evaluate((value) => document.documentElement.style.setProperty('translate', value), translate);
    await expect.poll(() => inPage(page, (run) => run.state().playing)).toBe(isPlaying);
  }
  await page.getByRole('button', { name: 'Reveal' }).click();
  await expect(page.locator('[data-part="stage"]')).toBeVisible();
  await expect(page.locator('[data-part="statement"] [data-challenge="open"]')).toBeVisible();
  await expect(prompt(page)).toBeVisible();
});

test('a search of the server log for an alarm that etcd does not log proposes to list the alarms', async ({ page }) => {
  await openDrill(page, 'noSpace');
  const search = page.getByRole('searchbox', { name: 'Filter lines' });
  const result = page.getByText('No matching lines.');
  await search.fill('alarm');
  await expect(result).toContainText('alarm list');
  await search.fill('zebra');
  await expect(result).toHaveText('No matching lines.');
});

test('Esc leaves the console for a button without a menu, on which a screen reader stops typing', async ({ page }) => {
  await openDrill(page, 'noSpace');
  await prompt(page).press('Escape');
  await expect(page.locator('[data-region="prompt"] button:not([aria-expanded]):focus')).toBeVisible();
});

test('a lost quorum is repaired by a restore on the named members, and the verdict reveals the cluster', async ({ page }) => {
  await openDrill(page, 'quorumLost');
  await expect(page.locator('[data-challenge]')).toContainText('n1’s data directory is n1.etcd.');
  for (const line of [
    'snapshot save s.db --endpoints=n2:2379',
    'fault stop 1,2',
    'rm -rf n1.etcd n2.etcd',
    'for m in n1 n2 n6; do etcdutl snapshot restore s.db --name=$m --initial-advertise-peer-urls=http://$m:2380 ' +
      '--initial-cluster=n1=http://n1:2380,n2=http://n2:2380,n6=http://n6:2380; done',
    'fault start 1,2,6',
  ]) {
    await typeLine(page, line);
    await waitForPrompt(page);
  }
  const runbook = page.getByRole('button', { name: 'On a real cluster' });
  await expect(runbook).toHaveCount(0);
  await advanceBy(page, 3 * SECOND);
  await typeLine(page, 'put /status ok');
  await prompt(page).fill('get /ord');
  await advanceBy(page, SECOND);
  await expect(page.locator('[data-region="task"] [data-challenge="solved"]')).toBeVisible();
  await expect(page.locator('[data-challenge-state]')).toHaveText('Solved');
  await expect(prompt(page)).toBeFocused();

  await test.step('the runbook shows the commands that are tested on a real etcd', async () => {
    await runbook.press('Enter');
    const { steps, guide } = JSON.parse(readFileSync('src/lessons/compiled/drills/quorumLost.json', 'utf8')).challenge.runbook;
    const dialog = page.getByRole('dialog', { name: 'On a real cluster' });
    await expect(dialog.getByRole('link')).toHaveAttribute('href', guide);
    const blocks = await dialog.locator('pre').allTextContents();
    const source: string = steps.flatMap(({ commands }: { commands?: string }) => commands ?? []).join('\n');
    expect(blocks.join('\n')).toBe(source.replace(/^# on .*\n/gm, ''));
    await expect(dialog.getByText(/^on /)).toHaveText(source.match(/(?<=^# )on .*/gm) ?? []);
    await expect(dialog.getByRole('button', { name: 'Copy' })).toHaveCount(blocks.length);
    const pdf = await page.pdf({ format: 'A4' });
    expect(pdf.toString('latin1').match(/\/Type \/Page\b/g)?.length, 'printed pages').toBeGreaterThan(1);
    await page.keyboard.press('Escape');
    await expect(runbook).toBeFocused();
  });
});

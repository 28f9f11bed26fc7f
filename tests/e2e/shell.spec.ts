/**
 * Shell scripts pasted into the built page, under its Content-Security-Policy. Their output is checked in detail without a browser.
 *
 * @covers src/ui/regions/console
 * @covers src/console
 */
import { readFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import { test } from './fixtures.ts';
import {
  advanceBy,
  advanceUntilAnswered,
  consoleLines,
  openPage,
  paste,
  prompt,
  SECOND,
  typeLine,
  waitForPrompt,
} from './helpers.ts';
import { playButton } from './navigation.ts';
import { SLOWEST } from './realTime.ts';

/** Advances time until the console has printed a line. */
async function waitForLine(page: Page, line: string): Promise<void> {
  const printed = async () => {
    await advanceBy(page, SECOND / 2);
    return (await consoleLines(page)).map(({ text }) => text);
  };
  await expect.poll(printed, { intervals: [20] }).toContain(line);
}

/** Runs in the page: the notice about slow playback appears at once, and not after five seconds. */
function skipNoticeDelay(): void {
  const startTimer = window.setTimeout.bind(window);
  const setTimeout = (callback: () => void, delayMs?: number) => startTimer(callback, delayMs === 5_000 ? 0 : delayMs);
  Object.assign(window, { setTimeout });
}

const LOOP = `i=0
while true; do
  i=$((i+1))
  etcdctl put k "turn $i" > /dev/null
  etcdctl get k -w json | jq -r ".kvs[0].value" | base64 -d; echo
  sleep 1
done
`;

test('pasted and typed scripts', async ({ page }) => {
  await openPage(page);
  await advanceUntilAnswered(page);

  await test.step('a tutorial is pasted with its prompts and output', async () => {
    const tutorial = readFileSync(new URL('../shell/testdata/tutorial.txt', import.meta.url), 'utf8');
    await paste(page, tutorial);
    await waitForLine(page, '{...job2}');
    const shown = (await consoleLines(page))
      .filter(({ kind }) => kind !== 'hint')
      .map(({ text }) => text.replace(/^n1 \$ /, 'root@ubuntu:/opt/etcd# ').trimEnd());
    expect(shown).toEqual(tutorial.trimEnd().split('\n'));
  });

  await test.step('a command of several lines can be discarded, and is one entry in the history', async () => {
    await prompt(page).press('Control+l');
    const log = page.getByRole('log');
    for (const line of ['for i in 1 2; do', 'put k$i "turn', '$i"']) await typeLine(page, line);
    await expect(prompt(page)).toHaveAccessibleDescription('for i in 1 2; do put k$i "turn $i"');
    await expect(prompt(page)).toHaveAttribute('placeholder', 'The command continues on this line.');
    await typeLine(page, "put it's");
    await expect(prompt(page)).toHaveAttribute('placeholder', "Type the closing ' to end the string.");
    await page.getByRole('button', { name: 'Discard the command (Ctrl-C)' }).click();
    await expect(log.getByText('for i in 1 2; do')).toHaveText(/\^C$/);
    await prompt(page).press('Control+l');
    await expect(prompt(page)).toBeFocused();
    for (const line of ['for i in 1 2; do', 'put k$i "turn $i"', 'done']) await typeLine(page, line);
    await waitForLine(page, 'OK');
    await waitForPrompt(page);
    expect((await consoleLines(page)).map(({ text }) => text)).toEqual([
      'n1 $ for i in 1 2; do\nput k$i "turn $i"\ndone',
      'OK',
      'OK',
    ]);
    await prompt(page).press('ArrowUp');
    await expect(prompt(page)).toHaveValue('for i in 1 2; do⏎put k$i "turn $i"⏎done');
    await prompt(page).fill('');
  });

  await test.step('a background watch prints events while other commands run', async () => {
    await prompt(page).press('Control+l');
    await paste(page, 'etcdctl watch beside | grep -v PUT &\nsleep 0.2\netcdctl put beside 1\n');
    await waitForLine(page, '1');
    // The job continues while the prompt is free.
    await expect(prompt(page)).not.toHaveAttribute('data-waiting', /./);
    await typeLine(page, 'put beside 2');
    await waitForLine(page, '2');
    await typeLine(page, 'kill %1');
    await waitForLine(page, '[1]+  Terminated              etcdctl watch beside | grep -v PUT');
  });

  await test.step('during a script at a slow fixed speed, the page points to the speed menu', async () => {
    await prompt(page).press('Control+l');
    await page.evaluate(skipNoticeDelay);
    await paste(page, 'while true; do put k v; done\n');
    const notice = page.getByText('use the “Speed” menu beside the clock (now “Fixed speed”).');
    await page.evaluate((speed) => window.etcdscope?.run().setSpeed(speed), SLOWEST);
    await expect(notice).toHaveCount(0);
    await playButton(page).click();
    await expect(notice).toBeVisible();
    await page.evaluate(() => window.etcdscope?.run().setSpeed('auto'));
    await expect(notice).toHaveCount(0);
  });
});

test('a loop prints as it runs, Ctrl-C stops it, and the CSP is not violated', async ({ page }) => {
  await page.addInitScript(() => {
    const refused: string[] = [];
    Object.assign(window, { refused });
    document.addEventListener('securitypolicyviolation', ({ violatedDirective, sample }) =>
      refused.push(`${violatedDirective} ${sample}`),
    );
  });
  const refused = () => page.evaluate<string[]>('window.refused.splice(0)');
  const failed: string[] = [];
  page.on('pageerror', (error) => failed.push(String(error)));
  await openPage(page);
  await advanceUntilAnswered(page);
  // Check that the listener sees violations.
  await page.evaluate(() => document.head.append(Object.assign(document.createElement('script'), { textContent: '1' })));
  await expect.poll(refused).toEqual([expect.stringMatching(/^script-src/)]);
  await paste(page, LOOP);
  await waitForLine(page, 'turn 1');
  await waitForLine(page, 'turn 3');
  await expect(prompt(page)).toHaveAttribute('data-waiting', /./);
  await prompt(page).press('Control+c');
  await expect(prompt(page)).not.toHaveAttribute('data-waiting', /./);
  await advanceBy(page, 5 * SECOND);
  const printed = (await consoleLines(page)).map(({ text }) => text);
  expect(printed).not.toContain('turn 6');
  expect([await refused(), failed]).toEqual([[], []]);
  // The history has the whole loop, which counts on.
  await prompt(page).press('ArrowUp');
  await prompt(page).press('Enter');
  await waitForLine(page, 'turn 6');
});

/**
 * The Raft log shows all of Figure 7, also in an exported image, the values of a partition in full, and start-up as one cell.
 *
 * @covers src/ui/regions/log
 * @covers src/ui/features/imageExport
 */
import { expect, type Page } from '@playwright/test';
import { openImageExport, saveSvg } from './exportedImage.ts';
import { test } from './fixtures.ts';
import {
  advanceUntil,
  inPage,
  leaderOf,
  logCell,
  openPage,
  pauseWhenReady,
  ready,
  setInitialSettings,
  typeLine,
} from './helpers.ts';
import { openConsole, phoneTab, switchLanguage } from './navigation.ts';

async function openFigure7(page: Page): Promise<void> {
  await setInitialSettings(page, { language: 'en', visits: 9 });
  await page.goto('./?scene=figure7');
  await expect(logCell(page, 5, 12)).toHaveAttribute('data-term', '7');
  await ready(page);
}

test('Figure 7', async ({ page }) => {
  await openFigure7(page);

  await test.step('an exported image has the whole log by default, and otherwise the range asked for', async () => {
    const save = page.getByRole('button', { name: 'Save as SVG' });
    /** The indexes in the image, from the log's header row, which is painted last. */
    const exportedIndexes = async () => {
      const [, afterLabel = ''] = (await saveSvg(page)).split('>Index<');
      return [...afterLabel.matchAll(/>(\d+)</g)].map(([, number]) => Number(number));
    };
    await openImageExport(page);
    await page.getByRole('radio', { name: 'Raft log' }).check();
    expect(await exportedIndexes()).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13]); // large cells end with an empty column
    await page.getByRole('textbox', { name: 'From', exact: true }).fill('13');
    await expect(page.getByText('Enter whole numbers from 1 to 12.')).toBeVisible();
    await expect(save).toBeDisabled();
    await page.getByRole('textbox', { name: 'From', exact: true }).fill('9');
    expect(await exportedIndexes()).toEqual([9, 10, 11, 12]);
  });

  await test.step('an export that cannot get its styles says so, and offers no file', async () => {
    const save = page.getByRole('button', { name: 'Save as SVG' });
    await page.route('**/*.css', (route) => route.abort());
    await page.getByRole('radio', { name: 'Whole view' }).check();
    await expect(page.getByRole('dialog').getByRole('alert')).toContainText('could not be created');
    await expect(save).toBeHidden();
    await page.unroute('**/*.css');
    await page.getByRole('radio', { name: 'Raft log' }).check();
    await expect(save).toBeEnabled();
  });

  await page.keyboard.press('Escape');

  await test.step('its cells are large, and stay in place while the leader repairs the logs', async () => {
    const boxes = () => Promise.all([logCell(page, 1, 1).boundingBox(), logCell(page, 7, 10).boundingBox()]);
    const before = await boxes();
    expect(Math.min(before[1]?.width ?? 0, before[1]?.height ?? 0)).toBeGreaterThanOrEqual(30);
    await advanceUntil(page, (run) => run.frame().members.every(({ commitIndex }) => commitIndex === 11));
    await expect(logCell(page, 7, 11)).toHaveAttribute('data-term', '8');
    expect(await boxes()).toEqual(before);
    await inPage(page, (run) => run.seek(1));
  });

  await test.step('Figure 7 shows all its indexes with the console open, and on a phone', async () => {
    const expectWholeLog = async () => {
      await expect(logCell(page, 1, 1)).toBeInViewport({ ratio: 0.99 });
      await expect(logCell(page, 7, 12)).toBeInViewport({ ratio: 0.99 });
    };
    await openConsole(page);
    for (const [width, height] of [
      [1280, 600],
      [1366, 657],
      [1920, 1080],
      [1280, 720],
    ] as const) {
      await page.setViewportSize({ width, height });
      await expectWholeLog();
    }
    await page.setViewportSize({ width: 390, height: 664 });
    await phoneTab(page, 'Log').click();
    await expectWholeLog();
  });
});

test('in free play a row is one line, and the start-up entries are one cell that opens', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 657 });
  await openPage(page);
  const first = await logCell(page, 1, 14).boundingBox();
  const second = await logCell(page, 2, 14).boundingBox();
  expect((second?.y ?? 0) - (first?.y ?? 0)).toBe(26);
  await expect(logCell(page, 1, 14).getByText('color=red')).toBeInViewport({ ratio: 0.99 });
  const startUp = page.getByRole('grid', { name: 'Raft log' }).getByRole('button', { name: 'start-up' });
  await expect(startUp).toHaveCount(5);
  await startUp.first().click();
  await expect(logCell(page, 1, 6)).toContainText('no-op');
  await page.getByRole('button', { name: 'Latest', exact: true }).click();
  await expect(page.getByRole('columnheader', { name: '1–12' })).toBeVisible();
});

test('the writes on both sides of a partition can be read in full', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await openPage(page, { presentation: true });
  await expect(
    page.locator('[data-region="viewTabs"] :is(button, [role="slider"]):not(fieldset *)'),
    'zoom and Maximize',
  ).toHaveCount(2);
  await openConsole(page);
  for (const [members, language] of [
    [3, 'en'],
    [5, 'zh'],
    [7, 'en'],
  ] as const) {
    await page.setViewportSize({ width: 1280, height: 720 });
    if (members > 3) await switchLanguage(page, language);
    await page.evaluate(`etcdscope.open({ scenario: { members: ${members}, seed: 1 } }).pause()`);
    await pauseWhenReady(page);
    await advanceUntil(page, (run) => run.frame().members.every(({ leader, commitIndex }) => leader > 0 && commitIndex > 0));
    const old = (await leaderOf(page)).leader;
    const others = Array.from({ length: members }, (_, at) => at + 1).filter((member) => member !== old);
    const links = others.flatMap((member) => [[old, member] as const, [member, old] as const]);
    await inPage(page, (run, cut) => run.act({ type: 'cut', cause: 'hand', links: cut }), links);
    await typeLine(page, `--endpoints=n${old}:2379 --command-timeout=1s put abcdef uvwxyz`);
    await advanceUntil(
      page,
      (run, member) => run.frame().members.some(({ role, ordinal }) => role === 'leader' && ordinal !== member),
      { arg: old },
    );
    await typeLine(page, `--endpoints=n${(old % members) + 1}:2379 put abcdef mnopqr`);
    await advanceUntil(page, (run) =>
      [...run.frame().texts.values()].some(({ value, index }) => value === 'mnopqr' && index <= run.frame().highestCommitIndex),
    );
    for (const [width, height] of [
      [1280, 720],
      [1920, 1080],
    ] as const) {
      await page.setViewportSize({ width, height });
      for (const [text, count] of [
        ['abcdef=uvwxyz', 1],
        ['abcdef=mnopqr', members - 1],
      ] as const) {
        const texts = page.locator('td[data-index]').getByText(text, { exact: true });
        await expect(texts).toHaveCount(count);
        await expect(texts.first()).toBeInViewport({ ratio: 0.99 });
        await expect(texts.last()).toBeInViewport({ ratio: 0.99 });
        const isLegible = (each: Element) =>
          each.scrollWidth <= each.clientWidth && Number.parseFloat(getComputedStyle(each).fontSize) >= 16;
        expect(await texts.last().evaluate(isLegible)).toBe(true);
      }
    }
  }
});

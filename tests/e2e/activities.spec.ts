/**
 * Each activity shows its own banner or header and no other, also after a reload. tests/ui/session/transitions.test.ts has every
 * activity.
 *
 * @covers src/ui/app/ActivityViews.tsx
 * @covers src/ui/app/resumeActivity.ts
 * @covers src/ui/learn/scenes
 */
import { expect, type Page } from '@playwright/test';
import { test } from './fixtures.ts';
import { drop, inPage, openUnseeded, pauseWhenReady, ready, replacing, typeLine } from './helpers.ts';
import { backToLessonButton, openFromCatalog, openTutorialRow, phoneTab } from './navigation.ts';

const FILE = JSON.stringify({ format: 'etcdscope run 1', scenario: { members: 1 }, place: { at: 3 } });
const HEADERS = {
  lesson: '[data-lesson] [data-action="leaveLesson"]',
  tutorial: '[data-region="tutorial"]',
  scene: '[data-region="sceneTask"]',
};

const OPEN = {
  lesson: (page: Page) => openFromCatalog(page, 'L05'),
  tutorial: (page: Page) => openTutorialRow(page, 53),
  scene: (page: Page) => openFromCatalog(page, 'fullStore'),
  file: (page: Page) => drop(page, 'a.json', Buffer.from(FILE)),
};

async function expectOnly(page: Page, name: string): Promise<void> {
  for (const [other, header] of Object.entries(HEADERS))
    if (other === name) await expect(page.locator(header)).toBeInViewport();
    else await expect(page.locator(header)).toHaveCount(0);
}

async function open(page: Page, name: keyof typeof OPEN): Promise<void> {
  await replacing(page, () => OPEN[name](page));
  await expectOnly(page, name);
}

async function expectAfterReload(page: Page, name: string): Promise<void> {
  await page.reload();
  await pauseWhenReady(page);
  await expectOnly(page, name);
}

async function startOwnRun(page: Page): Promise<void> {
  await openUnseeded(page);
  await inPage(page, (run) => run.act({ type: 'crash', member: 5 }));
}

async function returnToOwnRun(page: Page): Promise<void> {
  // The button names its earlier target until the recent runs have been read again.
  await page.getByRole('button', { name: 'Back to my cluster · Five members' }).click();
  await expect.poll(() => inPage(page, (run) => run.scenario.members)).toBe(5);
  await expectOnly(page, 'own');
}

test("an activity ends the one before, survives a reload, and leads back to the user's run", async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 657 });
  await startOwnRun(page);
  for (const name of ['lesson', 'scene', 'tutorial'] as const)
    await test.step(name, async () => {
      await open(page, name);
      await expectAfterReload(page, name);
    });
  await test.step('a file ends a lesson', async () => {
    await open(page, 'lesson');
    await open(page, 'file');
    await expectAfterReload(page, 'file');
  });
  await test.step('Back and Forward', async () => {
    for (const name of ['lesson', 'tutorial', 'scene']) {
      await page.goBack();
      await expectOnly(page, name);
    }
    for (const name of ['tutorial', 'lesson', 'file']) {
      await page.goForward();
      await expectOnly(page, name);
    }
  });
  await returnToOwnRun(page);
});

test('on a phone, the header of each activity is in view, whichever tab was open', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await startOwnRun(page);
  await phoneTab(page, 'Store').click();
  for (const name of ['lesson', 'scene', 'tutorial'] as const) await open(page, name);
  await expectAfterReload(page, 'tutorial');
  for (const name of ['lesson', 'file'] as const) await open(page, name);
  await returnToOwnRun(page);
});

for (const query of ['?', '?seed=7&'])
  test(`Back leads from ${query}lesson=L05 to the student's branch of L01, and Forward returns`, async ({ page }) => {
    const expectLesson = (id: string) =>
      page.waitForFunction((text) => JSON.parse(sessionStorage.getItem('etcdscope.tab.state') ?? '{}').lesson?.id === text, id);
    const typed = () =>
      inPage(page, (run) => run.journal().filter(({ action }) => action.type === 'call' && action.text.includes('mine')));
    await openUnseeded(page, `./${query}lesson=L01`);
    await expectLesson('L01');
    await page.locator('[data-action="takeOver"]').click();
    await typeLine(page, 'put mine 1');
    await expect.poll(typed).toHaveLength(1);
    await ready(page);
    await page.goto(`./${query}lesson=L05`);
    await expectLesson('L05');
    await page.goBack();
    await expectLesson('L01');
    await expect(backToLessonButton(page)).toBeVisible();
    await expect.poll(typed).toHaveLength(1);
    await page.goForward();
    await expectLesson('L05');
    await expectOnly(page, 'lesson');
  });

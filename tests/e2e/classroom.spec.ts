/**
 * A class in two windows: the presentation without controls, and the presenter's notes. Votes are counted before and after a
 * discussion; both windows are reloaded, and the notes are closed.
 *
 * @covers src/ui/learn/classroom
 */
import { readFileSync } from 'node:fs';
import { expect, type Locator } from '@playwright/test';
import { encodeRunLink, readRunFile } from '../../src/runs/index.ts';
import { test } from './fixtures.ts';
import { inPage, openUnseeded } from './helpers.ts';
import { chooseClusterSize, menuButton, openClassSetup } from './navigation.ts';

test('the notes window controls the presentation, which shows no controls', async ({ page }) => {
  const run = readRunFile(readFileSync(new URL('../recorded/runs/marks.etcdscope.json', import.meta.url), 'latin1'));
  if (!run.ok) throw new Error('the recorded run is invalid');
  const link = encodeRunLink(run.value.run);
  if (!link.ok) throw new Error('the run does not fit in a link');
  await openUnseeded(page, `./#run=${link.value}`);
  await expect(page.getByRole('heading', { name: 'n3 is stopped. Does a write work?' })).toBeVisible();
  await inPage(page, (run) => run.setSpeed(10));
  await openClassSetup(page);
  const opening = page.waitForEvent('popup');
  await page.getByRole('button', { name: 'Start with speaker notes' }).click();
  const notes = await opening;
  await notes.getByRole('spinbutton', { name: 'Class length in minutes' }).fill('90');

  await test.step('the remote blanks the projector from the notes', async () => {
    const blank = 'The screen is blank. Press any key to return.';
    await notes.getByRole('button', { name: 'Reveal' }).press('b');
    await expect(page.getByRole('dialog', { name: blank })).toBeVisible();
    await expect(notes.getByText(blank)).toBeVisible();
    await notes.keyboard.press('Enter');
    await expect(page.getByRole('dialog')).toBeHidden();
    await expect(notes.getByText(blank)).toBeHidden();
  });

  await test.step('F5 and Esc in the notes enter and leave the projector’s full screen', async () => {
    await notes.keyboard.press('F5');
    await expect(page.locator(':fullscreen')).toHaveCount(1);
    await notes.keyboard.press('Escape');
    await expect(page.locator(':fullscreen')).toHaveCount(0);
  });

  // Only the notes show the answer and its explanation.
  await expect(notes.getByText('Two of three are a majority.')).toBeVisible();
  await expect(notes.getByText('90 min left')).toBeVisible();
  await expect(notes.getByText('One of three decides nothing.')).toBeVisible();
  await expect(page.getByText('Two of three are a majority.')).toBeHidden();
  for (const name of ['Play', 'Replay', 'Theme', 'Keys']) await expect(page.getByRole('button', { name })).toHaveCount(0);

  // Vote, discuss, vote again.
  const first = notes.getByLabel('Votes', { exact: true });
  const second = notes.getByLabel('Votes after discussion');
  await expect(first).toHaveAttribute('placeholder', /such as 12 5$/);
  await first.fill('5 12 1');
  await first.press('Enter');
  await expect(notes.getByText('More numbers than answers.')).toBeVisible();
  await first.fill('5 12');
  await first.press('Enter');
  const votes = page.getByRole('figure', { name: 'Show of hands' });
  await expect(votes.getByRole('listitem')).toHaveText(['AYes5', 'BNo12']);
  await second.fill('15 2');
  await second.press('Enter');
  await expect(votes.getByRole('listitem')).toHaveText(['AYes515', 'BNo122']);

  // The notes keep their state after a reload.
  await notes.reload();
  await expect(second).toHaveValue('15 2');
  await notes.getByRole('button', { name: 'Reveal' }).click();
  await expect(page.getByText('Two of three are a majority.')).toBeVisible();
  await notes.keyboard.press('PageDown');
  await expect(page.getByRole('heading', { name: 'One of three decides nothing.' })).toBeVisible();
  await expect(notes.getByText('2 of 3')).toBeVisible();
  await notes.getByRole('button', { name: 'Back' }).click();
  await expect(votes).toBeVisible();

  // So does the presentation, which offers a way out once the notes are closed.
  await page.reload();
  await expect(votes.getByRole('listitem')).toHaveText(['AYes515', 'BNo122']);
  await notes.close();
  await page.getByRole('button', { name: 'End class' }).click();
  await expect(menuButton(page, 'view')).toBeVisible();
  await expect(page.locator('html')).toHaveAttribute('data-mode', 'desktop');
});

test('PageDown alone goes through a lesson, past its question and on to the next lesson', async ({ page }) => {
  await openUnseeded(page, './');
  await chooseClusterSize(page, 7);
  await page.keyboard.press('Control+k');
  await page.keyboard.type('my lessons');
  await page.locator('[data-command="teach/myLessons"]').click();
  await expect(page.getByRole('region', { name: 'My lessons' })).toContainText('No lessons yet.');
  await page.keyboard.press('Escape');
  await openClassSetup(page);
  await page.getByRole('combobox', { name: 'Present' }).selectOption('L01');
  await page.getByRole('button', { name: 'Start class' }).click();
  const lesson = page.locator('[data-lesson][data-step]');
  await expect(lesson).toHaveAttribute('data-lesson', 'L01');
  const advanceTo = async (target: Locator) => {
    const advance = async () => (await target.isVisible()) || page.keyboard.press('PageDown');
    await expect.poll(advance, { intervals: [100] }).toBe(true);
  };
  await expect(page.getByRole('button', { name: 'End class' }), 'at a stop that hides the console').toBeInViewport({ ratio: 1 });

  await test.step('the votes are beside the picture', async () => {
    await inPage(page, (run) => run.advanceTo(run.state().annotations.marks.find(({ type }) => type === 'question')?.at ?? 0));
    await page.getByLabel('Votes', { exact: true }).fill('5 12');
    await page.keyboard.press('Enter');
    const votes = page.getByRole('figure', { name: 'Show of hands' });
    await expect(votes).toBeInViewport({ ratio: 1 });
    const stage = await page.locator('[data-region="stage"]').boundingBox();
    expect(await votes.evaluate((figure) => figure.getBoundingClientRect().right)).toBeLessThanOrEqual(stage?.x ?? 0);
  });

  await advanceTo(page.locator('[data-marked="end"]'));
  await expect(page.locator('[data-action="nextInLesson"]'), 'starts the challenge').toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(lesson).not.toHaveAttribute('data-lesson', 'L01');

  await test.step('F5 and Esc enter and leave full screen', async () => {
    await page.keyboard.press('Shift+F5');
    await expect(page.locator(':fullscreen')).toHaveCount(1);
    await page.keyboard.press('Escape');
    await expect(page.locator(':fullscreen')).toHaveCount(0);
  });

  await test.step('after a reload, End class returns to the teacher’s cluster', async () => {
    await page.reload();
    await expect(lesson).toBeVisible();
    await page.getByRole('button', { name: 'End class' }).click();
    await expect(page.locator('[data-stage-member]')).toHaveCount(7);
    await expect(lesson).toBeHidden();
  });
});

test('a step’s action is named on one button', async ({ page }) => {
  await openUnseeded(page);
  await openClassSetup(page);
  await page.getByRole('dialog').getByRole('combobox').selectOption('L05');
  await page.locator('[data-action="startClass"]').click();
  await expect(page.locator('[data-lesson="L05"]')).toHaveAttribute('data-where', 'step');
  const forward = page.locator('[data-has-notes] button').first();
  await expect(forward).toHaveText('Next');
  await expect(page.getByRole('button', { name: 'Crash n1', exact: true })).toHaveCount(1);
});

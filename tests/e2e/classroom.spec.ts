/**
 * A class in two windows: the hall, large and without controls, and the teacher's notes. Hands are counted, discussed and counted again; the
 * notes are loaded anew and closed in the middle.
 */
import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { encodeRunLink, readRunFile } from '../../src/runs/index.ts';
import { inPage, openPlainly } from './helpers.ts';

test('a teacher leads from the notes, and the hall sees no controls', async ({ page }) => {
  const run = readRunFile(readFileSync(new URL('../recorded/runs/marks.etcdscope.json', import.meta.url), 'latin1'));
  if (!run.ok) throw new Error('the recorded run is one');
  const link = encodeRunLink(run.value.run);
  if (!link.ok) throw new Error('it has room in a link');
  await openPlainly(page, `./#run=${link.value}`);
  await expect(page.getByRole('heading', { name: 'n3 is stopped. Does a write work?' })).toBeVisible();
  await inPage(page, (run) => run.setPace(10));
  await page.getByRole('button', { name: 'Theme' }).click();
  await page.getByRole('menuitem', { name: 'In class' }).click();
  await page.getByRole('spinbutton', { name: 'Minutes that you have' }).fill('90');
  const opening = page.waitForEvent('popup');
  await page.getByRole('button', { name: 'Open the notes' }).click();
  const notes = await opening;

  // The answer and its reason are there, and not in the hall.
  await expect(notes.getByText('Two of three are a majority.')).toBeVisible();
  await expect(notes.getByText('90 min left')).toBeVisible();
  await expect(notes.getByText('One of three decides nothing.')).toBeVisible();
  await expect(page.getByText('Two of three are a majority.')).toBeHidden();
  for (const name of ['Play', 'Show again', 'Theme', 'Keys']) await expect(page.getByRole('button', { name })).toHaveCount(0);

  // Vote, discuss, vote again.
  const [first, second] = [notes.getByLabel('Hands, counted'), notes.getByLabel('Hands after the discussion')];
  await first.fill('5 12 1');
  await first.press('Enter');
  await expect(notes.getByText('More numbers than answers.')).toBeVisible();
  await first.fill('5 12');
  await first.press('Enter');
  const hands = page.getByRole('figure', { name: 'Show of hands' });
  await expect(hands.getByRole('listitem')).toHaveText(['AYes5', 'BNo12']);
  await second.fill('15 2');
  await second.press('Enter');
  await expect(hands.getByRole('listitem')).toHaveText(['AYes515', 'BNo122']);

  // Loaded anew, the notes know everything.
  await notes.reload();
  await expect(second).toHaveValue('15 2');
  await notes.getByRole('button', { name: 'Reveal' }).click();
  await expect(page.getByText('Two of three are a majority.')).toBeVisible();
  await notes.keyboard.press('PageDown');
  await expect(page.getByRole('heading', { name: 'One of three decides nothing.' })).toBeVisible();
  await expect(notes.getByText('2 of 3')).toBeVisible();
  await notes.getByRole('button', { name: 'Back' }).click();
  await expect(hands).toBeVisible();

  // So does the hall, and without notes there is a way out.
  await page.reload();
  await expect(hands.getByRole('listitem')).toHaveText(['AYes515', 'BNo122']);
  await notes.close();
  await page.getByRole('button', { name: 'End the class' }).click();
  await expect(page.getByRole('button', { name: 'Theme' })).toBeVisible();
  await expect(page.locator('html')).toHaveAttribute('data-mode', 'desk');
});

/**
 * Notes and questions on a run: added by keyboard, shared in a link and kept after a reload. Playback pauses at each of them.
 *
 * @covers src/ui/regions/annotations
 */

import { readFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { expect, type Page } from '@playwright/test';
import { resetBrowser, test } from './fixtures.ts';
import { advanceBy, drop, inPage, openUnseeded, ready, SECOND, storedValue } from './helpers.ts';
import { actionButton, linkField, openShare, tabName, toasts, undoButton } from './navigation.ts';
import { pointersOf } from './pointers.ts';

/** Adds a note at the playhead. */
async function addNote(page: Page, text: string): Promise<void> {
  await page.keyboard.press('m');
  await page.getByRole('textbox', { name: 'Note' }).fill(text);
  await page.keyboard.press('Enter');
  await expect(page.getByRole('heading', { name: text })).toBeVisible();
}

const playhead = (page: Page) => inPage(page, (run) => run.playhead());

test('a question is added by keyboard, shared in a link, and answered in another browser', async ({ page }) => {
  await openUnseeded(page);
  await page.keyboard.press('m');
  await expect(page.getByRole('textbox', { name: 'Note' })).toBeFocused();
  await page.keyboard.type('Who leads next?');
  await page.getByRole('checkbox', { name: 'Multiple-choice question' }).press('Space');
  // A question without answers is not saved.
  await page.getByRole('textbox', { name: 'Question' }).press('Enter');
  await expect(page.getByText('A question needs at least two answers')).toBeVisible();
  await page.getByRole('textbox', { name: 'Answer A' }).fill('n1');
  await page.getByRole('textbox', { name: 'Explanation for A' }).fill('Its log is behind.');
  await page.getByRole('textbox', { name: 'Answer B' }).fill('n2');
  await page.getByRole('checkbox', { name: 'B is correct' }).press('Space');
  await page.getByRole('textbox', { name: 'Answer B' }).press('Enter');
  await expect(page.getByRole('heading', { name: 'Who leads next?' })).toBeVisible();
  await openShare(page);
  const link = await linkField(page).inputValue();

  await resetBrowser(page);
  await openUnseeded(page, link);
  await expect(page.getByRole('heading', { name: 'Who leads next?' })).toBeVisible();
  // The page's explanation could give the answer away.
  const now = page.locator('[data-now]');
  await expect(now).toBeHidden();
  await openShare(page);
  await page.getByRole('button', { name: 'Export image' }).click();
  await expect(page.getByRole('dialog').getByRole('img')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toBeHidden();
  await page.getByRole('button', { name: 'A n1' }).click();
  await expect(page.getByText('Its log is behind.')).toBeVisible();
  await expect(now).toBeHidden();
  await page.keyboard.press('b');
  await expect(page.getByText('Correct.', { exact: true })).toBeVisible();
  await expect(now).toBeVisible();

  await test.step('a note opens the Store, and an image has its chart', async () => {
    await advanceBy(page, SECOND / 4);
    await page.getByRole('button', { name: 'Add a note or question' }).click();
    await page.getByRole('textbox', { name: 'Note' }).fill('Two keys.');
    await page.getByRole('checkbox', { name: 'Show the Store' }).check();
    await page.getByRole('button', { name: 'Save' }).click();
    await expect(page.locator('[data-region="store"]')).toBeVisible();
    await openShare(page);
    await page.getByRole('button', { name: 'Export image' }).click();
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name: 'Save as SVG' }).click(),
    ]);
    expect(await readFile(await download.path(), 'utf8')).toMatch(/>Raft index<.*>version 1</s);
  });
});

test('playback pauses at a note, also after a reload; notes can be moved and deleted, with Undo', async ({ page }) => {
  await openUnseeded(page);
  // A note is at the last instant that has been simulated.
  const first = (await playhead(page)) - 1;
  await page.getByRole('button', { name: 'Add a note or question' }).click();
  await page.getByRole('textbox', { name: 'Note' }).fill('Here it begins.');
  await page.getByRole('button', { name: 'Save' }).click();
  await advanceBy(page, SECOND / 4);
  await addNote(page, 'Here it ends.');
  const second = (await playhead(page)) - 1;
  await ready(page);
  expect(await storedValue(page, 'etcdscope', 'places', await tabName(page))).toHaveProperty('about.marks.length', 2);
  await page.reload();
  await ready(page);
  await expect(page.getByRole('heading', { name: 'Here it ends.' })).toBeVisible();

  await advanceBy(page, SECOND / 4);
  await expect(page.getByRole('heading', { name: 'Here it ends.' })).toBeHidden();
  await page.keyboard.press('PageUp');
  await expect(page.getByRole('heading', { name: 'Here it ends.' })).toBeVisible();
  await page.keyboard.press('PageUp');
  await expect(page.getByRole('heading', { name: 'Here it begins.' })).toBeVisible();
  expect(await playhead(page)).toBe(first);
  await inPage(page, (run) => run.setSpeed(1));
  await page.keyboard.press('Space');
  await expect(page.getByRole('heading', { name: 'Here it ends.' })).toBeVisible();
  expect(await inPage(page, (run) => [run.playhead(), run.state().playing])).toEqual([second, false]);

  await test.step('after an action at a note, a button leads back to the later notes', async () => {
    await page.keyboard.press('PageUp');
    await actionButton(page, 'stopLeader').click();
    await page.getByRole('button', { name: 'Back to the notes' }).press('Enter');
    await expect(page.getByRole('heading', { name: 'Here it begins.' })).toBeVisible();
    await expect(page.getByRole('button', { name: 'Back to the notes' })).toBeHidden();
    await page.keyboard.press('PageDown');
    await expect(page.getByRole('heading', { name: 'Here it ends.' })).toBeVisible();
  });

  // Cancel a drag. Then drag it to another time, and undo.
  const mark = page.getByRole('navigation', { name: 'Notes and questions' }).getByRole('button').first();
  const box = await mark.boundingBox();
  if (box === null) throw new Error('the note has no box');
  const pullMark = async () => {
    await page.mouse.move(box.x + 8, box.y + 8);
    await page.mouse.down();
    await page.mouse.move(box.x - 100, box.y + 8, { steps: 4 });
  };
  const beforeDrag = await playhead(page);
  await pullMark();
  await page.keyboard.press('Escape');
  await page.mouse.up();
  await expect.poll(() => mark.boundingBox()).toEqual(box);
  expect(await playhead(page)).toBe(beforeDrag);
  await pullMark();
  await page.mouse.up();
  await expect(page.getByRole('heading', { name: 'Here it begins.' })).toBeVisible();
  expect(await playhead(page)).toBeLessThan(first);
  await page.keyboard.press('Control+z');
  await expect(page.getByRole('heading', { name: 'Here it begins.' })).toBeHidden();
  // A pen that slips has still tapped the note, and does not move it.
  const { pen } = await pointersOf(page);
  await pen.down({ x: box.x + 8, y: box.y + 4 });
  await pen.move({ x: box.x + 14, y: box.y + 10 });
  await pen.up();
  await expect.poll(() => playhead(page)).toBe(first);
  await expect(mark).toHaveAttribute('data-time', String(first));
  // Delete it, and undo.
  await page.keyboard.press('m');
  await page.getByRole('button', { name: 'Delete' }).click();
  await expect(page.getByRole('heading', { name: 'Here it begins.' })).toBeHidden();
  await undoButton(page).click();
  await expect(page.getByRole('heading', { name: 'Here it begins.' })).toBeVisible();

  await test.step('the notes before and after an action each have a pin', async () => {
    await page.keyboard.press('l');
    await addNote(page, 'All are up.');
    await actionButton(page, 'stopLeader').click();
    await page.keyboard.press('ArrowRight');
    await expect(page.getByRole('heading', { name: 'All are up.' })).toBeHidden();
    await addNote(page, 'One is down.');
    await page.getByRole('button', { name: 'All are up.' }).click();
    await expect(actionButton(page, 'stopLeader')).toBeEnabled();
    await page.getByRole('button', { name: 'One is down.' }).click();
    await expect(actionButton(page, 'stopLeader')).toBeDisabled();
  });
});

test('a run that diverges from its saved digests says from when', async ({ page }) => {
  const file = readFileSync(new URL('../recorded/runs/marks.etcdscope.json', import.meta.url), 'utf8');
  await openUnseeded(page);
  await drop(page, 'same.etcdscope.json', Buffer.from(file));
  await expect(page.getByRole('heading', { name: 'n3 is stopped. Does a write work?' })).toBeVisible();
  await ready(page);
  await expect(toasts(page)).not.toContainText('differently');
  // As if saved by a release that had another result at six seconds.
  const other = file.replace(/("at": 6, "digest": "1:)\w{4}/, '$10000');
  expect(other).not.toBe(file);
  await drop(page, 'other.etcdscope.json', Buffer.from(other));
  await expect(toasts(page)).toContainText('After 00:04.250 this run differs from the saved one');
  // The same for an autosaved run that is reloaded with another engine.
  await page.addInitScript(() => {
    const tail = JSON.parse(sessionStorage.getItem('etcdscope.tail') ?? '{}');
    tail.place.meant = { engine: 'another', digests: [{ at: 4_000_000, digest: '1:0' }] };
    sessionStorage.setItem('etcdscope.tail', JSON.stringify(tail));
  });
  await page.reload();
  await expect(toasts(page)).toContainText('This run differs from the saved one');
});

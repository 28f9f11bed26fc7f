/**
 * Homework from start to end: a teacher sets it, a student answers and hands in, and the teacher grades the file.
 *
 * @covers src/ui/learn/assignments
 */
import { readFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import { test } from './fixtures.ts';
import { advanceBy, drop, inPage, openUnseeded, replacing, SECOND } from './helpers.ts';
import { builtInLesson, serveReleasedLesson } from './lessonFixtures.ts';
import { chooseMenuItem, linkField } from './navigation.ts';
import { slowDownPlayback } from './realTime.ts';

const QUESTION = 'Is <b>2</b> of 4 a quorum?';
const NAME = '<i>Li</i> 雷';

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });

test('set homework, answer it, hand it in and grade it', async ({ page }) => {
  await slowDownPlayback(page);
  await openUnseeded(page);
  await serveReleasedLesson(page, 'L05');
  const link = await test.step('the teacher makes the link', async () => {
    await chooseMenuItem(page, 'teach', 'assignments');
    await page.getByRole('textbox', { name: 'Title' }).fill('Week 3');
    await expect(page.getByRole('dialog')).toContainText('Students can start over, which erases their first answers.');
    await page.getByText('Lessons and their challenges').click();
    await page.getByRole('checkbox', { name: /^The leader crashes/ }).check();
    await page.getByRole('checkbox', { name: 'Challenge: The leader crashes' }).check();
    await page.getByText('Your own questions').click();
    await button(page, 'Add a question').click();
    await page.getByRole('textbox', { name: 'Question 1' }).fill(QUESTION);
    await page.getByRole('textbox', { name: 'Answer A', exact: true }).fill('Yes');
    await page.getByRole('textbox', { name: 'Answer B', exact: true }).fill('No');
    await page.getByRole('group', { name: 'Question 1' }).getByRole('checkbox').nth(1).check();
    await page.getByText('Questions about logs').click();
    await button(page, 'Open the log editor').click();
    await page.getByRole('textbox', { name: 'Logs as text' }).fill('1 1 / 1 / -');
    await page.getByRole('checkbox', { name: 'Can they occur?' }).uncheck();
    await page.getByRole('checkbox', { name: 'Highest safe index' }).uncheck();
    await button(page, 'Add to assignment').click();
    await expect(page.getByText('The draft has 1 question about logs.')).toBeVisible();
    await button(page, 'Open the draft').click();
    await expect(page.getByText(`4 tasks, about ${builtInLesson('L05').minutes + 7} min`)).toBeVisible();
    await button(page, 'Create link').click();
    return new URL(await linkField(page).inputValue()).hash;
  });

  const answers = page.getByRole('group', { name: 'Answers' });
  await test.step('nothing gives the answer away before the student commits', async () => {
    await page.evaluate((hash) => location.assign(hash), link);
    await expect(page.getByRole('dialog', { name: 'Week 3' }), 'no other cluster is shown').toHaveAttribute('data-hides-page');
    await button(page, 'Start · Lesson: The leader crashes').click();
    await button(page, 'Skip').click();
    await expect(answers).toBeVisible();
    const questionTime = await inPage(page, (run) => run.playhead());
    await page.keyboard.press('m');
    await page.keyboard.press('Shift+ArrowRight');
    await expect.poll(() => inPage(page, (run) => [run.playhead(), run.live() > run.playhead()])).toEqual([questionTime, true]);
    expect(await inPage(page, (run) => JSON.stringify(run.state().annotations))).not.toMatch(/timeout|isRight/);
    await expect(page.locator('[data-region="writer"], [data-action="mark"]')).toHaveCount(0);
    await page.keyboard.press('/');
    await page.locator('[data-region="prompt"] input').fill('put a 1');
    await page.keyboard.press('Enter');
    await page.locator('[data-where="branch"]').waitFor();
    await button(page, 'Detailed').click();
    await expect(page.locator('[data-region="changes"]')).toBeEmpty();
    await button(page, 'Back to the lesson').click();
    await answers.getByRole('button', { name: /one missed heartbeat/ }).click();
    await button(page, 'Skip').click();
    await expect(page.getByRole('listitem').filter({ hasText: 'randomized election timeout' })).toBeVisible();
  });

  const file = await test.step('the first answer stands after the link is opened again; the student hands in', async () => {
    await page.evaluate((hash) => history.replaceState(null, '', hash), link);
    await page.reload();
    await button(page, 'Open · Lesson: The leader crashes').click();
    await expect(page.getByRole('listitem').filter({ hasText: 'networks drop packets' })).toBeVisible();
    await button(page, 'Back').click();
    await expect(answers.getByRole('button', { pressed: true })).toHaveText(/one missed heartbeat/);
    await expect(answers.getByRole('button', { disabled: false })).toHaveCount(0);

    await button(page, 'Tasks').click();
    await button(page, 'Start · Challenge: The leader crashes').click();
    await expect(page.locator('[data-challenge="open"]')).toBeVisible();
    await page.locator('[data-stage-member="3"]').click();
    await page.getByRole('menuitem', { name: /Transfer leadership here/ }).click();
    await advanceBy(page, SECOND);
    await button(page, 'Back to the tasks').click();

    await expect(page.getByRole('row', { name: 'S1 1 1' })).toBeVisible();
    await button(page, 'B S2').click();
    await page.keyboard.press('a');
    await button(page, 'Hand in…').click();
    await expect(page.getByText('Selected but not submitted.')).toBeVisible();
    await page.getByRole('dialog').getByRole('button', { name: 'Back to the tasks' }).click();
    await button(page, 'Submit answer').last().click();

    await button(page, 'Hand in…').click();
    await expect(page.getByRole('list', { name: /^Still open/ }).getByRole('listitem')).toHaveText([
      new RegExp(QUESTION.slice(0, -1)),
    ]);
    await page.getByRole('dialog').getByRole('button', { name: 'Back to the tasks' }).click();
    await button(page, 'B No').click();
    await button(page, 'Submit answer').click();
    await button(page, 'Hand in…').click();
    await expect(page.getByRole('textbox', { name: 'Your name' })).toBeFocused();
    await page.keyboard.type(`${NAME}\n`);
    const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Save as file').click()]);
    await page.keyboard.press('Escape');
    await replacing(page, () => button(page, 'Leave the assignment').click());
    return { name: download.suggestedFilename(), data: readFileSync(await download.path()) };
  });

  await test.step('the teacher drops the file, reads the table and opens the run', async () => {
    await drop(page, file.name, file.data);
    const row = page.getByRole('row').filter({ has: page.getByRole('rowheader', { name: NAME }) });
    await expect(row.getByRole('cell')).toContainText(['1/1', '2/3', '0/1', /passed/i, '1/1', '1/1']);
    await row.getByRole('button').click();
    await expect(page.locator('[data-region="gradingBar"]')).toContainText(NAME);
    await expect(page.locator('[data-challenge="solved"]')).toBeVisible();
  });
});

test('exercises are drawn from a name that stays fixed, and their first answers are graded', async ({ page }) => {
  await openUnseeded(page);
  // Chromium grants persistent storage to a site that earlier tests have used much.
  await page.evaluate(() => void Object.assign(navigator.storage, { persist: async () => false, persisted: async () => false }));
  await chooseMenuItem(page, 'teach', 'assignments');
  await page.getByRole('textbox', { name: 'Title' }).fill('Votes');
  await page.getByText('Practice exercises').click();
  await page.getByRole('checkbox', { name: 'Granting a vote' }).check();
  await page.getByRole('textbox', { name: 'Number of exercises' }).fill('2');
  await button(page, 'Create link').click();
  await button(page, 'Open as a student').click();

  const name = page.getByRole('textbox', { name: 'Your name' });
  const answer = async (letter: string) => {
    await page.locator(`[data-exercise] [data-answer="${letter}"]`).click();
    await expect(page.locator('[data-result]')).toBeVisible();
    return (await page.locator('[data-answer][data-verdict="wrong"]').count()) === 0 ? 1 : 0;
  };
  await expect(page.getByText('The browser may delete stored data')).toBeVisible();
  await button(page, 'Start · Practice: 2 exercises').click();
  await expect(name).toBeFocused();
  await name.fill(NAME);
  await name.press('Enter');
  const first = await answer('A');
  await page.getByRole('button', { name: 'Lesson to take first' }).click();
  await expect(page.locator('[data-lesson="L08"]')).toBeVisible();

  await page.reload();
  await button(page, 'Tasks').click();
  await button(page, 'Continue · Practice: 2 exercises').click();
  await expect(page.getByText(`Exercise 2 of 2 for ${NAME}`)).toBeVisible();
  const score = `${first + (await answer('B'))}/2`;
  await button(page, 'Previous').click();
  await expect(page.locator('[data-answer="A"]')).toHaveAttribute('aria-pressed', 'true');
  await page.getByRole('dialog').getByRole('button', { name: 'Tasks', exact: true }).click();
  await button(page, 'Hand in…').click();
  await expect(name).not.toBeEditable();
  const link = await linkField(page).inputValue();
  await page.keyboard.press('Escape');

  await page.evaluate((hash) => location.assign(hash), new URL(link).hash);
  const row = page.getByRole('row').filter({ has: page.getByRole('rowheader', { name: NAME }) });
  await expect(row.getByRole('cell')).toContainText(['–', score, score]);
  await expect(page.locator('#results-note')).not.toContainText('Click a verdict');
});

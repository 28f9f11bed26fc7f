/**
 * One assignment in two tabs, checked against a model, and with storage that is full or blocked. progressStore.test.ts tries more
 * orders.
 *
 * @covers src/ui/learn/assignments
 */
import { expect, type Page } from '@playwright/test';
import { type Assignment, challengeItem, encodeDocumentLink, readDocuments } from '../../src/assignments/index.ts';
import { below, createPrng, utf8Encode } from '../../src/base/index.ts';
import { releasedLesson } from '../released/course.ts';
import { seedsOf } from '../scale.ts';
import { test } from './fixtures.ts';
import { advanceBy, inPage, openUnseeded, pauseWhenReady, SECOND } from './helpers.ts';
import { chooseMenuItem, learnButton, linkField } from './navigation.ts';
import { slowDownPlayback } from './realTime.ts';

const QUESTIONS = 3;
const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const nameField = (page: Page) => page.getByRole('textbox', { name: 'Your name' });

function linkOf(title: string): string {
  const lesson = releasedLesson('L02');
  const answers = ['Yes', 'No'].map((text) => ({ text, isRight: text === 'No', why: '' }));
  const questions = Array.from({ length: QUESTIONS }, (_, i) => ({ type: 'question', text: `Q${i}`, answers }) as const);
  const assignment: Assignment = { title, items: [...questions, challengeItem(lesson)] };
  const link = encodeDocumentLink(assignment);
  if (!link.ok) throw new Error(link.error.code);
  return link.value;
}

async function openAssignment(page: Page, link: string): Promise<void> {
  await page.evaluate((hash) => location.assign(hash), link);
  await expect(button(page, 'Hand in…')).toBeVisible();
}

async function showTasks(page: Page): Promise<void> {
  if (await nameField(page).isVisible()) await page.getByRole('dialog').getByRole('button', { name: 'Back to the tasks' }).click();
  else if (!(await button(page, 'Hand in…').isVisible())) await button(page, 'Tasks').click();
}

async function showHandIn(page: Page): Promise<void> {
  if (await nameField(page).isVisible()) return;
  await showTasks(page);
  await button(page, 'Hand in…').click();
}

async function answer(page: Page, question: number, choice: number): Promise<void> {
  await showTasks(page);
  const group = page.getByRole('group', { name: `Q${question}` });
  await group.getByRole('button').nth(choice).click();
  await group.getByRole('button', { name: 'Submit answer' }).click();
}

/**
 * Crashes or restarts a member in the challenge, and leaves the attempt unfinished.
 * @returns the attempt's actions
 */
async function attempt(page: Page, member: number): Promise<readonly unknown[]> {
  await showTasks(page);
  await button(page, /· Challenge: /).click();
  await expect(page.locator('[data-challenge="open"]')).toBeVisible();
  await pauseWhenReady(page);
  await inPage(
    page,
    (run, id) => run.act({ type: run.frame().members[id - 1]?.health === 'up' ? 'crash' : 'restart', member: id }),
    member,
  );
  await advanceBy(page, SECOND / 10);
  return inPage(page, (run) => run.journal().map(({ action }) => action));
}

/** What the link of the open hand-in dialog holds. */
async function handedIn(page: Page) {
  const [read] = readDocuments(utf8Encode(await linkField(page).inputValue()));
  if (read?.ok !== true || read.value.type !== 'submission') return undefined;
  const { name, items } = read.value.submission;
  return {
    name,
    answers: items.slice(0, QUESTIONS).map(({ answers }) => answers[0]),
    actions: items[QUESTIONS]?.attempt?.journal.map(({ action }) => action) ?? [],
  };
}

test('a submission from either tab holds everything that was done in both', async ({ page, context }) => {
  const other = await context.newPage();
  for (const tab of [page, other]) {
    await slowDownPlayback(tab);
    await openUnseeded(tab);
  }
  const seeds = seedsOf(1);
  for (const seed of seeds) {
    const prng = createPrng(seed, 'tabs');
    const link = linkOf(`Seed ${seed}`);
    for (const tab of [page, other]) {
      await openAssignment(tab, link);
      await expect(tab.getByRole('heading', { name: `Seed ${seed}` })).toBeVisible();
    }
    const model = { name: '李雷', answers: Array<number | undefined>(QUESTIONS).fill(undefined), actions: [] as unknown[] };
    await showHandIn(page);
    await nameField(page).fill(model.name);
    const steps = ['answer', 'answer', 'attempt', 'attempt', 'reload', 'name'];
    while (steps.length > 0) {
      const [step] = steps.splice(below(prng, steps.length), 1);
      const [tab, observerTab] = below(prng, 2) === 0 ? [page, other] : [other, page];
      await test.step(`seed ${seed}: ${step} in tab ${tab === page ? 1 : 2}`, async () => {
        await showHandIn(observerTab); // it is open before the change
        if (step === 'answer') {
          const question = model.answers.lastIndexOf(undefined);
          const choice = below(prng, 2);
          await answer(tab, question, choice);
          model.answers[question] = choice;
        } else if (step === 'attempt') model.actions = [...(await attempt(tab, 2 + below(prng, 4)))];
        else if (step === 'name') {
          model.name = `Li ${seed}`;
          await showHandIn(tab);
          await nameField(tab).fill(model.name);
        } else {
          await tab.reload();
          await expect(button(tab, 'Tasks')).toBeVisible();
        }
        await expect.poll(() => handedIn(observerTab)).toEqual(model);
      });
    }
    for (const tab of [page, other]) {
      await showHandIn(tab);
      await expect.poll(() => handedIn(tab)).toEqual(model);
    }
  }

  await test.step('starting over offers the submission, and then discards the work of both tabs', async () => {
    for (const tab of [page, other]) await attempt(tab, 2);
    await showTasks(page);
    await button(page, 'Start over…').click();
    await expect.poll(() => handedIn(page)).toMatchObject({ name: `Li ${seeds.at(-1)}` });
    await page.getByRole('dialog').getByRole('button', { name: 'Delete and start over' }).click();
    for (const tab of [page, other]) {
      await expect(tab.locator('[data-challenge]')).toHaveCount(0);
      await showHandIn(tab);
      await expect(nameField(tab)).toHaveValue('');
    }
    await nameField(page).fill('Bo');
    await expect.poll(() => handedIn(other)).toEqual({ name: 'Bo', answers: Array(QUESTIONS).fill(undefined), actions: [] });
    const actions = await attempt(page, 3);
    await expect.poll(() => handedIn(other)).toMatchObject({ actions });
  });
});

const FAILURES = {
  full() {
    Storage.prototype.setItem = () => {
      throw new DOMException('full', 'QuotaExceededError');
    };
  },
  blocked() {
    Object.defineProperty(window, 'localStorage', {
      get() {
        throw new DOMException('blocked', 'SecurityError');
      },
    });
  },
};

test('without storage the page says so, asks before it unloads, and hands in the work of both tabs', async ({ page, context }) => {
  const other = await context.newPage();
  const link = linkOf('No storage');
  await openUnseeded(page);
  await openUnseeded(other);
  await openAssignment(page, link);
  await expect(page.getByText('Your progress is stored')).toBeVisible();
  await page.evaluate(FAILURES.full); // during the work
  await answer(page, 0, 1);
  await other.evaluate(FAILURES.blocked); // from the start
  await openAssignment(other, link);
  await answer(other, 1, 0);

  for (const tab of [page, other]) {
    await expect(tab.getByRole('alert').filter({ hasText: 'cannot store your progress' })).toBeVisible();
    await expect(tab.getByRole('dialog')).not.toContainText('is kept');
    const dialogType = tab.waitForEvent('dialog').then(async (dialog) => dialog.dismiss().then(() => dialog.type()));
    await tab.evaluate(() => void setTimeout(() => location.reload()));
    expect(await dialogType).toBe('beforeunload');
  }
  await other.close();

  await page.keyboard.press('Escape');
  page.once('dialog', (dialog) => void dialog.accept());
  await button(page, 'Leave the assignment').click();
  await openAssignment(page, link);
  await showHandIn(page);
  await nameField(page).fill('Li');
  await expect.poll(() => handedIn(page)).toEqual({ name: 'Li', answers: [1, 0, undefined], actions: [] });
});

test('the draft of an assignment keeps the changes of both tabs', async ({ page, context }) => {
  const other = await context.newPage();
  for (const tab of [page, other]) {
    await openUnseeded(tab);
    await chooseMenuItem(tab, 'teach', 'assignments');
    await tab.getByText('Lessons and their challenges').click();
  }
  await page.getByRole('textbox', { name: 'Title' }).fill('Week 3');
  await page.getByRole('checkbox', { name: /^The leader crashes/ }).check();
  await expect(other.getByRole('textbox', { name: 'Title' })).toHaveValue('Week 3');
  await expect(other.getByText('1 task, about')).toBeVisible();
  await other.getByRole('checkbox', { name: 'Challenge: The leader crashes' }).check();
  await expect(page.getByText('2 tasks, about')).toBeVisible();
});

test('a student who has left an assignment finds it in Learn, with the answers so far', async ({ page }) => {
  await openUnseeded(page);
  await openAssignment(page, linkOf('Week 5'));
  await answer(page, 0, 1);
  await page.keyboard.press('Escape');
  await button(page, 'Leave the assignment').click();
  await learnButton(page).click();
  await button(page, 'My homework').click();
  await button(page, 'Open').click();
  await expect(page.getByRole('dialog', { name: 'Week 5' })).toBeVisible();
  await showHandIn(page);
  await nameField(page).fill('Ada');
  await expect.poll(async () => (await handedIn(page))?.answers[0]).toBe(1);
});

/**
 * The user's work survives whatever replaces it. A seeded model-based test opens other runs, undoes and reloads, and checks that
 * every run that was worked in stays reachable. The other tests cover the limit, the tutorial, duplicated tabs without Web Locks,
 * failed writes, the ids of saved runs and the eviction notice.
 *
 * @covers src/ui/features/savedRuns
 * @covers src/ui/persistence/autosave.ts
 * @covers src/ui/persistence/tabName.ts
 * @covers src/ui/persistence/writeQueue.ts
 * @covers src/ui/session
 */
import { readFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import { below, createPrng } from '../../src/base/index.ts';
import { encodeRunLink, readRunFile } from '../../src/runs/index.ts';
import { PROPERTY_SEED } from '../scale.ts';
import { test } from './fixtures.ts';
import {
  advanceBy,
  closeToast,
  consoleLines,
  drop,
  inPage,
  openUnseeded,
  pauseWhenReady,
  ready,
  replacing,
  runLine,
  SECOND,
  storedKeys,
  typeLine,
} from './helpers.ts';
import {
  actionButton,
  branchList,
  chooseClusterSize,
  chooseMenuItem,
  nextTutorialRow,
  openFromCatalog,
  openMyRuns,
  openTutorialRow,
  openView,
  recentRunList,
  recoverButton,
  runNameField,
  savedRunList,
  tabName,
  toastUndoButton,
  undoButton,
} from './navigation.ts';

const SMALL_RUN = JSON.stringify({ format: 'etcdscope run 1', scenario: { members: 1 }, place: { at: 3 } });

const backButton = (page: Page) => page.locator('[data-action="backToMyRun"]');

function smallLink(): string {
  const read = readRunFile(SMALL_RUN);
  const address = read.ok ? encodeRunLink(read.value.run) : read;
  if (!address.ok) throw new Error(JSON.stringify(address.error));
  return `#run=${address.value}`;
}

/** Enters a command. It waits for play, which is enough to make the run the user's work. */
async function enterCommand(page: Page, name: string): Promise<void> {
  await typeLine(page, `put mine ${name}`);
  await expect.poll(() => commandNamesOf(page)).toContain(name);
}

/** The values that were put under `mine` in the run on the page. */
function commandNamesOf(page: Page): Promise<readonly string[]> {
  return inPage(page, (run) =>
    [...run.journal().map(({ action }) => action), ...run.pendingActions()].flatMap((action) =>
      action.type === 'call' && action.request.type === 'put' && action.request.key === 'mine' ? [action.request.value] : [],
    ),
  );
}

async function reload(page: Page): Promise<void> {
  await page.reload();
  await pauseWhenReady(page);
}

test('in a random sequence of replacements, undo and reload, every run that was worked in stays reachable', async ({ page }) => {
  const prng = createPrng(PROPERTY_SEED, 'recent');
  const replacements: Readonly<Record<string, () => Promise<unknown>>> = {
    reset: () => chooseMenuItem(page, 'cluster', 'reset'),
    size: () => chooseClusterSize(page, 3),
    link: () => page.evaluate((hash) => window.location.assign(hash), smallLink()),
    file: () => drop(page, 'small.json', Buffer.from(SMALL_RUN)),
    row: () => openTutorialRow(page, 9),
    scene: () => openFromCatalog(page, 'fullStore'),
    lesson: () => openFromCatalog(page, 'L02'),
  };
  const steps = [...Object.keys(replacements), 'undo', 'undo', 'reload', 'reload', 'back', 'work', 'work']
    .map((step) => ({ step, order: below(prng, 1_000) }))
    .sort((a, b) => a.order - b.order)
    .map(({ step }) => step);
  const failureContext = `PROPERTY_SEED=${PROPERTY_SEED}: ${steps.join(', ')}`;

  // The model: the names of the user's runs, ordered by when each was last on the page.
  let model = ['run0'];
  await openUnseeded(page);
  await enterCommand(page, 'run0');
  await expect(backButton(page)).toHaveCount(0);
  // An activity also keeps the unused cluster that it replaces, as a way back.
  let mayKeepUnused = false;
  for (const step of steps) {
    const [before] = await commandNamesOf(page);
    const previous = model.findLast((name) => name !== before);
    const replace = replacements[step];
    mayKeepUnused ||= before === undefined && ['row', 'scene', 'lesson'].includes(step);
    if (replace !== undefined) await replacing(page, replace);
    else if (step === 'reload') {
      await reload(page);
      await expect.poll(async () => (await commandNamesOf(page))[0], failureContext).toBe(before);
    } else if (step === 'undo') {
      // Without a toast there is nothing to undo. A toast has its own button only for what the undo stack does not hold.
      const undo = toastUndoButton(page).or(undoButton(page)).first();
      if (await page.locator('[data-tone="done"]').isVisible()) await replacing(page, () => undo.dispatchEvent('click'));
    } else if (step === 'back' && previous !== undefined) {
      await replacing(page, () => backButton(page).click());
      expect(mayKeepUnused ? [[previous], []] : [[previous]], failureContext).toContainEqual(await commandNamesOf(page));
    } else if (step === 'work') {
      await replacing(page, () => chooseClusterSize(page, 1));
      await enterCommand(page, `run${model.length}`);
    }
    const [now] = await commandNamesOf(page);
    if (now !== undefined) model = [...model.filter((name) => name !== now), now];
    if (model.some((name) => name !== now)) await expect(backButton(page), failureContext).toBeVisible();
    else if (!mayKeepUnused) await expect(backButton(page), failureContext).toHaveCount(0);
  }

  await replacing(page, () => chooseClusterSize(page, 1));
  for (const name of model) {
    await openMyRuns(page);
    await replacing(page, () => recentRunList(page).getByText(`put mine ${name}`).click());
    expect(await commandNamesOf(page), failureContext).toEqual([name]);
    expect((await consoleLines(page)).map(({ text }) => text).join(), failureContext).toContain(`put mine ${name}`);
  }
  await openMyRuns(page);
  await expect(recentRunList(page).getByRole('listitem'), failureContext).toHaveCount(model.length - 1);
});

test('"Back to my cluster" in the tutorial returns to the run from before the tutorial, and the exercise is kept too', async ({
  page,
}) => {
  await openUnseeded(page);
  await enterCommand(page, 'own');
  await replacing(page, () => openTutorialRow(page, 9));
  await enterCommand(page, 'exercise');
  for (let i = 0; i < 3; i++) await replacing(page, () => nextTutorialRow(page));
  await replacing(page, () => backButton(page).click());
  expect(await commandNamesOf(page)).toEqual(['own']);
  await expect(page.locator('[data-region="tutorial"]')).toHaveCount(0);
  await expect(backButton(page)).toHaveCount(0);
  await openMyRuns(page);
  await expect(recentRunList(page).getByRole('listitem')).toHaveText([/put mine exercise/]);
});

test('the way back leads to a cluster that was started by hand in the tutorial, also after reloads', async ({ page }) => {
  await openUnseeded(page);
  await enterCommand(page, 'older');
  await replacing(page, () => openTutorialRow(page, 9));
  await replacing(page, () => typeLine(page, 'nohup ./etcd &'));
  await enterCommand(page, 'newer');
  await reload(page);
  await replacing(page, () => nextTutorialRow(page));
  await reload(page);
  await replacing(page, () => backButton(page).click());
  expect(await commandNamesOf(page)).toEqual(['newer']);
});

test('a link in the address of a reload keeps the run of the tab with its branches', async ({ page }) => {
  await openUnseeded(page);
  await runLine(page, 'put mine first');
  await inPage(page, (run) => run.seek(run.live() - 1));
  await replacing(page, () => actionButton(page, 'stopLeader').click());
  await openView(page, 'timeline');
  const branches = branchList(page).getByRole('listitem');
  await expect(branches).toHaveCount(2);
  await page.goto('about:blank');
  await page.goto(`./${smallLink()}`);
  await ready(page);
  await reload(page);
  await expect(backButton(page)).toBeVisible();
  await openView(page, 'timeline');
  await expect(branches).toHaveCount(0);
  await replacing(page, () => backButton(page).click());
  expect(await commandNamesOf(page)).toEqual(['first']);
  await expect(branches).toHaveCount(2);
});

/** Removes what a page lacks on plain http at a LAN address. */
function removeSecureApis(): void {
  for (const name of ['locks', 'storage', 'serviceWorker']) Reflect.deleteProperty(Navigator.prototype, name);
  Reflect.deleteProperty(Crypto.prototype, 'randomUUID');
}

test('without Web Locks, a duplicated tab and its duplicate stay apart from the original', async ({ page, context }) => {
  await context.addInitScript(removeSecureApis);
  await openUnseeded(page);
  await runLine(page, 'put mine shared');
  const name = await tabName(page);
  const tabs = [page];
  for (const i of [0, 1]) {
    const original = tabs[i] ?? page;
    await reload(original);
    // A tab that another one opens starts with a copy of its sessionStorage, as a duplicate does.
    const [copy] = await Promise.all([context.waitForEvent('page'), original.evaluate(() => void window.open('./'))]);
    await pauseWhenReady(copy);
    tabs.push(copy);
  }
  for (const [i, tab] of tabs.entries()) await enterCommand(tab, `tab${i}`);
  for (const [i, tab] of tabs.entries()) {
    await reload(tab);
    expect(await commandNamesOf(tab)).toEqual(['shared', `tab${i}`]);
  }
  expect(await tabName(page)).toBe(name);
  expect(await storedKeys(page, 'etcdscope', 'places')).toHaveLength(3);
});

test('failed writes are retried, and the messages about them are true', async ({ page, context }) => {
  await page.addInitScript(() => {
    const { put } = IDBObjectStore.prototype;
    IDBObjectStore.prototype.put = function (this: IDBObjectStore, value, key) {
      const fault = sessionStorage.getItem('fault');
      if (fault === 'throw' && this.name !== 'places') throw new DOMException('full', 'QuotaExceededError');
      const request = put.call(this, value, key);
      // Adding the key again fails asynchronously and aborts the transaction.
      if (fault === 'abort') this.add(value, key);
      if (fault === 'close') {
        this.transaction.db.close();
        this.transaction.abort();
      }
      return request;
    };
  });
  await openUnseeded(page);
  const faults = ['throw', 'abort', 'close'];
  for (const fault of faults) {
    await page.evaluate((value) => sessionStorage.setItem('fault', value), fault);
    await runLine(page, `put mine ${fault}`);
    await expect(page.getByText('Autosave failed and is retrying')).toBeVisible();
    // Even now a reload loses nothing.
    if (fault === 'abort') await reload(page);
    if (fault === 'abort') await expect(page.getByText('Autosave failed and is retrying')).toBeVisible();
    await page.evaluate(() => sessionStorage.removeItem('fault'));
    await expect(page.getByText('Autosave resumed')).toBeVisible();
  }
  // A new tab sees only what reached the database.
  await page.close();
  const next = await context.newPage();
  await openUnseeded(next);
  await replacing(next, () => recoverButton(next).click());
  expect(await commandNamesOf(next)).toEqual(faults);
});

test('a seeded page starts fresh at every load, with the edited run one click away and listed once', async ({ page }) => {
  await openUnseeded(page, './?seed=7');
  await enterCommand(page, 'seeded');
  for (let i = 0; i < 2; i++) {
    await reload(page);
    expect(await commandNamesOf(page)).toEqual([]);
    await expect(backButton(page)).toHaveAccessibleName('Back to my cluster · Five members · put mine seeded');
  }
  await replacing(page, () => backButton(page).click());
  expect(await commandNamesOf(page)).toEqual(['seeded']);
  // The run came from the records of a closed tab.
  await replacing(page, () => chooseClusterSize(page, 1));
  await openMyRuns(page);
  await expect(recentRunList(page).getByRole('listitem')).toHaveText([/put mine seeded/]);
});

test('work survives a simulator failure, and a database that opens only later', async ({ page }) => {
  await page.addInitScript(() => {
    const { open } = IDBFactory.prototype;
    IDBFactory.prototype.open = function (this: IDBFactory, name, version) {
      if (sessionStorage.getItem('fault') !== null) throw new DOMException('busy', 'UnknownError');
      return open.call(this, name, version);
    };
  });
  await openUnseeded(page);
  await runLine(page, 'put mine first');
  await reload(page);
  await inPage(page, (run) => run.act({ type: 'crash', member: 99 }));
  await advanceBy(page, SECOND);
  await expect(page.locator('[data-failure="run"]')).toBeVisible();

  await page.evaluate(() => sessionStorage.setItem('fault', 'open'));
  await reload(page);
  await enterCommand(page, 'second');
  await expect(page.getByRole('alert')).toContainText('Autosave failed');
  await page.evaluate(() => sessionStorage.removeItem('fault'));
  await expect(page.getByText('Autosave resumed')).toBeVisible();
  await reload(page);
  expect(await commandNamesOf(page)).toEqual(['second']);
  await expect(backButton(page)).toHaveAccessibleName(/^Back to my cluster/);
  await replacing(page, () => backButton(page).click());
  expect(await commandNamesOf(page)).toEqual(['first']);
});

test('a run saved after a deletion gets a new id, and the list warns of eviction and exports every run', async ({ page }) => {
  await page.addInitScript(removeSecureApis);
  await openUnseeded(page);
  await enterCommand(page, 'replaced');
  await test.step('an empty list has no warning', async () => {
    await openMyRuns(page);
    await expect(page.getByText('Saved runs stay in this browser')).toBeVisible();
    await expect(page.getByRole('button', { name: 'Export all as files' })).toBeHidden();
    await page.keyboard.press('Escape');
  });
  await replacing(page, () => chooseClusterSize(page, 1));
  await enterCommand(page, 'current');
  await closeToast(page);
  await openMyRuns(page);
  const saved = savedRunList(page).locator('[data-saved]');
  const names = ['first', 'second', 'third'];
  for (const name of names) {
    await runNameField(page).fill(name);
    await page.keyboard.press('Enter');
    await page.getByRole('button', { name: `${name}: rename` }).click();
    await page.getByRole('menuitem', { name: 'Delete' }).click();
    await expect(saved).toHaveCount(0);
  }
  for (const [i] of names.entries()) {
    await page.getByRole('dialog').getByRole('button', { name: 'Undo' }).first().click();
    await expect(saved).toHaveCount(i + 1);
  }
  await expect(page.getByText('The browser may delete your runs')).toBeVisible();
  const files: string[] = [];
  page.on('download', async (download) => files.push(readFileSync(await download.path(), 'utf8')));
  await page.getByRole('button', { name: 'Export all as files' }).click();
  await expect.poll(() => files.length).toBe(5);
  const runs = files.map((file) => readRunFile(file)).flatMap((read) => (read.ok ? [read.value.run] : []));
  expect(runs.map(({ title }) => title).sort()).toEqual(['', ...names, 'third']);
  expect(runs.find(({ title }) => title === '')?.consoles.tabs[0]?.history).toEqual(['put mine replaced']);
});

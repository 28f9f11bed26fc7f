/**
 * Sharing a run by link or file, and restoring it after a reload. Runs are compared by digests of every member's whole state and by
 * their consoles.
 *
 * @covers src/ui/features/share
 * @covers src/ui/persistence/autosave.ts
 * @covers src/ui/persistence/autosaveDb.ts
 * @covers src/ui/persistence/importExport
 * @covers src/ui/app/files
 * @covers src/ui/app/restoreTab.ts
 */
import { readFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import { encodeRunLink, readRunFile } from '../../src/runs/index.ts';
import { expectMemberWorkers, MAIN_FLOW, resetBrowser, resetTab, test } from './fixtures.ts';
import {
  advanceBy,
  advanceUntil,
  advanceUntilAnswered,
  allAgree,
  blockStoreWrites,
  consoleLines,
  drop,
  inPage,
  openUnseeded,
  pause,
  pauseWhenReady,
  prompt,
  ready,
  runLine,
  SECOND,
  sessionTab,
  setInitialSettings,
  storedKeys,
  storedValue,
  typeLine,
} from './helpers.ts';
import { linkField, openSecondConsole, openShare, shareLink, tabName, toasts, toastUndoButton, undoButton } from './navigation.ts';

/** A link to three members at six seconds, one of them stopped. */
function preparedLink(): string {
  const run = { format: 'etcdscope run 1', scenario: { members: 3 }, journal: [{ at: 5, stop: 2 }], place: { at: 6 } };
  const read = readRunFile(JSON.stringify(run));
  const address = read.ok ? encodeRunLink(read.value.run) : read;
  if (!address.ok) throw new Error(JSON.stringify(address.error));
  return `./#run=${address.value}`;
}

/** Builds a scene with a watch that has seen an event, and a partition. */
async function buildScene(page: Page): Promise<void> {
  await advanceUntilAnswered(page);
  await runLine(page, 'put color blue');
  await typeLine(page, 'watch color');
  await advanceBy(page, SECOND);
  await openSecondConsole(page);
  await runLine(page, 'put color gold');
  await inPage(page, async (run) => {
    const all = [1, 2, 3, 4, 5];
    const links = all.flatMap((a) => all.map((b): [number, number] => [a, b])).filter(([a, b]) => a < 3 !== b < 3);
    run.act({ type: 'cut', cause: 'wall:1', links, wall: { x1: 0.3, y1: 0, x2: 0.4, y2: 1 } });
    await run.advanceTo(run.live() + 3_000_000);
  });
}

interface RunSummary {
  readonly live: number;
  readonly digests: readonly string[];
  readonly hash: string;
  readonly islands: number;
  readonly playing: boolean;
}

function summaryOf(page: Page): Promise<RunSummary> {
  return inPage(page, async (run) => ({
    live: run.live(),
    digests: await run.digests(),
    hash: run.traceHash(),
    islands: run.frame().islands.length,
    playing: run.state().playing,
  }));
}

async function reload(page: Page): Promise<void> {
  await page.reload();
  await ready(page);
  await inPage(page, (run) => run.whenIdle());
}

test('a link opens the same state in another browser, with command history and watch, or at the start', async ({ page }) => {
  await openUnseeded(page);
  await buildScene(page);
  const sent = await summaryOf(page);
  await openShare(page);
  const field = linkField(page);
  const link = await field.inputValue();
  await page.getByRole('checkbox', { name: 'Play from the start' }).check();
  await expect(field).not.toHaveValue(link);
  await expect(page.getByText(/up to \d.*, and plays it from the start/)).toBeVisible();
  const fromStart = await field.inputValue();

  await resetBrowser(page);
  await openUnseeded(page, link);
  expect(await summaryOf(page)).toEqual(sent);
  expect(sent.islands).toBe(2);
  expect(new URL(page.url()).hash).toBe('');

  // The second session is still active, and has its history.
  await prompt(page).press('ArrowUp');
  await expect(prompt(page)).toHaveValue('put color gold');
  await prompt(page).fill('');
  // The watch continues, and the cluster works.
  await sessionTab(page, 1).click();
  await expect.poll(async () => (await consoleLines(page)).map(({ text }) => text)).toContain('gold');
  await inPage(page, (run) => run.act({ type: 'heal', cause: 'all', links: run.frame().walls.flatMap((wall) => wall.links) }));
  await sessionTab(page, 2).click();
  await advanceUntil(page, (run) => run.frame().islands.length === 1 && run.frame().members.every((m) => m.leader > 0));
  await runLine(page, 'put color green');
  // The watch is on another member, which may apply the write later.
  await advanceUntil(page, allAgree);
  await advanceBy(page, 10_000);
  await sessionTab(page, 1).click();
  await expect.poll(async () => (await consoleLines(page)).map(({ text }) => text)).toContain('green');

  await resetBrowser(page);
  await openUnseeded(page, fromStart);
  expect(await inPage(page, (run) => run.playhead())).toBeLessThan(sent.live);
  expect(await summaryOf(page)).toEqual({ ...sent, islands: 1 }); // the playhead is before the partition
});

test('a partition and its consoles survive reloads, an upgrade of the database, and saving as a file', async ({ page }) => {
  await openUnseeded(page);
  await buildScene(page);

  await test.step('a reload during a partition keeps the run and the consoles', async () => {
    const before = await summaryOf(page);
    const lines = await consoleLines(page);
    await reload(page);
    expect(await summaryOf(page)).toEqual(before);
    expect(await consoleLines(page)).toEqual(lines);
    await expect(page.locator('[data-wall]').first()).toBeVisible();
    await sessionTab(page, 1).click();
    await expect.poll(async () => (await consoleLines(page)).map(({ text }) => text)).toContain('gold');
    // Reload the restored run again, this time before IndexedDB can write.
    await blockStoreWrites(page, 'etcdscope', 'places');
    await advanceBy(page, SECOND);
    const later = await summaryOf(page);
    await reload(page);
    expect(await summaryOf(page)).toEqual(later);
  });

  await test.step('version 1 of the database opens in full', async () => {
    const before = await summaryOf(page);
    const lines = await consoleLines(page);
    await page.goto('./run-1.schema.json'); // the same origin, without autosave
    await page.evaluate(async () => {
      const done = <T>(request: IDBRequest<T>) =>
        new Promise<T>((resolve) => request.addEventListener('success', () => resolve(request.result)));
      const db = await done(indexedDB.open('etcdscope'));
      const names = ['places', 'scenarios', 'journals', 'sessions'];
      const transaction = db.transaction(names);
      const stores = await Promise.all(
        names.map(async (name) => {
          const store = transaction.objectStore(name);
          const [keys, values] = await Promise.all([done(store.getAllKeys()), done(store.getAll())]);
          return { name, keys, values };
        }),
      );
      db.close();
      // Version 1 stored planned actions in the `places` record, also in the copy in sessionStorage.
      const toVersion1 = (place: { live: number; examples: object; hasActed?: boolean }) => {
        const planned = [{ at: place.live + 2_000_000, order: 99, action: { type: 'crash', member: 5 } }];
        place.examples = { ...place.examples, planned };
        delete place.hasActed;
      };
      for (const place of stores[0]?.values ?? []) toVersion1(place as Parameters<typeof toVersion1>[0]);
      const tail = JSON.parse(sessionStorage.getItem('etcdscope.tail') ?? '{}') as { place?: Parameters<typeof toVersion1>[0] };
      if (tail.place !== undefined) toVersion1(tail.place);
      // The copy has a plan of its own until the first write after a reload. Version 1 had none.
      sessionStorage.setItem('etcdscope.tail', JSON.stringify({ ...tail, plan: undefined }));
      await done(indexedDB.deleteDatabase('etcdscope'));
      const opening = indexedDB.open('etcdscope', 1);
      opening.addEventListener('upgradeneeded', () => {
        for (const { name, keys, values } of stores) {
          const store = opening.result.createObjectStore(name, name === 'places' ? { keyPath: 'tab' } : {});
          if (name === 'places') store.createIndex('savedAt', 'savedAt');
          for (const [i, value] of values.entries()) store.put(value, name === 'places' ? undefined : keys[i]);
        }
      });
      (await done(opening)).close();
    });
    await page.goto('./');
    await ready(page);
    expect(await summaryOf(page)).toEqual(before);
    expect(await consoleLines(page)).toEqual(lines);
    expect(Object.keys(await keysByStore(page))).toEqual(expect.arrayContaining(['checkpoints', 'plans']));
    expect(await inPage(page, (run) => run.planned().map(({ action }) => action.type))).toEqual(['crash']);
  });

  await test.step('a file saved in the past opens with the later history, and a damaged one is rejected with its line', async () => {
    await inPage(page, (run) => run.seek(run.live() - 1_000_000));
    const sent = await summaryOf(page);
    await openShare(page);
    const [saved] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name: 'Save as a file' }).click(),
    ]);
    expect(saved.suggestedFilename()).toMatch(/^5-members-\d\dm\d\ds\.etcdscope\.json$/);
    const file = readFileSync(await saved.path());
    await page.keyboard.press('Escape');

    await drop(page, 'mine.etcdscope.json', Buffer.from(file.toString().replace('"at"', '"sat"')));
    const refused = page.getByRole('dialog', { name: 'mine.etcdscope.json cannot be opened' });
    await expect(refused).toContainText(/Line \d+, journal\[0\]/);
    await refused.getByRole('button', { name: 'Close' }).click();
    expect(await summaryOf(page)).toEqual(sent);

    await advanceBy(page, SECOND);
    await drop(page, 'mine.txt', file);
    await expect(toasts(page)).toContainText('Opened a run');
    await ready(page);
    expect(await summaryOf(page)).toEqual(sent);
  });
});

/** The keys of every object store in the autosave database. */
function keysByStore(page: Page): Promise<Readonly<Record<string, readonly unknown[]>>> {
  return page.evaluate(async () => {
    const done = <T>(request: IDBRequest<T>) =>
      new Promise<T>((resolve) => request.addEventListener('success', () => resolve(request.result)));
    const db = await done(indexedDB.open('etcdscope'));
    const names = [...db.objectStoreNames];
    const transaction = db.transaction(names);
    const all = await Promise.all(
      names.map(async (name) => [name, await done(transaction.objectStore(name).getAllKeys())] as const),
    );
    db.close();
    return Object.fromEntries(all);
  });
}

test('a reload continues from a checkpoint, and the history is rebuilt in the background', MAIN_FLOW, async ({ page }) => {
  await openBusyRun(page);
  const members = await inPage(page, (run) => run.query('digests', 7_000_000));
  await expectResume(page, 4);
  await inPage(page, (run) => run.verifyReplay());
  await page.waitForFunction(() => window.etcdscope?.run().state().missing === undefined);
  expect(await inPage(page, (run) => run.state().replayCheck)).toBe('same');
  expect(await inPage(page, (run) => run.query('digests', 7_000_000))).toEqual(members);
  await inPage(page, (run) => run.seek(9_600_000));
  expect(await inPage(page, (run) => run.frame().members.map(({ health }) => health))).toEqual(['up', 'up', 'up', 'stopped', 'up']);
});

test('inline members continue from a checkpoint without a worker', async ({ page }) => {
  await openBusyRun(page);
  await expectResume(page, 0);
});

/** Opens a run that is long enough for a checkpoint, and advances one second beyond that. */
async function openBusyRun(page: Page): Promise<void> {
  await openUnseeded(page);
  const puts = Array.from({ length: 500 }, (_, i) => ({ at: 4 + i / 100, client: 3 + (i % 4), put: [`k${i % 9}`, `v${i}`] }));
  const busy = { format: 'etcdscope run 1', journal: [...puts, { at: 9.5, stop: 4 }], place: { at: 10 } };
  await drop(page, 'busy.json', Buffer.from(JSON.stringify(busy)));
  await page.waitForFunction(() => window.etcdscope?.run().live() === 10_000_000);
  await ready(page);
  expect(await storedKeys(page, 'etcdscope', 'checkpoints')).toHaveLength(1);
  await advanceBy(page, SECOND);
}

/** @param workerCount of the four running members; a member that resumes in a worker has it before the run is ready */
async function expectResume(page: Page, workerCount: number): Promise<void> {
  const before = await summaryOf(page);
  await page.addInitScript(() => {
    const poll = () => {
      const until = window.etcdscope?.run().state().missing?.until;
      if (until === undefined) setTimeout(poll);
      else document.documentElement.dataset.resumed = String(until);
    };
    poll();
  });
  await reload(page);
  expect(await summaryOf(page)).toEqual(before);
  await expectMemberWorkers(page, workerCount);
  // Only the last second was replayed.
  await expect(page.locator('html')).toHaveAttribute('data-resumed', '10000000');
  expect(await inPage(page, (run) => run.timeline().events.length)).toBe(501);
}

test('planned actions happen exactly once across reloads, and a playing run keeps playing', async ({ page }) => {
  await openUnseeded(page);
  const crashes = [2, 3, 4].map((member, order) => ({
    at: (5 + order) * SECOND,
    order,
    action: { type: 'crash', member } as const,
  }));
  await page.evaluate((journal) => void window.etcdscope?.open({ journal, openAt: 4_000_000 }), crashes);
  await inPage(page, (run) => run.whenIdle());
  await inPage(page, (run) => run.advanceTo(5_500_000));
  const planned = () => inPage(page, (run) => run.planned().map(({ at }) => at));
  for (const left of [[6 * SECOND, 7 * SECOND], [7 * SECOND]]) {
    await reload(page);
    expect(await planned()).toEqual(left);
    await advanceBy(page, SECOND);
  }
  expect(await inPage(page, (run) => run.journal().map(({ at }) => at))).toEqual(crashes.map(({ at }) => at));

  await inPage(page, (run) => {
    run.setSpeed(1);
    run.play();
  });
  await page.waitForFunction(() => (window.etcdscope?.run().live() ?? 0) > 7_700_000);
  await reload(page);
  const { live, playing } = await summaryOf(page);
  expect(playing).toBe(true);
  expect(live).toBeGreaterThan(7_700_000);
});

test('after a reload, an unanswered write keeps waiting and a script is reported as ended', async ({ page }) => {
  await openUnseeded(page);
  await advanceUntilAnswered(page);
  await typeLine(page, 'for i in 1 2 3; do etcdctl put a $i; sleep 2; done');
  await expect(prompt(page)).toHaveAttribute('data-waiting', /./);
  await advanceBy(page, SECOND);
  await openSecondConsole(page);
  await inPage(page, async (run) => {
    for (const member of [3, 4, 5]) run.act({ type: 'crash', member });
    await run.advanceTo(run.live() + 1_000_000);
  });
  await typeLine(page, 'put b 2');
  await advanceBy(page, SECOND);
  // It stays pending, because the run is paused.
  await inPage(page, (run) => run.act({ type: 'restart', member: 3 }));
  const before = await summaryOf(page);
  await reload(page);
  expect(await summaryOf(page)).toEqual(before);
  expect(await inPage(page, (run) => run.state().waiting.map(({ type }) => type))).toContain('restart');
  await advanceUntil(page, (run) => run.frame().calls.some((call) => call.key === 'b' && call.state !== 'open'));
  // Its member had no leader to forward it to.
  await expect
    .poll(async () => (await consoleLines(page)).map(({ text }) => text))
    .toContainEqual(expect.stringMatching(/^Error: /));
  await expect(prompt(page)).not.toHaveAttribute('data-waiting', /./);
  await page.getByRole('tab').first().click();
  await expect(prompt(page)).not.toHaveAttribute('data-waiting', /./);
  expect((await consoleLines(page)).at(-1)).toEqual({ kind: 'hint', text: expect.stringContaining('could not resume') });
});

// a11y.spec.ts opens the English dialog.
test('a damaged link is rejected, and the page opens as usual', async ({ page }) => {
  await setInitialSettings(page, { language: 'zh', visits: 9 });
  await page.goto('./#run=1nothing');
  await page.getByRole('dialog', { name: '无法打开此链接' }).getByRole('button', { name: '关闭' }).click();
  await pauseWhenReady(page);
  expect((await summaryOf(page)).live).toBeGreaterThanOrEqual(4_100_000);
  expect(new URL(page.url()).hash).toBe('');
});

test('a link or file replaces the run of a tab, with Undo', async ({ page }) => {
  await openUnseeded(page);

  await test.step('opening a link in the address bar of an open page can be undone', async () => {
    await advanceBy(page, 2 * SECOND);
    const link = await shareLink(page);
    await advanceBy(page, SECOND);
    const later = await summaryOf(page);
    await page.evaluate((hash) => {
      window.location.hash = hash;
    }, new URL(link).hash);
    await expect(toasts(page)).toContainText('Opened a run');
    await ready(page);
    expect((await summaryOf(page)).live).toBe(later.live - SECOND);
    await undoButton(page).click();
    expect(await summaryOf(page)).toEqual(later);
  });

  await test.step('a link opened in a tab that had a run keeps that run for Undo', async () => {
    const own = await summaryOf(page);
    await page.goto('about:blank');
    await page.goto(preparedLink());
    await expect(toasts(page)).toContainText('Opened a run');
    await ready(page);
    expect(await inPage(page, (run) => [run.live(), run.scenario.members])).toEqual([6_000_000, 3]);
    await undoButton(page).click();
    await ready(page);
    expect(await summaryOf(page)).toEqual(own);
  });

  await test.step('opening a long run shows progress, and can be cancelled', async () => {
    const before = await summaryOf(page);
    const hours = { format: 'etcdscope run 1', place: { at: 20_000 } };
    await drop(page, 'long.json', Buffer.from(JSON.stringify(hours)));
    const progress = page.getByRole('progressbar', { name: 'Replaying the run to its saved position' });
    await expect(progress).toBeVisible();
    await page.getByRole('button', { name: 'Cancel' }).click();
    await expect(progress).toBeHidden();
    expect(await summaryOf(page)).toEqual(before);
    await toastUndoButton(page).click();
    await expect(progress).toBeVisible();
  });
});

test('each tab autosaves its own run, also if it is a duplicate', async ({ page, context }) => {
  await openUnseeded(page);
  await advanceBy(page, 2 * SECOND);
  const first = await summaryOf(page);
  // A duplicate reads the run from the database.
  await ready(page);
  expect(await storedValue(page, 'etcdscope', 'places', await tabName(page))).toMatchObject({ live: first.live });
  // A tab that another one opens starts with a copy of its sessionStorage, as a duplicate does.
  const [second] = await Promise.all([context.waitForEvent('page'), page.evaluate(() => void window.open('./'))]);
  await ready(second);
  await pause(second);
  expect((await summaryOf(second)).live).toBe(first.live);
  await advanceBy(second, 5 * SECOND);
  const other = await summaryOf(second);
  await reload(second);
  await reload(page);
  expect(await summaryOf(page)).toEqual(first);
  expect(await summaryOf(second)).toEqual(other);
  await resetTab(second);
  await openUnseeded(second);
  expect((await summaryOf(second)).live, 'a new tab starts a new run').toBeLessThan(first.live);
});

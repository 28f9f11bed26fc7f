/**
 * The last release's scripts, and the files, links and browser storage of every release, work on the page (tests/released/README.md).
 *
 * @covers src/ui/persistence
 * @covers src/ui/app/scriptingApi.ts
 */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { expect, type Page } from '@playwright/test';
import { ENGLISH } from '../../src/i18n/index.ts';
import { IS_EXHAUSTIVE } from '../scale.ts';
import { resetTab, test } from './fixtures.ts';
import {
  ACTIVE_PANE,
  advanceBy,
  consoleLines,
  drop,
  inPage,
  openPage,
  pause,
  pauseWhenReady,
  prompt,
  ready,
  replacing,
  runLine,
  SECOND,
  sessionTab,
  typeLine,
} from './helpers.ts';
import { serveLesson, walkTo } from './lessonFixtures.ts';
import {
  chooseMenuItem,
  divider,
  helpButton,
  learnButton,
  leaveLessonButton,
  openFromCatalog,
  openMyRuns,
  openView,
  viewContent,
} from './navigation.ts';
import { type RecordedStorage, restoreStorage } from './recordedStorage.ts';

const fileOf = (path: string) => readFileSync(new URL(`../released/recorded/${path}`, import.meta.url));
const jsonOf = (path: string) => JSON.parse(fileOf(path).toString());

test("a script that follows the last release's docs gets the same results from window.etcdscope", async ({ page }) => {
  await page.goto('./?seed=7');
  await page.waitForFunction(() => window.etcdscope !== undefined);
  expect(await page.evaluate(fileOf('21839cd2/page.js').toString())).toMatchObject(jsonOf('21839cd2/page.json'));
});

/** Opens the page with the recorded IndexedDB databases and web storage. */
async function openWithStorage(page: Page, path: string, isSameTab: boolean): Promise<void> {
  const recorded: RecordedStorage = jsonOf(path);
  await restoreStorage(page, isSameTab ? recorded : { ...recorded, sessionStorage: {} });
  await page.goto('./');
}

async function expectSavedFile(page: Page, path: string): Promise<void> {
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Save as file', exact: true }).click(),
  ]);
  expect(JSON.parse(readFileSync(await download.path(), 'utf8'))).toMatchObject(jsonOf(path));
}

/** Each key names a file `storage-in-KEY.json`. Its function checks that the activity has continued, and leaves it. */
type StoredActivities = Readonly<Record<string, (page: Page) => Promise<void>>>;

const inLesson = (id: string): StoredActivities => ({
  async lesson(page) {
    await expect(page.locator(`section[data-lesson="${id}"]`)).toBeVisible();
    await leaveLessonButton(page).click();
  },
});

/** The other releases have the same versions of the run file and of the databases as one of these. */
const ONE_FOR_EACH_FORMAT = ['7237d82', '4eb0599c', '1fda3903'];

function testStoredRuns(release: string, activities = inLesson('L02')): void {
  const { hash, current, otherBranch } = jsonOf(`${release}/run.json`);
  const standsForFormat = IS_EXHAUSTIVE || ONE_FOR_EACH_FORMAT.includes(release);

  async function expectRun(page: Page, expected: object): Promise<void> {
    await ready(page);
    await expect.poll(() => inPage(page, (run) => ({ live: run.live(), traceHash: run.traceHash() }))).toEqual(expected);
  }

  async function expectConsole(page: Page): Promise<void> {
    await expect
      .poll(async () => (await consoleLines(page)).map(({ text }) => text))
      .toEqual(['n1 $ put mine 123', 'OK', 'n1 $ get mine', 'mine', '123']);
  }

  async function expectCurrentBranch(page: Page): Promise<void> {
    await expectRun(page, current);
    await expectConsole(page);
  }

  async function expectBothBranches(page: Page): Promise<void> {
    await expectCurrentBranch(page);
    await openView(page, 'timeline');
    await page.getByRole('button', { name: 'n4 not crashed', exact: true }).click();
    await expectRun(page, otherBranch);
  }

  for (const [name, checkAndLeave] of Object.entries(activities)) {
    test(`a tab that was in a ${name} continues it, and returns to the run before it`, async ({ page }) => {
      await openWithStorage(page, `${release}/storage-in-${name}.json`, true);
      await checkAndLeave(page);
      await (standsForFormat ? expectBothBranches(page) : expectCurrentBranch(page));
    });
  }

  if (!standsForFormat) return;

  test('an autosaved run, a run file, a link and a saved run open with their console and their branches', async ({ page }) => {
    /** Adds to the console first, so that the run on the page cannot pass for the one that is opened. */
    async function replaceRun(open: () => Promise<unknown>): Promise<void> {
      await typeLine(page, 'version');
      await expect(page.getByRole('log')).toContainText('etcdctl version');
      const old = await page.evaluateHandle(() => window.etcdscope?.run());
      await open();
      await page.waitForFunction((run) => window.etcdscope?.run() !== run, old);
    }

    await test.step('the autosaved run', async () => {
      await openWithStorage(page, `${release}/storage.json`, true);
      await expectBothBranches(page);
    });

    await test.step('the file', async () => {
      await replaceRun(() => drop(page, 'run.etcdscope.json', fileOf(`${release}/run.etcdscope.json`)));
      await expectCurrentBranch(page);
    });

    await test.step('the link', async () => {
      await replaceRun(() => page.evaluate((link) => location.assign(link), hash));
      await expectCurrentBranch(page);
    });

    await test.step('the saved run', async () => {
      await replaceRun(async () => {
        await openMyRuns(page);
        await page.getByRole('button', { name: /^Saved 了 \d/ }).click();
      });
      await expectBothBranches(page);
    });
  });
}

for (const release of ['7237d82', '4eb0599c', 'ba615d7e', '2a0f1a36']) test.describe(release, () => testStoredRuns(release));
test.describe('e565cf13', () => testStoredRuns('e565cf13', inLesson('intro')));
test.describe('1fda3903', () => testStoredRuns('1fda3903', inLesson('own:successor')));
test.describe('c8514528', () =>
  testStoredRuns('c8514528', {
    async class(page) {
      await expect(page.locator('[data-lesson="L01"][data-step]')).toBeVisible();
      await expect(page.getByRole('figure', { name: 'Show of hands' }).getByRole('listitem')).toContainText([/5$/, /12$/]);
      await page.getByRole('button', { name: 'End class' }).click();
    },
    async companion(page) {
      await expect(page.locator('[data-row-id="53"]')).toBeVisible();
      await expect(page.getByRole('log').getByText('DELETE', { exact: true })).toBeVisible();
      await page.getByRole('button', { name: 'Leave the companion' }).click();
    },
  }));

test.describe('b20cb4c2', () => {
  // The release's own lesson, because a position in a rewritten lesson may move.
  test.beforeEach(({ page }) => serveLesson(page, jsonOf('b20cb4c2/compiled-L01.json')));
  testStoredRuns('b20cb4c2', {
    async lesson(page) {
      await expect(page.locator('[data-lesson="L01"][data-step]')).toHaveAttribute('data-step', '3');
      await expect(page.locator('[data-answer="B"]')).toHaveAttribute('aria-pressed', 'true');
      await leaveLessonButton(page).click();
    },
  });
});

test('b20cb4c2: two consoles return side by side, and the dividers stay where they were dragged', async ({ page }) => {
  await openWithStorage(page, 'b20cb4c2/storage-with-layout.json', true);
  await expect(page.getByRole('log')).toContainText(['get mine', 'put theirs 456']);
  await expect(divider(page, 'column')).toHaveAttribute('aria-valuenow', '660');
  await expect(divider(page, 'console')).toHaveAttribute('aria-valuenow', '340');
  await page.setViewportSize({ width: 2200, height: 900 });
  await openView(page, 'invariants');
  await expect(divider(page, 'panels')).toHaveAttribute('aria-valuenow', '690');
});

test.describe('e080805f', () => {
  test.beforeEach(({ page }) => serveLesson(page, jsonOf('e080805f/compiled-L01.json')));
  testStoredRuns('e080805f', {
    async lesson(page) {
      await expect(page.locator('[data-score]')).toContainText('2 of 3');
      await expect(page.getByRole('button', { name: /^Review question/ })).toHaveText(['2']);
      await leaveLessonButton(page).click();
    },
    async review(page) {
      await expect(page.locator('[data-lesson="L01"][data-where="step"]')).toHaveAttribute('data-step', '11');
      await page.locator('[data-answer="A"]').click();
      await page.evaluate(walkTo, { id: 'L01', at: 12 });
      await page.getByRole('button', { name: 'Back to your result' }).click();
      await expect(page.locator('[data-score]')).toContainText('3 of 3');
      await leaveLessonButton(page).click();
    },
  });
});

test('e080805f: three groups return from storage and from a link, and the sequence diagram stays open', async ({ page }) => {
  async function expectGroups(): Promise<void> {
    await ready(page);
    await expect.poll(() => inPage(page, (run) => run.traceHash())).toBe('36bf57bec7491683');
    await expect
      .poll(() => page.locator('li[data-island]').evaluateAll((groups) => groups.map((group) => group.dataset.members)))
      .toEqual(['1 2', '3 4', '5']);
  }

  await openWithStorage(page, 'e080805f/storage-with-groups.json', true);
  await expectGroups();
  await expect(viewContent(page, 'sequence')).toBeVisible();
  await expect(divider(page, 'column')).toHaveAttribute('aria-valuenow', '780');

  await resetTab(page);
  await page.goto(`./${jsonOf('e080805f/links.json').groups}`);
  await expectGroups();
});

test.describe('1f2f5c16', () => testStoredRuns('1f2f5c16', {}));

test('1f2f5c16: a failed put keeps its hint, and a withheld paste is reported when its turn comes', async ({ page }) => {
  const hints = async () => (await consoleLines(page)).flatMap(({ kind, text }) => (kind === 'hint' ? text : []));
  await openWithStorage(page, '1f2f5c16/storage-with-queue.json', true);
  await pauseWhenReady(page);
  await expect.poll(hints).toEqual([expect.stringContaining('majority')]);
  await advanceBy(page, 6 * SECOND);
  await expect.poll(async () => (await hints()).at(-1)).toContain('Not run: user add bob # 3 more lines hidden');
});

test.describe('21839cd2', () => testStoredRuns('21839cd2', {}));

test('21839cd2: hints keep their proposed lines, and single-key shortcuts stay off', async ({ page }) => {
  await openWithStorage(page, '21839cd2/storage-with-hints.json', true);
  await pauseWhenReady(page);
  await expect(page.getByRole('log').locator('[data-kind="hint"]')).toContainText([
    'get /app/ --prefix',
    'get /app/a',
    'del /app/ --prefix',
    'for i in 1 2',
    'n1',
  ]);
  await helpButton(page).click();
  await expect(page.getByRole('checkbox', { name: ENGLISH.help.singleKeys })).not.toBeChecked();
});

test('21839cd2: running programs go on from storage that has a checkpoint, and from a file', async ({ page }) => {
  const output = page.locator(ACTIVE_PANE).getByRole('log');
  async function expectPrograms(): Promise<void> {
    await pauseWhenReady(page);
    await sessionTab(page, 5).click();
    await expect(output).toContainText('still');
    await sessionTab(page, 4).click();
    await expect(output).toContainText('watch /app/ --prefix');
    // Only a running `lock` or `elect` releases its key at Ctrl-C, and only `lease keep-alive` lets `alive` outlast its 10 s.
    for (const client of [2, 3]) {
      await sessionTab(page, client).click();
      await prompt(page).press('Control+c');
    }
    await sessionTab(page, 6).click();
    await advanceBy(page, 11 * SECOND);
    const keys = await runLine(page, 'get "" --prefix --keys-only');
    expect(keys.filter((key) => key !== '')).toEqual(['alive', 'color', 'name']);
    await runLine(page, 'put alive again --ignore-lease');
    await advanceBy(page, SECOND);
    await sessionTab(page, 5).click();
    await expect(output).toContainText('again');
  }

  await openWithStorage(page, '21839cd2/storage-with-programs.json', true);
  await expectPrograms();

  await replacing(page, () => drop(page, 'programs.etcdscope.json', fileOf('21839cd2/programs.etcdscope.json')));
  await expectPrograms();
});

test('4eb0599c: an assignment continues with its answers and its attempt; the draft and the path are kept', async ({ page }) => {
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  await openWithStorage(page, '4eb0599c/storage-in-assignment.json', true);

  await test.step('handing in again gives the same submission', async () => {
    await button('Tasks').click();
    await button('Hand in…').click();
    await expect(page.getByRole('textbox', { name: 'Your name' })).toHaveValue('张三');
    await expectSavedFile(page, '4eb0599c/submissions/passed.json');
    await page.keyboard.press('Escape');
    await replacing(page, () => button('Leave the assignment').click());
  });

  await test.step('the draft and the path', async () => {
    await chooseMenuItem(page, 'teach', 'assignments');
    await expect(page.getByRole('textbox', { name: 'Title' })).toHaveValue('Week 4 草稿');
    await expect(page.getByText(/^3 tasks/)).toBeVisible();
    await page.keyboard.press('Escape');
    await learnButton(page).click();
    await expect(page.getByRole('button', { name: 'Operators', pressed: true })).toBeVisible();
    await page.keyboard.press('Escape');
  });

  await test.step('links are graded against the stored assignment', async () => {
    await drop(page, 'submissions.txt', fileOf('4eb0599c/submissions.txt'));
    const cellsOf = (name: string) =>
      page
        .getByRole('row')
        .filter({ has: page.getByRole('rowheader', { name }) })
        .getByRole('cell');
    await expect(cellsOf('张三')).toContainText(['1/1', '1/2', '0/1', /passed/i, '1/1']);
    await expect(cellsOf('Ann')).toContainText(['0/1', '0/2', '0/1', /not attempted/i, '0/1']);
  });
});

test('ba615d7e: figure questions, exercises, the log editor and practice continue', async ({ page }) => {
  const button = (name: string) => page.getByRole('button', { name, exact: true });

  await test.step('handing in again gives the same submission', async () => {
    await openWithStorage(page, 'ba615d7e/storage-in-assignment.json', true);
    await button('Tasks').click();
    await button('Hand in…').click();
    await expect(page.getByRole('textbox', { name: 'Your name' })).not.toBeEditable();
    await expectSavedFile(page, 'ba615d7e/submissions/complete.json');
    await page.keyboard.press('Escape');
    await button('Leave the assignment').click();
  });

  await test.step('the draft gives the same assignment', async () => {
    await chooseMenuItem(page, 'teach', 'assignments');
    await button('Create link').click();
    const [download] = await Promise.all([page.waitForEvent('download'), button('Save as file').click()]);
    expect(JSON.parse(readFileSync(await download.path(), 'utf8'))).toEqual(jsonOf('ba615d7e/assignment.json'));
  });

  await test.step('the log editor has its rows and its Undo', async () => {
    await openWithStorage(page, 'ba615d7e/storage-in-practice.json', true);
    await chooseMenuItem(page, 'teach', 'logEditor');
    const rows = page.getByRole('textbox', { name: 'Logs as text' });
    await expect(rows).toHaveValue('甲: 1(x=3) 2\n乙: 1(x=3)\n丙: -\nterm=4');
    for (const earlier of ['1 1 2\n1 1\n1 3', 'S1: 1 1 2\nS2: 1 1\nS3: 1 3']) {
      await page.getByRole('dialog').getByRole('button', { name: 'Undo' }).click();
      await expect(rows).toHaveValue(earlier);
    }
  });

  await test.step('practice has its answer', async () => {
    await page.goto('./?practice');
    await expect(page.getByRole('dialog', { name: 'Practice' })).toContainText('1 of 1 correct');
    await expect(page.locator('[data-result]')).toBeVisible();
  });
});

test('2a0f1a36: a submission is graded against its homework file', async ({ page }) => {
  await openPage(page, { seed: 3 });
  await drop(page, 'submission.json', fileOf('2a0f1a36/submission.json'));
  const [chooser] = await Promise.all([
    page.waitForEvent('filechooser'),
    page.getByRole('button', { name: /^Choose files/ }).click(),
  ]);
  await chooser.setFiles({ name: 'homework.html', mimeType: 'text/html', buffer: fileOf('2a0f1a36/homework.html') });
  await expect(page.getByRole('row', { name: /张三/ }).getByRole('cell')).toHaveText(['1/1', '–', '1/1', '1/1', 'submission.json']);
  await expect(page.getByRole('dialog')).toContainText('The assignment was read from homework.html.');
  await expect(page.getByRole('dialog')).not.toContainText(/skipped/i);
});

test('e565cf13: the introduction continues at its step with its answer, also as homework', async ({ page }) => {
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const expectStep = (step: number) =>
    expect(page.locator('[data-lesson][data-where="step"]')).toHaveAttribute('data-step', String(step));
  async function expectStepAndAnswer(): Promise<void> {
    await expectStep(25);
    for (const step of [24, 23]) {
      await button('Back').click();
      await expectStep(step);
    }
    await expect(page.locator('[data-answer="A"]')).toHaveAttribute('aria-pressed', 'true');
  }
  // The release's own lesson, because a position in a rewritten lesson moves to its last question.
  await serveLesson(page, jsonOf('e565cf13/compiled-intro.json'));

  await test.step('in the same tab', async () => {
    await openWithStorage(page, 'e565cf13/storage-in-lesson.json', true);
    await expectStepAndAnswer();
  });

  await test.step('from Learn in a new tab', async () => {
    await openWithStorage(page, 'e565cf13/storage-in-lesson.json', false);
    await openFromCatalog(page, 'intro');
    await expectStep(25);
  });

  await test.step('in homework, where handing in again gives the same submission', async () => {
    await openWithStorage(page, 'e565cf13/storage-in-assignment.json', true);
    await expectStepAndAnswer();
    await button('Tasks').click();
    await button('Hand in…').click();
    await expectSavedFile(page, 'e565cf13/submission.json');
  });
});

test('88d38432: a lesson from a link continues in its own version, and homework with drills is handed in again', async ({
  page,
}) => {
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const stop = page.locator('[data-lesson="own:watching"][data-where="step"]');
  await openWithStorage(page, '88d38432/storage-in-lesson.json', true);

  await test.step('the lesson has its step and its answer, and not the edit that its author made later', async () => {
    await expect(stop).toHaveAttribute('data-step', '2');
    await button('Back').click();
    await expect(page.locator('[data-answer="B"]')).toHaveAttribute('aria-pressed', 'true');
    await button('Back').click();
    await expect(page.locator('[data-marked="caption"]')).toContainText('n1 is the leader.');
  });

  await test.step("the assignment's link finds the stored work", async () => {
    await page.evaluate((hash) => location.assign(hash), fileOf('88d38432/assignment.txt').toString().trim());
    await button('Hand in…').click();
    await expectSavedFile(page, '88d38432/submission.json');
  });
});

test('1fda3903: My lessons has the own and the received lesson, and homework with `first` is handed in again', async ({ page }) => {
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const stop = page.locator('[data-lesson="own:successor"][data-where="step"]');
  async function play(kind: string): Promise<void> {
    await learnButton(page).click();
    await page.getByRole('button', { name: 'My lessons' }).click();
    const rows = page.getByRole('list', { name: 'My lessons' }).getByRole('listitem');
    await expect(rows).toContainText(['Your own', 'Received']);
    await rows.filter({ hasText: kind }).getByRole('button', { name: 'Play: Choosing a successor' }).click();
  }

  // The progress is of the received version, so the author's edited one continues at its question.
  for (const { kind, step, caption } of [
    { kind: 'Your own', step: 1, caption: 'Leader 是 n1。' },
    { kind: 'Received', step: 2, caption: 'n1 is the leader.' },
  ]) {
    await test.step(`in a new tab: ${kind}`, async () => {
      await openWithStorage(page, '1fda3903/storage-in-lesson.json', false);
      await play(kind);
      for (let shown = step; shown > 0; shown--) {
        await expect(stop).toHaveAttribute('data-step', String(shown));
        await button('Back').click();
      }
      await expect(page.locator('[data-marked="caption"]')).toContainText(caption);
    });
  }

  await test.step("the assignment's link finds the stored work", async () => {
    await page.evaluate((hash) => location.assign(hash), fileOf('1fda3903/assignment.txt').toString().trim());
    await button('Hand in…').click();
    await expectSavedFile(page, '1fda3903/submission.json');
  });
});

test('1fda3903: a reload returns to a half-typed question, and to the cursor of the lesson editor', async ({ page }) => {
  const field = (name: string) => page.getByRole('textbox', { name, exact: true });

  await test.step('the question', async () => {
    await openWithStorage(page, '1fda3903/storage-in-note.json', true);
    await expect(field('Question')).toHaveValue('Who is 下一个');
    await expect(field('Answer A')).toHaveValue('n2');
    await expect(field('Explanation for A')).toHaveValue('It times out');
    await expect(page.getByRole('checkbox', { name: 'A is correct' })).toBeChecked();
  });

  await test.step('the editor', async () => {
    await openWithStorage(page, '1fda3903/storage-in-editor.json', true);
    await expect(field('The lesson’s YAML')).toBeFocused();
    await page.keyboard.insertText('Typed here.');
    await expect(field('The lesson’s YAML')).toContainText('say: Leader 是 n1。Typed here.');
  });
});

test('stored settings still apply, and a dropped snapshot becomes a cluster with its keys', async ({ page }) => {
  await page.addInitScript(
    (settings) => localStorage.setItem('etcdscope.settings', settings),
    fileOf('fed9a07/settings.json').toString(),
  );
  await page.goto('./');
  const root = page.locator('html');
  await expect(root).toHaveAttribute('lang', 'zh-CN');
  await expect(root).toHaveAttribute('data-theme', 'dark');
  await expect(root).toHaveAttribute('data-mode', 'projector');

  await drop(
    page,
    'store.snapshot',
    fileOf('fed9a07/store.snapshot'),
    '拖入运行记录或课程可直接打开，拖入快照可恢复出新集群，拖入答卷可批改作业',
  );
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('button', { name: '启动集群' }).click();
  await expect(dialog).toBeHidden();
  await page.waitForFunction(() => window.etcdscope?.run().state().phase === 'ready');
  await pause(page);
  await advanceBy(page, 4 * SECOND);
  const store = await inPage(page, (run) => run.query('store', run.live(), 1, ''));
  // The count includes a deleted key, whose history is in the file.
  expect(store).toMatchObject({ revision: 8, compactRevision: 3, keyCount: 5 });
});

const PAGE_TITLE = '<title>built by npm start</title>';

test('npm start -- --port builds the page, serves it there and prints only the address', async ({ request }) => {
  const port = await freePort();
  const cwd = copyOfCheckout();
  const child = spawn('npm', ['start', '--silent', '--', '--port', String(port)], {
    cwd,
    detached: true,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  try {
    const url = `http://127.0.0.1:${port}/`;
    const [firstLine] = await once(createInterface({ input: child.stdout }), 'line');
    expect(firstLine).toBe(url);
    expect(await (await request.get(url)).text()).toContain(PAGE_TITLE);
  } finally {
    if (child.pid !== undefined) process.kill(-child.pid); // npm, its shell, and the server
    await once(child, 'close');
    rmSync(cwd, { recursive: true });
  }
});

test('npm start shows a build error, and serves nothing', () => {
  const cwd = copyOfCheckout();
  writeFileSync(join(cwd, 'index.html'), '<script type="module" src="/missing.ts"></script>');
  const result = spawnSync('npm', ['start', '--silent', '--', '--port', '0'], { cwd, encoding: 'utf8' });
  rmSync(cwd, { recursive: true });
  expect(result).toMatchObject({ status: 1, stdout: '', stderr: expect.stringContaining('missing.ts') });
});

/**
 * Copies the sources to a temporary folder, so that a build does not rewrite the dist/ that other tests are using. The page there
 * is only a title, because the global set-up already builds the real one.
 */
function copyOfCheckout(): string {
  const folder = mkdtempSync(join(tmpdir(), 'etcdscope-start-'));
  for (const name of readdirSync('.'))
    if (!/^(\..*|bin|dist|node_modules|test-results|tests)$/.test(name)) cpSync(name, join(folder, name), { recursive: true });
  symlinkSync(resolve('node_modules'), join(folder, 'node_modules'), 'junction');
  writeFileSync(join(folder, 'vite.config.ts'), 'export default {};');
  writeFileSync(join(folder, 'index.html'), PAGE_TITLE);
  return folder;
}

/** A port that was free a moment ago. */
async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const address = server.address();
  server.close();
  await once(server, 'close');
  if (typeof address !== 'object' || address === null) throw new Error('the server has no TCP address');
  return address.port;
}

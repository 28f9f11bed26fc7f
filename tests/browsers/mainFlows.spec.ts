// One visit through the main flows. Each project of playwright.config.ts runs it in one browser, served or from the single file.
import { writeFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { PNG } from 'pngjs';
import { ACTIVE_PANE, allAgree } from '../e2e/helpers.ts';
import { builtInLesson } from '../e2e/lessonFixtures.ts';
import { MORE_LINES, QUICK_ACTIONS, SIDE_CONSOLES } from '../e2e/navigation.ts';
import { replayInNode } from '../e2e/replayInNode.ts';
import { settledView } from '../e2e/scrolling.ts';
import { test } from './fixtures.ts';
import type { Tab } from './tab.ts';

const STDOUT = '[data-region="prompt"] [data-kind="stdout"]';

/** Polls a value, and advances virtual time by half a second before each reading. */
function expectInTime<T>(tab: Tab, read: () => Promise<T>) {
  return expect.poll(() => tab.withRun((run) => run.advanceTo(run.live() + 500_000)).then(read), { intervals: [50] });
}

async function chooseMenuItem(tab: Tab, menu: string, id: string): Promise<void> {
  await tab.click(`[data-menu="${menu}"] > button`);
  await tab.click(`[data-choice="${id}"]`);
}

async function typeLine(tab: Tab, line: string): Promise<void> {
  await tab.click(`${ACTIVE_PANE} input`);
  await tab.type(`${line}\n`);
}

/** Presses the lesson's primary button at each step, until an element is shown. */
async function advanceLessonTo(tab: Tab, selector: string): Promise<void> {
  const advance = (target: string) => {
    const isShown = document.querySelector(target) !== null;
    if (!isShown && document.querySelector('[data-lesson][data-where="step"]') !== null)
      document.querySelector<HTMLElement>('[data-action="nextInLesson"]')?.click();
    return isShown;
  };
  await expect.poll(() => tab.evaluate(advance, selector), { intervals: [100] }).toBe(true);
}

/** Returns the file that the export dialog hands to the browser. WebKit's driver has no access to downloads. */
async function saveImage(tab: Tab, type: 'SVG' | 'PNG'): Promise<Buffer> {
  await tab.evaluate(() => {
    const { createObjectURL } = URL;
    delete document.body.dataset.saved;
    HTMLAnchorElement.prototype.click = () => undefined;
    URL.createObjectURL = (blob: Blob) => {
      const reader = new FileReader();
      reader.onload = () => document.body.setAttribute('data-saved', String(reader.result).replace(/.*,/, ''));
      if (blob.type.startsWith('image/')) {
        reader.readAsDataURL(blob);
        URL.createObjectURL = createObjectURL;
      }
      return createObjectURL(blob);
    };
  });
  await tab.click('button', `Save as ${type}`);
  const saved = () => tab.evaluate(() => document.body.dataset.saved ?? '');
  await expect.poll(saved).not.toBe('');
  const file = Buffer.from(await saved(), 'base64');
  writeFileSync(test.info().outputPath(`export.${type.toLowerCase()}`), file);
  return file;
}

test('the main flows', async ({ tab, source }) => {
  const outcome = () => tab.withRun(async (run) => ({ hash: run.traceHash(), digests: await run.digests() }));

  await test.step('a first visit shows a running cluster', async () => {
    await tab.ready();
    const opened = await tab.withRun((run) => run.live());
    await expect.poll(() => tab.withRun((run) => run.live())).toBeGreaterThan(opened);
    await tab.withRun((run) => run.advanceTo(run.live() + 1_000_000));
    expect(await tab.texts('[aria-label="Welcome"] button')).toEqual(['Start the introduction']);
    expect(await tab.texts('[data-stage-member]')).toHaveLength(5);
  });

  await test.step('each member has a worker, beside the bus, the historian and the painter', async () => {
    await tab.withRun((run) => run.verifyReplay());
    await expect.soft.poll(() => tab.driver.countWorkers()).toBe(5 + 3);
  });

  await test.step('in a partition only the majority commits, and its value survives healing', async () => {
    await tab.click(QUICK_ACTIONS.split);
    await expectInTime(tab, () => tab.texts('li[data-island]')).toHaveLength(2);
    await tab.click(SIDE_CONSOLES);
    await expect.poll(() => tab.texts('[data-pane]')).toHaveLength(2);
    await expect.poll(() => tab.texts(`${ACTIVE_PANE} input:focus`)).toHaveLength(1);
    await tab.type('put color blue\nput color yellow\n');
    const yellow = () => tab.texts('li[data-member][data-value="yellow"]');
    await expectInTime(tab, yellow).toHaveLength(3);
    await tab.click(QUICK_ACTIONS.heal);
    await expectInTime(tab, yellow).toHaveLength(5);
    await expectInTime(tab, () => tab.withRun(allAgree)).toBe(true);
    await expectInTime(tab, () => tab.withRun((run) => run.frame().calls.some(({ state }) => state === 'open'))).toBe(false);
  });

  await test.step('a pipe runs, and a watch reports a put', async () => {
    await typeLine(tab, 'etcdctl get color | rev');
    await expectInTime(tab, async () => (await tab.texts(STDOUT)).join()).toContain('wolley');
    await typeLine(tab, 'watch color');
    await expectInTime(tab, () => tab.withRun((run) => run.frame().calls.map(({ kind }) => kind))).toContain('watch');
    await tab.click(QUICK_ACTIONS.put);
    await expectInTime(tab, async () => (await tab.texts(STDOUT)).join('\n')).toContain('PUT\ncolor');
  });

  await test.step('the trace hash and the members equal those of a replay in Node', async () => {
    const plan = await tab.withRun((run) => ({ scenario: run.scenario, journal: run.journal(), until: run.live() }));
    expect(await outcome()).toEqual(replayInNode(plan, plan.until));
  });

  await test.step('a reload continues the run', async () => {
    const before = await outcome();
    await expect.poll(() => tab.evaluate(() => sessionStorage.getItem('etcdscope.tab')), 'autosave has started').not.toBeNull();
    const serviceWorker = () => tab.evaluate(async () => (await navigator.serviceWorker.getRegistration())?.active?.state);
    if (source === 'served') await expect.poll(serviceWorker).toBe('activated');
    await tab.driver.reload();
    await tab.ready();
    await expect.poll(outcome).toEqual(before);
  });

  await test.step('an exported image has the cluster and the fonts', async () => {
    // Under a service worker, Firefox applies the Content-Security-Policy differently to the export's iframe.
    if (source === 'served') expect(await tab.evaluate(() => navigator.serviceWorker.controller !== null)).toBe(true);
    await tab.click('[data-action="send"]');
    await tab.click('button', 'Export image');
    const { width, height } = PNG.sync.read(await saveImage(tab, 'PNG'));
    expect([width, height]).toEqual([1920, 1080]);
    await tab.click('fieldset label', 'Cluster');
    const svg = String(await saveImage(tab, 'SVG'));
    expect(new Set(svg.match(/(?<=>)n\d(?=<)/g))).toEqual(new Set(['n1', 'n2', 'n3', 'n4', 'n5']));
    expect(svg.includes('@font-face')).toBe(true);
    await tab.click('dialog[open] button', 'Close');
  });

  await test.step('a lesson asks a question and explains the answer', async () => {
    await tab.click('[data-action="learn"]');
    await tab.click('[data-section="all"]');
    await tab.click('[data-item="L05"]');
    await advanceLessonTo(tab, '[data-answer]');
    await tab.click('[data-answer]');
    await advanceLessonTo(tab, 'li[data-verdict]');
    const [question] = builtInLesson('L05').scenes.flatMap(({ marks }) => marks.filter((mark) => mark.type === 'question'));
    const why = question?.answers[0]?.why;
    // The page joins a number and its unit with a no-break space.
    const verdicts = (await tab.texts('li[data-verdict]')).join().replace(/\s/g, ' ');
    expect(verdicts).toContain(typeof why === 'object' ? why.en.replace(/[`*]/g, '') : why);
  });

  await test.step('a click counts if its button moves between press and release', async () => {
    await chooseMenuItem(tab, 'teach', 'writeLesson');
    await tab.evaluate(() => {
      const move = ({ target }: Event) =>
        target instanceof HTMLElement && target.closest('button')?.style.setProperty('translate', '0 100px');
      window.addEventListener('mousedown', move, { once: true });
    });
    await tab.click('button', 'Start with an example');
    await expect.poll(() => tab.texts('[data-code-editor]')).toHaveLength(1);
  });

  await test.step('the lesson editor compiles a typed caption, and the player shows it', async () => {
    await expect.poll(() => tab.texts('[data-compiled="true"]')).toHaveLength(1);
    await chooseMenuItem(tab, 'insert', 'caption');
    await expect.poll(() => tab.texts('[data-code-editor]:focus-within')).toHaveLength(1);
    await tab.type('typed here');
    await expect.poll(async () => (await tab.texts('[data-marked]')).join()).toContain('typed here');
  });
});

test('the console rests at a tall answer, follows a stream, and keeps the reader’s position', async ({ tab }) => {
  const view = () => tab.evaluate(settledView, '[role="log"] [data-line]');
  const advance = () => tab.withRun((run) => run.advanceTo(run.live() + 16_000_000));
  await tab.ready();
  await typeLine(tab, 'get --help');
  await expect.poll(() => tab.texts(MORE_LINES)).toHaveLength(1);
  expect((await view()).text).toBe('n1 $ get --help');

  await tab.type('fault workload 10/s reads 0%\nwatch "" --prefix\n');
  await expectInTime(tab, () => tab.texts(STDOUT)).toContain('PUT');
  await advance();
  await expect.poll(() => tab.texts(MORE_LINES)).toHaveLength(0);
  await tab.wheel('[role="log"]', -120);
  await expect.poll(() => tab.texts(MORE_LINES)).toHaveLength(1);
  const before = await view();
  await advance();
  expect(await view()).toEqual(before);
  // Show earlier lines adds rows above the reader.
  const rowCount = (await tab.texts(STDOUT)).length;
  await tab.evaluate(() => document.querySelector<HTMLElement>('[role="log"] > button')?.click());
  await expect.poll(async () => (await tab.texts(STDOUT)).length).toBeGreaterThan(rowCount);
  expect(await view()).toEqual(before);

  await tab.click(MORE_LINES);
  await advance();
  await expect.poll(() => tab.texts(MORE_LINES)).toHaveLength(0);
});

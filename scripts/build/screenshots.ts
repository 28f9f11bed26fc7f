/**
 * Takes the pictures of the READMEs and the guides from the built page, in both languages. Each scene is a seeded run, paused and
 * advanced to fixed events.
 *
 *     npm run build && npm run screenshots [-- SCENE… LANGUAGE…]
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { type Browser, chromium, type Page } from 'playwright';
import { serve } from '../../src/cli/page/staticServer.ts';
import { CHROMIUM_ARGS, obtainChromium } from '../test/findChromium.ts';
import { type AnimationFrame, encodeGif, encodePng } from './encodeImages.ts';

interface Scene {
  /** Default: `?seed=1`. */
  readonly query?: string;
  readonly settings?: object;
  readonly viewport?: { readonly width: number; readonly height: number };
  /** A scene that captures frames becomes a GIF. Any other becomes a PNG of its final state. */
  play(page: Page, capture: (delayMs: number) => Promise<void>): Promise<void>;
}

const LANGUAGES = ['en', 'zh'];
const VIEWPORT = { width: 1366, height: 768 };
const PROMPT = '[data-pane][data-active] input';
const HAS_CANDIDATE = `run.frame().members.some((member) => member.role === 'candidate')`;

const SCENES: Readonly<Record<string, Scene>> = {
  partition: {
    viewport: { width: 1280, height: 720 },
    settings: { hall: true },
    async play(page, capture) {
      const recordFrames = async (frames: number, strideMs: number, delayMs: number) => {
        for (let frame = 0; frame < frames; frame++) {
          await advance(page, strideMs);
          await capture(delayMs);
        }
      };
      await advance(page, 600);
      await capture(1_500);
      await partition(page);
      await recordFrames(1, 1, 1_800);
      await page.click('[data-action="side-consoles"]');
      await type(page, 'put color blue');
      await recordFrames(9, 3, 160);
      await recordFrames(1, 30, 2_000);
      await advanceUntil(page, `run.frame().members.some((member) => member.role === 'preCandidate')`);
      await recordFrames(16, 4, 180);
      await recordFrames(1, 150, 1_500);
      await type(page, 'put color yellow');
      await recordFrames(6, 10, 180);
      await recordFrames(1, 100, 4_000);
      await page.click('[data-cluster-action="heal"]');
      await recordFrames(1, 1, 1_200);
      await advanceUntil(page, `run.frame().flights.some((flight) => flight.kind === 'append')`);
      await recordFrames(3, 1, 600);
      await advanceUntil(page, `run.frame().members.filter((member) => member.truncation).length === 2`);
      await capture(3_500);
      await recordFrames(1, 200, 2_500);
    },
  },
  repair: {
    query: '?scene=figure7',
    viewport: { width: 1280, height: 720 },
    settings: { hall: true },
    async play(page) {
      await page.waitForFunction('etcdscope.run().frame().members.length === 7');
      await evaluate(page, `while (!run.frame().members[5].truncation) await run.goToStep('next')`);
    },
  },
  screen: {
    async play(page) {
      await advance(page, 600);
      await type(page, 'put color blue');
      await advance(page, 20);
      await numberRegions(page, {
        topbar: 0.72,
        statement: 0.96,
        stage: 0.96,
        log: 0.91,
        changes: 0.8,
        prompt: 0.5,
        timeline: 0.35,
      });
    },
  },
  store: {
    viewport: { width: 1280, height: 720 },
    settings: { hall: true },
    async play(page) {
      await advance(page, 600);
      await page.click('[data-switch-to="store"]');
      for (const line of [
        'put /jobs/backup daily',
        'put /jobs/report weekly',
        'put /jobs/backup hourly',
        'del /jobs/report',
        'get /jobs/ --prefix --rev=6',
      ]) {
        await type(page, line);
        await advance(page, 200);
      }
      // The Store's queries are throttled, so its chart follows the last response a moment later.
      await page.waitForTimeout(1_000);
    },
  },
  faults: {
    async play(page) {
      await advance(page, 600);
      // The Partition button would leave a hint under the menu.
      await type(page, 'fault partition 4,5');
      await advance(page, 3_000);
      await page.click('[data-stage-member="3"]');
      await page.waitForSelector('[role="menu"]');
    },
  },
  branches: {
    settings: { dockView: 'timeline' },
    async play(page) {
      await advance(page, 1_900);
      await page.click('[data-cluster-action="stop"]');
      await advance(page, 4_000);
      await evaluate(page, 'run.seek(5_500_000)');
      await partition(page);
      await page.waitForSelector('[data-region="branches"]');
      await advanceUntil(page, HAS_CANDIDATE);
      await advance(page, 2_500);
    },
  },
  console: {
    async play(page) {
      await advance(page, 600);
      await type(page, 'watch color');
      await advance(page, 100);
      await page.click('[data-action="second-console"]');
      for (const value of ['blue', 'gold']) {
        await type(page, `put color ${value}`);
        await advance(page, 200);
      }
    },
  },
  inspector: {
    settings: { dockView: 'sequence' },
    async play(page) {
      await advance(page, 600);
      await page.click('[data-cluster-action="stop"]');
      await advanceUntil(page, HAS_CANDIDATE);
      await advance(page, 80);
      await page.focus('[data-region="sequence"] [role="application"]');
      const status = page.locator('[data-region="sequence"] [data-caption]');
      while (!/MsgApp\b/.test(await status.innerText())) {
        await page.keyboard.press('ArrowRight');
        await evaluate(page, '');
      }
      await page.keyboard.press('Enter');
      await page.waitForSelector('section[data-panel="inspector"] >> text=prevLogIndex');
      await page.getByText(/Why was this message sent|为什么发送这条消息/).waitFor();
    },
  },
  lesson: {
    query: '?lesson=intro',
    viewport: { width: 1280, height: 720 },
    async play(page) {
      const headline = page.locator('[data-region="task"]');
      await page.waitForSelector('[data-action="nextInLesson"]');
      while (!/sends the entry to both|发给两个 Follower/.test(await headline.innerText())) {
        // Unlike Next, a clicker's key passes a question.
        await page.keyboard.press('PageDown');
        await evaluate(page, '');
      }
    },
  },
  learn: {
    async play(page) {
      await advance(page, 600);
      await page.click('[data-action="learn"]');
      await page.waitForSelector('[data-item="intro"]');
    },
  },
  exercise: {
    query: '?practice=history,1',
    async play(page) {
      await page.waitForSelector('dialog [data-type="asked"]');
    },
  },
  lecture: {
    query: '?preset=paper&seed=1',
    settings: { hall: true },
    async play(page) {
      await page.click('[data-menu="views"] > button');
      await page.click('[data-choice="rules"]');
      await page.waitForSelector('section[data-panel="rules"]');
      await evaluate(page, `while (!(${HAS_CANDIDATE})) await run.goToStep('next')`);
    },
  },
  class: {
    query: '?lesson=L12',
    viewport: { width: 1280, height: 720 },
    async play(page) {
      await page.waitForSelector('[data-action="nextInLesson"]');
      await page.getByRole('button', { name: /^(Teach|教学)/ }).click();
      await page.getByRole('menuitem', { name: /Class mode|课堂模式/ }).click();
      await page.click('[data-action="startClass"]');
      while (!(await page.isVisible('[data-question]'))) {
        await page.keyboard.press('PageDown');
        await evaluate(page, 'while (run.state().playing) await new Promise(requestAnimationFrame)');
      }
      await page.fill('[inputmode="numeric"]', ['9', '14', '5'].slice(0, await page.locator('[data-answer]').count()).join(' '));
      await page.keyboard.press('Enter');
    },
  },
  editor: {
    async play(page) {
      await page.click('[data-menu="teach"] > button');
      await page.click('[data-choice="writeLesson"]');
      await page.getByRole('button', { name: /Start with an example|从示例开始/ }).click();
      await page.waitForSelector('[data-lesson]');
    },
  },
  search: {
    async play(page) {
      await advance(page, 600);
      await page.keyboard.press('Control+k');
      await page.fill('[data-region="palette"] input', 'leader');
    },
  },
};

/** Runs a script in the page with `run` in scope, and waits for the page to show its result. */
function evaluate(page: Page, script: string): Promise<number> {
  return page.evaluate(`(async () => {
    await etcdscope.whenIdle();
    const run = etcdscope.run();
    const result = await (async () => { ${script} })();
    etcdscope.wake();
    await etcdscope.whenIdle();
    return result;
  })()`);
}

async function advance(page: Page, virtualMs: number): Promise<void> {
  await evaluate(page, `await run.advanceTo(run.live() + ${virtualMs * 1_000})`);
}

async function advanceUntil(page: Page, condition: string): Promise<void> {
  await evaluate(
    page,
    `const end = run.live() + 10_000_000;
    while (!(${condition})) {
      if (run.live() > end) throw new Error('the scene did not reach its event');
      await run.advanceTo(run.live() + 5_000);
    }`,
  );
}

/** Leaves the leader in the minority. */
async function partition(page: Page): Promise<void> {
  await page.click('[data-cluster-action="split"]');
}

async function type(page: Page, line: string): Promise<void> {
  await page.fill(PROMPT, line);
  await page.press(PROMPT, 'Enter');
}

/**
 * Draws the numbers that the guides' list of regions refers to.
 * @param regions each with its number's position across its width, 0 to 1
 */
async function numberRegions(page: Page, regions: Readonly<Record<string, number>>): Promise<void> {
  await page.evaluate(`${JSON.stringify(Object.entries(regions))}.forEach(([region, across], i) => {
    const box = document.querySelector('[data-region="' + region + '"]').getBoundingClientRect();
    const badge = document.body.appendChild(document.createElement('div'));
    badge.textContent = i + 1;
    badge.style.cssText = 'position:fixed;z-index:999;width:26px;border-radius:50%;background:#111;color:#fff;font:700 15px/26px var(--font-ui);text-align:center';
    badge.style.left = box.left + box.width * across - 13 + 'px';
    badge.style.top = box.top + box.height * 0.5 - 13 + 'px';
  })`);
}

/** Toasts close by the wall clock and the pointer leaves hover effects, so a picture has neither. */
async function screenshot(page: Page): Promise<Buffer> {
  await page.mouse.move(0, 0);
  await page.evaluate(`[...document.querySelectorAll('[data-toasts] button')].at(-1)?.click()`);
  await evaluate(page, '');
  return page.screenshot({ animations: 'disabled' });
}

async function open(browser: Browser, url: string, scene: Scene, language: string): Promise<Page> {
  const { query = '?seed=1', viewport = VIEWPORT } = scene;
  const page = await browser.newPage({ viewport, reducedMotion: 'reduce', serviceWorkers: 'block' });
  const settings = JSON.stringify({ theme: 'light', language, visits: 9, ...scene.settings });
  // Pauses the run when the page publishes its scripting API, before any virtual time has passed.
  await page.addInitScript(`
    localStorage.setItem('etcdscope.settings', ${JSON.stringify(settings)});
    Object.defineProperty(window, 'etcdscope', { configurable: true, set(api) {
      Object.defineProperty(window, 'etcdscope', { value: api });
      api.run().pause();
    } });`);
  await page.goto(url + query);
  await page.waitForSelector('[data-stage-member]');
  await page.evaluate('document.fonts.ready.then(() => undefined)');
  return page;
}

async function record(browser: Browser, url: string, scene: Scene, language: string): Promise<[extension: string, Uint8Array]> {
  const page = await open(browser, url, scene, language);
  const frames: AnimationFrame[] = [];
  await scene.play(page, async (delayMs) => void frames.push({ png: await screenshot(page), delayMs }));
  const still = frames.length === 0 ? await screenshot(page) : undefined;
  await page.close();
  return still === undefined ? ['gif', encodeGif(frames)] : ['png', encodePng(still)];
}

async function main(names: readonly string[]): Promise<void> {
  const known = [...Object.keys(SCENES), ...LANGUAGES];
  const unknown = names.find((name) => !known.includes(name));
  if (unknown !== undefined) throw new Error(`"${unknown}" is no scene or language. Choose from: ${known.join(', ')}`);
  const isChosen = (name: string, all: readonly string[]) => names.includes(name) || !all.some((each) => names.includes(each));
  const site = await serve({ root: 'dist' });
  const browser = await chromium.launch({ executablePath: obtainChromium().path, args: [...CHROMIUM_ARGS] });
  try {
    for (const language of LANGUAGES.filter((each) => isChosen(each, LANGUAGES))) {
      mkdirSync(`docs/images/${language}`, { recursive: true });
      for (const [name, scene] of Object.entries(SCENES).filter(([each]) => isChosen(each, Object.keys(SCENES)))) {
        const [extension, bytes] = await record(browser, site.url, scene, language);
        const file = `docs/images/${language}/${name}.${extension}`;
        writeFileSync(file, bytes);
        console.log(`${file}  ${Math.round(bytes.length / 1000)} kB`);
      }
    }
  } finally {
    await browser.close();
    await site.close();
  }
}

await main(process.argv.slice(2));

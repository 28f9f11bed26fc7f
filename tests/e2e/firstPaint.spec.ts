/**
 * The first paint already shows the cluster. Every frame is inspected, from the first with content until the workers have taken
 * over: the members are present, do not move, and have the roles that the run later reports.
 *
 * @covers src/ui/app/firstPaint
 * @covers scripts/build
 */
import { devices, expect, type Page, test } from '@playwright/test';
import { ENGLISH, type Messages } from '../../src/i18n/index.ts';
import { zh } from '../../src/i18n/zh/index.ts';
import { inPage, leaderOf, pause } from './helpers.ts';

test.use({ reducedMotion: 'no-preference' });

interface Observations {
  /** Member positions, roles and theme; one entry per change. */
  readonly frames: {
    readonly positions: string;
    readonly roles: string;
    readonly appearance: string;
    readonly statement: string;
  }[];
  /** Layout shifts below the top bar. */
  readonly layoutShifts: string[];
  /** The explanations below the headline; one entry per change. */
  readonly reasons: string[];
}
declare global {
  interface Window {
    seen: Observations;
  }
}
/** The DOM library lacks it. */
interface LayoutShift extends PerformanceEntry {
  readonly sources: readonly { readonly node: Node | null; readonly previousRect: DOMRect; readonly currentRect: DOMRect }[];
}

/** Inspects the page in every frame until playback has started. */
async function recordFirstFrames(page: Page, address: string, settings: object): Promise<Observations> {
  await page.addInitScript((stored) => {
    localStorage.setItem('etcdscope.settings', JSON.stringify(stored));
    const seen: Observations = { frames: [], layoutShifts: [], reasons: [] };
    new PerformanceObserver((list) => {
      for (const entry of list.getEntries() as LayoutShift[]) {
        // The top bar is excluded, because its speed label changes when playback starts.
        for (const { node, previousRect, currentRect } of entry.sources)
          if (node?.parentElement?.closest('main') != null)
            seen.layoutShifts.push(`${node.nodeName} "${node.textContent}" ${JSON.stringify([previousRect, currentRect])}`);
      }
    }).observe({ type: 'layout-shift', buffered: true });
    const sampleFrame = () => {
      const run = window.etcdscope?.run();
      // First the static placeholder, then the app; never both and never neither.
      const shown = [document.getElementById('opening'), document.querySelector('#root:not(:empty)')].filter(
        (each) => each != null,
      );
      for (const page of shown) {
        const members = [...page.querySelectorAll('[data-first-member], [data-stage-member]')];
        const { x, y } = members[0]?.closest('svg')?.getBoundingClientRect() ?? { x: 0, y: 0 };
        const { dataset } = document.documentElement;
        const frame = {
          positions: [Math.round(x), Math.round(y), ...members.map((member) => member.getAttribute('transform'))].join(' '),
          roles: members.map((member) => `${member.getAttribute('data-health')} ${member.getAttribute('data-role')}`).join(', '),
          appearance: `${dataset.theme} ${dataset.mode}`,
          statement: page.querySelector('[data-region="statement"] h2')?.textContent ?? '',
        };
        if (JSON.stringify(frame) !== JSON.stringify(seen.frames.at(-1))) seen.frames.push(frame);
        const reason = page.querySelector('[data-region="statement"] p[data-mode]')?.textContent;
        if (reason && reason !== seen.reasons.at(-1)) seen.reasons.push(reason);
      }
      const isPlaying = run?.state().phase === 'ready' && run.playhead() > 4_100_000;
      // A copy, because the observer continues, and playback soon changes the texts.
      if (isPlaying && document.getElementById('opening') === null) window.seen = structuredClone(seen);
      else requestAnimationFrame(sampleFrame);
    };
    requestAnimationFrame(sampleFrame);
  }, settings);
  await page.goto(address);
  await page.waitForFunction(() => window.seen !== undefined);
  await pause(page);
  return page.evaluate(() => window.seen);
}

const SETTINGS = { theme: 'light', language: 'en', visits: 9, chipsDone: [] };
const CASES = [
  { name: 'a first visit', settings: {}, appearance: 'light desktop', messages: ENGLISH },
  {
    name: 'a dark page in 中文',
    settings: { ...SETTINGS, theme: 'dark', language: 'zh' },
    appearance: 'dark desktop',
    messages: zh,
  },
  {
    name: 'presentation mode',
    settings: { ...SETTINGS, hall: true, sizes: { column: 500 } },
    appearance: 'light projector',
    messages: ENGLISH,
  },
];

/** Expects the placeholder and then the app, with the same positions and roles. */
async function expectOneCluster(
  page: Page,
  { frames, layoutShifts }: Observations,
  appearance: string,
  messages: Messages,
): Promise<void> {
  const roles = await inPage(page, (run) =>
    run
      .frame()
      .members.map(({ health, role }) => `${health} ${role}`)
      .join(', '),
  );
  expect(roles).toContain('up leader');
  const { leader, term } = await leaderOf(page);
  const statement = messages.headline.leaderStatus({ type: 'leads', leader: `n${leader}`, term });
  const positions = frames[0]?.positions;
  expect(positions?.match(/translate/g)).toHaveLength(5);
  expect(frames).toEqual([
    { positions, roles, appearance, statement: '' },
    { positions, roles, appearance, statement },
  ]);
  expect(layoutShifts).toEqual([]);
}

for (const { name, settings, appearance, messages } of CASES) {
  test(`${name} starts with the cluster`, async ({ page }) => {
    await expectOneCluster(page, await recordFirstFrames(page, './', settings), appearance, messages);
  });
}

test.describe('on a phone', () => {
  const { defaultBrowserType: _, ...phone } = devices['iPhone 13'];
  test.use(phone);
  test('the page starts with the cluster', async ({ page }) => {
    await expectOneCluster(page, await recordFirstFrames(page, './', SETTINGS), 'light desktop', ENGLISH);
  });
});

test('another seed starts with its members in place, without roles until they are known', async ({ page }) => {
  const { frames, layoutShifts, reasons } = await recordFirstFrames(page, './?seed=7', SETTINGS);
  expect(new Set(frames.map(({ positions }) => positions)).size).toBe(1);
  expect(frames[0]?.roles).toBe(Array(5).fill('stopped follower').join(', '));
  expect(frames.at(-1)?.roles).toContain('up leader');
  // No frame explains the cluster as it was before it started.
  expect(reasons.filter((reason) => !reason.includes(ENGLISH.chrome.startingDetail))).toEqual([
    expect.stringContaining(ENGLISH.headline.why({ type: 'heartbeats', heartbeat: 100_000 })),
  ]);
  expect(layoutShifts).toEqual([]);
});

test('few files are loaded before the first paint', async ({ page }) => {
  await page.goto('/');
  await page.waitForFunction(() => performance.getEntriesByName('first-contentful-paint').length > 0);
  const files = await page.evaluate(() =>
    performance
      .getEntriesByType('resource')
      .filter(({ startTime }) => startTime < (performance.getEntriesByName('first-contentful-paint')[0]?.startTime ?? 0))
      .map(({ name }) => name.replace(/^.*\/(.*)-.*\.js$/, '$1').replace(/^.*\//, '')),
  );
  // The page's code, the bundler's runtime, and the worker's entry with its imports. Split into 50 files, they delayed the paint.
  expect(files.length, files.join(', ')).toBeLessThan(14);
});

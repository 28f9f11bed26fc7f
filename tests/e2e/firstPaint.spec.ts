// The first picture is the cluster. Each frame of the browser is looked at just before it is painted, from the first that has any content until
// the workers have taken over: the members stand in it, nobody moves, and what is seen is what the run then tells.
import { devices, expect, type Page, test } from '@playwright/test';
import { inPage, pause } from './helpers.ts';

test.use({ reducedMotion: 'no-preference' });

interface Seen {
  /** Where the members stood, and how the page looked: an entry for each change. */
  readonly pictures: { readonly places: string; readonly roles: string; readonly look: string; readonly statement: string }[];
  /** Layout shifts below the top bar. */
  readonly jumps: string[];
}
declare global {
  interface Window {
    seen: Seen;
  }
}
/** The DOM library lacks it. */
interface LayoutShift extends PerformanceEntry {
  readonly sources: readonly { readonly node: Node | null }[];
}

/** Looks at the page in every frame until its clock runs. */
async function watchOpening(page: Page, address: string, settings: object): Promise<Seen> {
  await page.addInitScript((kept) => {
    localStorage.setItem('etcdscope.settings', JSON.stringify(kept));
    const seen: Seen = { pictures: [], jumps: [] };
    window.seen = seen;
    new PerformanceObserver((list) => {
      for (const entry of list.getEntries() as LayoutShift[]) {
        // The bar above tells how fast time goes, and that begins here.
        const moved = entry.sources.filter(({ node }) => node?.parentElement?.closest('main') != null);
        if (moved.length > 0) seen.jumps.push(JSON.stringify(moved));
      }
    }).observe({ type: 'layout-shift', buffered: true });
    const look = () => {
      const run = window.etcdscope?.run();
      // First a picture alone, then the page, never both and never neither.
      const shown = [document.getElementById('opening'), document.getElementById('root')?.firstElementChild].filter(
        (each) => each != null,
      );
      for (const page of shown) {
        const members = [...page.querySelectorAll('[data-first-member], [data-stage-member]')];
        const { x, y } = members[0]?.closest('svg')?.getBoundingClientRect() ?? { x: 0, y: 0 };
        const { dataset } = document.documentElement;
        const picture = {
          places: [Math.round(x), Math.round(y), ...members.map((member) => member.getAttribute('transform'))].join(' '),
          roles: members.map((member) => `${member.getAttribute('data-health')} ${member.getAttribute('data-role')}`).join(', '),
          look: `${dataset.theme} ${dataset.mode}`,
          statement: page.querySelector('[data-region="statement"] h2')?.textContent ?? '',
        };
        if (JSON.stringify(picture) !== JSON.stringify(seen.pictures.at(-1))) seen.pictures.push(picture);
      }
      if (run === undefined || run.state().phase !== 'ready' || run.playhead() <= 4_100_000) requestAnimationFrame(look);
    };
    requestAnimationFrame(look);
  }, settings);
  await page.goto(address);
  await page.waitForFunction(
    () => (window.etcdscope?.run().playhead() ?? 0) > 4_100_000 && window.etcdscope?.run().state().phase === 'ready',
  );
  await pause(page);
  return page.evaluate(() => window.seen);
}

const KEPT = { theme: 'light', language: 'en', visits: 9, chipsDone: [] };
const CASES = [
  { name: 'a first visit', settings: {}, look: 'light desk', leads: 'leads' },
  { name: 'a dark page', settings: { ...KEPT, theme: 'dark' }, look: 'dark desk', leads: 'leads' },
  { name: 'a page in 中文', settings: { ...KEPT, language: 'zh' }, look: 'light desk', leads: '是任期' },
  { name: 'a hall', settings: { ...KEPT, hall: true, sizes: { column: 500 } }, look: 'light projector', leads: 'leads' },
];

/** The picture, then the page in its place, in which the members stand as they stood and are what they were. */
async function expectOneCluster(page: Page, { pictures, jumps }: Seen, look: string, leads: string): Promise<void> {
  const roles = await inPage(page, (run) =>
    run
      .frame()
      .members.map(({ health, role }) => `${health} ${role}`)
      .join(', '),
  );
  expect(roles).toContain('up leader');
  const places = pictures[0]?.places;
  expect(places?.match(/translate/g)).toHaveLength(5);
  expect(pictures).toEqual([
    { places, roles, look, statement: '' },
    { places, roles, look, statement: expect.stringContaining(leads) },
  ]);
  expect(jumps).toEqual([]);
}

for (const { name, settings, look, leads } of CASES) {
  test(`${name} begins with the cluster`, async ({ page }) => {
    await expectOneCluster(page, await watchOpening(page, './', settings), look, leads);
  });
}

test.describe('on a phone', () => {
  const { defaultBrowserType: _, ...phone } = devices['iPhone 13'];
  test.use(phone);
  test('it begins with the cluster as well', async ({ page }) => {
    await expectOneCluster(page, await watchOpening(page, './', KEPT), 'light desk', 'leads');
  });
});

test('another run begins with its members, of whom nothing is said before it is known', async ({ page }) => {
  const { pictures, jumps } = await watchOpening(page, './?seed=7', KEPT);
  expect(new Set(pictures.map(({ places }) => places)).size).toBe(1);
  expect(pictures[0]?.roles).toBe(Array(5).fill('stopped follower').join(', '));
  expect(pictures.at(-1)?.roles).toContain('up leader');
  expect(jumps).toEqual([]);
});

test('what the page loads before its first picture is few files', async ({ page }) => {
  await page.goto('/');
  await page.waitForFunction(() => performance.getEntriesByName('first-contentful-paint').length > 0);
  const files = await page.evaluate(() =>
    performance
      .getEntriesByType('resource')
      .filter(({ startTime }) => startTime < (performance.getEntriesByName('first-contentful-paint')[0]?.startTime ?? 0))
      .map(({ name }) => name.replace(/^.*\/(.*)-.*\.js$/, '$1').replace(/^.*\//, '')),
  );
  // The page's code, the bundler's own, the worker's entry and what it asks for: in 50 files they kept the picture waiting.
  expect(files.length, files.join(', ')).toBeLessThan(14);
});

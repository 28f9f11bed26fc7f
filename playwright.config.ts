import { defineConfig } from '@playwright/test';
import { CHROMIUM_ARGS, obtainChromium } from './scripts/test/findChromium.ts';
import { writeTestFontConfig } from './scripts/test/fontConfig.ts';
import { scaled } from './tests/scale.ts';

const chromium = obtainChromium();
if (process.env.CHROME !== chromium.path) console.error(`Chromium: ${chromium.path} (${chromium.source})`);
// Playwright loads this file again in each worker; the variable saves them the search.
process.env.CHROME = chromium.path;

// Playwright would report each of the service worker's hundreds of downloads. So `setOffline` does not reach that worker, and
// offline.spec.ts takes its server down too.
process.env.PLAYWRIGHT_DISABLE_SERVICE_WORKER_NETWORK = '1';

/** A page lives for a few seconds, in which V8's optimizing compilers cost more than they save. */
const NO_OPTIMIZER = '--js-flags=--no-maglev --no-turbofan';

/**
 * A navigation keeps its frame and compositor instead of creating new ones. This replaces Playwright's flag, so it repeats those
 * features.
 */
const REUSE_FRAMES =
  '--enable-features=RenderDocument:level/crashed-frame,CDPScreenshotNewSurface,SkipListAccountsWithoutGaiaCookies';

const launchOptions = {
  executablePath: chromium.path,
  args: [...CHROMIUM_ARGS, NO_OPTIMIZER, REUSE_FRAMES],
  // Outside `outputDir`, which Playwright empties at startup.
  env: { ...withoutUndefined(process.env), ...writeTestFontConfig('test-results/fonts') },
};

function withoutUndefined(env: NodeJS.ProcessEnv): Record<string, string> {
  return Object.fromEntries(Object.entries(env).flatMap(([name, value]) => (value === undefined ? [] : [[name, value]])));
}

/**
 * Specs that leave behind what a reset does not clear (a service worker, a quota, storage of frames or files), and so need a fresh
 * context.
 */
const FRESH_CONTEXT_SPECS = /(embed|offline|randomUser|singleFile|tabCrash)\.spec\.ts$/;
/** The tag of tests/e2e/fixtures.ts. */
const MEMBER_WORKERS = /@member-workers/;

/** Set by the global set-up, before the workers read this file. */
const baseURL = process.env.ETCDSCOPE_URL;

export default defineConfig({
  testDir: 'tests/e2e',
  outputDir: 'test-results/browser',
  globalSetup: './scripts/test/globalSetup.ts',
  // A test spends much of its time waiting for frames and replies, so two workers cannot keep two cores busy. Tests must therefore
  // leave dist/ unchanged and let the system choose their ports.
  workers: 3,
  fullyParallel: true,
  forbidOnly: true,
  retries: 0,
  // Generous: tests wait for states, and a slow machine must not fail them.
  timeout: scaled(240_000),
  expect: { timeout: 45_000 },
  reporter: 'list',
  use: {
    ...(baseURL === undefined ? {} : { baseURL }),
    browserName: 'chromium',
    launchOptions,
    locale: 'en-GB',
    timezoneId: 'UTC',
    viewport: { width: 1440, height: 900 },
    // Without a GPU, every frame of a transition is expensive. Specs that cover motion switch it back on.
    reducedMotion: 'reduce',
    // The context is cleared between tests but keeps its compiled code, which saves a quarter of the work.
    reuseContext: true,
    // The service worker downloads the whole page again, so only its own tests enable it.
    serviceWorkers: 'block',
    trace: 'off',
    video: 'off',
    screenshot: 'off',
  },
  // Each worker of each project starts a browser with an empty cache, so the small projects get one worker each, and come first.
  projects: [
    {
      // The page as users get it: visible, with a worker for each member, and optimized code, which must give the same results.
      name: 'member workers',
      grep: MEMBER_WORKERS,
      testIgnore: FRESH_CONTEXT_SPECS,
      workers: 1,
      use: { launchOptions: { ...launchOptions, args: [...CHROMIUM_ARGS] } },
    },
    { name: 'fresh context', testMatch: FRESH_CONTEXT_SPECS, workers: 1, use: { reuseContext: false } },
    {
      // The layout must also fit the wider system font that is used when the bundled fonts fail to load.
      name: 'fallback font',
      testMatch: 'layout.spec.ts',
      grepInvert: /@bundled-fonts/,
      workers: 1,
      use: { launchOptions: { ...launchOptions, args: [...launchOptions.args, '--disable-remote-fonts'] } },
    },
    { name: 'page', testIgnore: FRESH_CONTEXT_SPECS, grepInvert: MEMBER_WORKERS },
  ],
});

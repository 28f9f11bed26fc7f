import { defineConfig } from '@playwright/test';
import { CHROMIUM_ARGS, obtainChromium } from './scripts/test/findChromium.ts';
import { writeTestFontConfig } from './scripts/test/fontConfig.ts';

const chromium = obtainChromium();
if (process.env.CHROME !== chromium.path) console.error(`Chromium: ${chromium.path} (${chromium.source})`);
// Playwright loads this file again in each worker; the variable saves them the search.
process.env.CHROME = chromium.path;

const launchOptions = {
  executablePath: chromium.path,
  args: [...CHROMIUM_ARGS],
  // Outside `outputDir`, which Playwright empties at startup.
  env: { ...withoutUndefined(process.env), ...writeTestFontConfig('test-results/fonts') },
};

function withoutUndefined(env: NodeJS.ProcessEnv): Record<string, string> {
  return Object.fromEntries(Object.entries(env).flatMap(([name, value]) => (value === undefined ? [] : [[name, value]])));
}

/** Specs that use browser storage or open further tabs, and so need a fresh browser context. */
const STORAGE_SPECS =
  /(annotations|branches|embed|externalClients|offline|recent|released|savedRuns|shareAndAutosave|tabCrash)\.spec\.ts$/;

export default defineConfig({
  testDir: 'tests/e2e',
  outputDir: 'test-results/browser',
  globalSetup: './scripts/test/globalSetup.ts',
  // One page with nine web workers already occupies both cores of a small machine.
  workers: 1,
  fullyParallel: false,
  forbidOnly: true,
  retries: 0,
  // Generous: tests wait for states, and a slow machine must not fail them.
  timeout: 240_000,
  expect: { timeout: 45_000 },
  reporter: 'list',
  use: {
    // Set by the global set-up, before the workers read this.
    ...(process.env.ETCDSCOPE_URL === undefined ? {} : { baseURL: process.env.ETCDSCOPE_URL }),
    browserName: 'chromium',
    launchOptions,
    locale: 'en-GB',
    timezoneId: 'UTC',
    viewport: { width: 1440, height: 900 },
    // The context is cleared between tests but keeps its compiled code, which saves a quarter of the work.
    reuseContext: true,
    // The service worker downloads the whole page again, so only its own tests enable it.
    serviceWorkers: 'block',
    trace: 'off',
    video: 'off',
    screenshot: 'off',
  },
  projects: [
    { name: 'page', testIgnore: STORAGE_SPECS },
    // Storage left by another test would affect these.
    { name: 'storage', testMatch: STORAGE_SPECS, use: { reuseContext: false } },
    {
      // The layout must also fit the wider system font that is used when the bundled fonts fail to load.
      name: 'fallback font',
      testMatch: 'layout.spec.ts',
      // Skips tests that the bundled fonts do not affect: Chinese always uses a system font, and box widths are fixed.
      grepInvert: /, zh$|regions take|table wider|Seven members|all seek votes|headline is|what waits for play/,
      use: { launchOptions: { ...launchOptions, args: [...launchOptions.args, '--disable-remote-fonts'] } },
    },
  ],
});

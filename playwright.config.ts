import { defineConfig } from '@playwright/test';
import { CHROMIUM_ARGS, obtainChromium } from './scripts/findChromium.ts';
import { fontsOfTests } from './scripts/fonts.ts';

const chromium = obtainChromium();
if (process.env.CHROME !== chromium.path) console.error(`Chromium: ${chromium.path} (${chromium.source})`);
// Playwright reads this file again in each worker: they take the one that was found.
process.env.CHROME = chromium.path;

const launchOptions = {
  executablePath: chromium.path,
  args: [...CHROMIUM_ARGS],
  // Playwright empties its output folder at the start, so this one lies beside it.
  env: { ...definedOf(process.env), ...fontsOfTests('test-results/fonts') },
};

function definedOf(env: NodeJS.ProcessEnv): Record<string, string> {
  return Object.fromEntries(Object.entries(env).flatMap(([name, value]) => (value === undefined ? [] : [[name, value]])));
}

/** Tests of what the page keeps in the browser, or opens there beside itself. */
const KEEPING = /(branches|embed|kept|library|lost|marks|offline|outside|recent|released)\.spec\.ts$/;

export default defineConfig({
  testDir: 'tests/e2e',
  outputDir: 'test-results/browser',
  globalSetup: './scripts/globalSetup.ts',
  // A page with nine workers has use for both cores of a small machine.
  workers: 1,
  fullyParallel: false,
  forbidOnly: true,
  retries: 0,
  // Far beyond what any of them takes: they wait for states, and a slow machine must not make them fail.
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
    // Emptied between tests, and what was compiled is there: a quarter of the work less.
    reuseContext: true,
    // It fetches the whole page once more: only who tests it has use for that.
    serviceWorkers: 'block',
    trace: 'off',
    video: 'off',
    screenshot: 'off',
  },
  projects: [
    { name: 'page', testIgnore: KEEPING },
    // What another test has left in the browser would count here.
    { name: 'keeping', testMatch: KEEPING, use: { reuseContext: false } },
    {
      // Where the page's own letters cannot be had, what it says has room in the system's as well.
      name: 'wide letters',
      testMatch: 'layout.spec.ts',
      // Chinese comes from the system in any case, and boxes are as wide in any face.
      grepInvert: /, zh$|regions take|table wider|Seven members|all seek votes|headline is|what waits for play/,
      use: { launchOptions: { ...launchOptions, args: [...launchOptions.args, '--disable-remote-fonts'] } },
    },
  ],
});

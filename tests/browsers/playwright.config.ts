/** Playwright is only the test runner here: it drives its own builds of Firefox and WebKit, and these tests use the system's. */
import { defineConfig } from '@playwright/test';
import type { Target } from './fixtures.ts';

// biome-ignore lint/style/noDefaultExport: Playwright takes the default export of this file and no other
export default defineConfig<Target>({
  outputDir: '../../test-results/browsers',
  workers: 1,
  forbidOnly: true,
  timeout: 300_000,
  expect: { timeout: 45_000 },
  reporter: 'list',
  projects: (['firefox', 'webkit'] as const).flatMap((engine) =>
    (['served', 'file'] as const).map((source) => ({ name: `${engine}-${source}`, use: { engine, source } })),
  ),
});

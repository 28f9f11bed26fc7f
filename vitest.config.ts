import { readFileSync } from 'node:fs';
import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { scaled, WAIT_TIMEOUT_MS } from './tests/scale.ts';

const COMMON = {
  environment: 'node',
  // A worker loads each module once for all its files, and tests/setup.ts cleans up between them.
  isolate: false,
  setupFiles: ['tests/setup.ts'],
  // Worker threads reject V8's flags.
  pool: 'forks',
  expect: { poll: { timeout: WAIT_TIMEOUT_MS } },
  allowOnly: false, // by default only in CI
};

/** Tests run much code for a short time each, so the optimizing compiler takes much of the CPU unless it inlines less. */
const V8_FLAGS = ['--max-inlined-bytecode-size-cumulative=100', '--max-semi-space-size=64'];

/** Mutation testing runs in worker threads, which reject V8's flags. */
const usesThreads = process.argv.includes('threads');

/** Node imports the modules itself, so that they run as fast as in the product. `vi.mock` has no effect there. */
const NATIVE = {
  ...COMMON,
  execArgv: [...(usesThreads ? [] : V8_FLAGS), '--import', './scripts/test/nativeLoader.js'],
  experimental: { viteModuleRunner: false, nodeLoader: false },
};

/** The files that use `vi.mock`, and so need Vite's module runner. */
const WITH_MOCKS = [
  'tests/ui/core/consoles/runningPrograms.test.ts',
  'tests/ui/regions/stage/drawings/drawings.test.tsx',
  'tests/workers/mainThread/resumedQueries.test.ts',
];

/**
 * Runs the files that need a DOM last. Vitest replaces a worker whenever the next file has another environment, and the new worker
 * loads and optimizes every module again.
 */
class ByEnvironment extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    const needDom = sorted.filter(({ moduleId }) => readFileSync(moduleId, 'utf8').includes('@vitest-environment'));
    return [...sorted.filter((file) => !needDom.includes(file)), ...needDom];
  }
}

export default defineConfig({
  test: {
    maxWorkers: '100%', // by default one core stays idle
    update: 'none', // a missing snapshot fails, as in CI; `-u` writes it
    sequence: { sequencer: ByEnvironment },
    tags: [{ name: 'long', description: 'takes over 50 ms on an idle machine; part of `npm run test:slow`' }],
    projects: [
      {
        test: {
          ...NATIVE,
          name: 'unit',
          include: ['tests/**/*.test.{ts,tsx}'],
          exclude: ['tests/sim/**', 'tests/e2e/**', ...WITH_MOCKS],
          testTimeout: scaled(120_000),
        },
      },
      {
        test: {
          ...COMMON,
          name: 'mocks',
          include: WITH_MOCKS,
          testTimeout: scaled(120_000),
          // Node imports the engine, which is several times slower in the module runner.
          execArgv: NATIVE.execArgv,
          server: { deps: { external: [/\/src\/(base|engine)\//] } },
        },
      },
      {
        test: {
          ...NATIVE,
          name: 'sim',
          include: ['tests/sim/**/*.test.ts'],
          // Tests that run many seeds are slow on two shared cores.
          testTimeout: scaled(300_000),
        },
      },
    ],
  },
});

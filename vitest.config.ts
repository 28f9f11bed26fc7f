import { defineConfig } from 'vitest/config';
import { scaled } from './tests/scale.ts';

const COMMON = { environment: 'node', setupFiles: ['tests/setup.ts'] };

export default defineConfig({
  test: {
    maxWorkers: '100%', // by default one core stays idle
    tags: [{ name: 'long', description: 'takes over 50 ms on an idle machine; excluded from `npm run test:quick`' }],
    projects: [
      {
        test: {
          ...COMMON,
          name: 'unit',
          include: ['tests/**/*.test.{ts,tsx}'],
          exclude: ['tests/sim/**', 'tests/e2e/**'],
          testTimeout: scaled(120_000),
        },
      },
      {
        test: {
          ...COMMON,
          name: 'sim',
          include: ['tests/sim/**/*.test.ts'],
          // Node imports the modules itself: Vite's module runner turns every use of an import into a property lookup, which slows the
          // simulation's hot loops.
          execArgv: ['--import', 'tsx'],
          experimental: { viteModuleRunner: false, nodeLoader: false },
          // Tests that run many seeds are slow on two shared cores.
          testTimeout: scaled(300_000),
        },
      },
    ],
  },
});

import { defineConfig } from 'vitest/config';

export default defineConfig({
  test: {
    maxWorkers: '100%', // by default one core stays idle
    tags: [{ name: 'long', description: 'takes over 50 ms on an idle machine; excluded from `npm run test:quick`' }],
    projects: [
      {
        test: {
          name: 'unit',
          include: ['tests/**/*.test.{ts,tsx}'],
          exclude: ['tests/sim/**', 'tests/e2e/**'],
          environment: 'node',
          setupFiles: ['tests/setup.ts'],
          testTimeout: 120_000,
        },
      },
      {
        test: {
          name: 'sim',
          include: ['tests/sim/**/*.test.{ts,tsx}'],
          environment: 'node',
          setupFiles: ['tests/setup.ts'],
          // Tests that run many seeds are slow on two shared cores.
          testTimeout: 300_000,
        },
      },
    ],
  },
});

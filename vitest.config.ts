import { defineConfig } from 'vitest/config';

export default defineConfig({
  test: {
    maxWorkers: '100%', // by default one core stays idle
    tags: [{ name: 'long', description: 'more than a twentieth of a second on a quiet machine: not in `npm run test:quick`' }],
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
          // Swarms of seeds: long on two shared cores, never endless.
          testTimeout: 300_000,
        },
      },
    ],
  },
});

// Tallying of the test runners' reports for `npm test`. A test that did not run never counts as passed.
import { describe, expect, it } from 'vitest';
import { tallyPlaywright, tallyVitest } from '../../../scripts/test/runAll.ts';

describe('a Vitest report', () => {
  const report = (quick: string[], long: string[]) =>
    JSON.stringify({
      testResults: [
        { assertionResults: quick.map((status) => ({ status, tags: [] })) },
        { assertionResults: long.map((status) => ({ status, tags: ['long'] })) },
      ],
    });

  it.each([
    ['all passed', ['passed', 'passed'], 0, { passed: 2, failed: 0 }],
    ['two failed', ['passed', 'failed', 'failed'], 1, { passed: 1, failed: 2 }],
    ['one skipped, which the runner forgives', ['passed', 'skipped'], 0, { passed: 1, failed: 1 }],
    ['a file that could not be loaded', ['passed'], 1, { passed: 1, failed: 1 }],
    ['no test at all', [], 0, { passed: 0, failed: 1 }],
  ])('%s, beside a test of the other suite', (_what, statuses, code, tally) => {
    expect(tallyVitest(report(statuses, ['skipped']), code, false)).toEqual(tally);
    expect(tallyVitest(report(['skipped'], statuses), code, true)).toEqual(tally);
  });
});

describe('a Playwright report', () => {
  const report = (expected: number, unexpected: number, flaky: number, skipped: number) =>
    JSON.stringify({ stats: { expected, unexpected, flaky, skipped } });

  it.each([
    ['all passed', report(3, 0, 0, 0), 0, { passed: 3, failed: 0 }],
    ['one failed', report(2, 1, 0, 0), 1, { passed: 2, failed: 1 }],
    ['one skipped and one that passed the second time', report(1, 0, 1, 1), 0, { passed: 1, failed: 2 }],
    ['a set-up that failed', report(0, 0, 0, 0), 1, { passed: 0, failed: 1 }],
  ])('%s', (_what, text, code, tally) => expect(tallyPlaywright(text, code)).toEqual(tally));
});

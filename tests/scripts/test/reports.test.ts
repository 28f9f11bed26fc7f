// Reading the test runners' reports. A test that did not run never counts as passed.
import { resolve } from 'node:path';
import { describe, expect, it } from 'vitest';
import {
  describeFailures,
  failuresAfter,
  readPlaywrightReport,
  readVitestReport,
  slowestFiles,
  tallyOf,
} from '../../../scripts/test/reports.ts';

const passed = (name: string, file = name, durationMs = 0) => ({ name, hasPassed: true, file, durationMs, error: undefined });
const failed = (name: string, file = name, durationMs = 0) => ({ name, hasPassed: false, file, durationMs, error: undefined });

describe('a Vitest report', () => {
  const report = (status: string, assertionResults: object[]) =>
    JSON.stringify({ testResults: [{ name: resolve('a.test.ts'), status, assertionResults }] });

  it.each([
    ['quick', [passed('a.test.ts', 'a.test.ts', 20)]],
    ['long', [failed('a.test.ts')]],
    ['all', [passed('a.test.ts', 'a.test.ts', 20), failed('a.test.ts')]],
  ] as const)('fails a skipped test only if it was selected (%s)', (selection, results) => {
    const tests = [
      { status: 'passed', tags: [], duration: 20 },
      { status: 'skipped', tags: ['long'] },
    ];
    expect(readVitestReport(report('passed', tests), selection)).toEqual(results);
  });

  it.each([
    ['could not be loaded', []],
    ['has a failed test', [{ status: 'failed', tags: [] }]],
  ])('has one failure for a file that %s', (_, tests) => {
    expect(readVitestReport(report('failed', tests), 'all')).toEqual([failed('a.test.ts')]);
  });
});

it('a Playwright report passes only the tests that passed at once', () => {
  const spec = (status: string) => ({ title: status, tests: [{ projectName: 'page', status, results: [{ duration: 30 }] }] });
  const group = { title: 'group', specs: ['unexpected', 'flaky', 'skipped'].map(spec) };
  const suites = [{ title: 'a.spec.ts', specs: [spec('expected')], suites: [group] }];
  expect(readPlaywrightReport(JSON.stringify({ suites }))).toEqual([
    passed('[page] › a.spec.ts › expected', 'tests/e2e/a.spec.ts', 30),
    failed('[page] › a.spec.ts › group › unexpected', 'tests/e2e/a.spec.ts', 30),
    failed('[page] › a.spec.ts › group › flaky', 'tests/e2e/a.spec.ts', 30),
    failed('[page] › a.spec.ts › group › skipped', 'tests/e2e/a.spec.ts', 30),
  ]);
});

it.each([
  ['all passed', [passed('a'), passed('b')], 0, { passed: 2, failed: 0 }],
  ['two failed', [passed('a'), failed('b'), failed('c')], 1, { passed: 1, failed: 2 }],
  ['the runner accepts a skipped test', [failed('a')], 0, { passed: 0, failed: 1 }],
  ['only the runner failed', [passed('a')], 1, { passed: 1, failed: 1 }],
  ['no test ran', [], 0, { passed: 0, failed: 1 }],
])('the tally when %s', (_, results, exitCode, tally) => expect(tallyOf(results, exitCode)).toEqual(tally));

it.each([
  ['a shard keeps those of other shards', [passed('a'), failed('c'), failed('c')], true, ['b', 'c']],
  ['a whole run replaces them', [passed('a'), failed('c')], false, ['c']],
  ['a runner that did not start keeps them', [], false, ['a', 'b']],
])('the failures to repeat: %s', (_, results, isShard, failures) => {
  expect(failuresAfter(['a', 'b'], results, isShard)).toEqual(failures);
});

it('a failed test is described in one line, with its place and its error', () => {
  const stack = (file: string) =>
    `\u001b[31mError: 1 is not 2\u001b[39m\n\nExpected: 2\n  at /app/helpers.ts:3:1\n  at /app/${file}:17:5`;
  const spec = (status: string, error?: object) => ({
    title: status,
    tests: [{ projectName: 'page', status, results: [{ error }] }],
  });
  const specs = [spec('expected'), spec('unexpected', { stack: stack('tests/e2e/a.spec.ts') }), spec('skipped')];
  const testResults = [
    { name: resolve('b.test.ts'), assertionResults: [{ status: 'failed', tags: [], failureMessages: [stack('b.test.ts')] }] },
    { name: resolve('c.test.ts'), status: 'failed', message: 'Cannot find a module', assertionResults: [] },
  ];
  const results = [
    ...readPlaywrightReport(JSON.stringify({ suites: [{ title: 'a.spec.ts', specs }] })),
    ...readVitestReport(JSON.stringify({ testResults }), 'all'),
  ];
  expect(describeFailures(results)).toEqual([
    '[page] › a.spec.ts › unexpected, line 17: Error: 1 is not 2',
    '[page] › a.spec.ts › skipped',
    'b.test.ts, line 17: Error: 1 is not 2',
    'c.test.ts: Cannot find a module',
  ]);
});

it('files are ranked by the sum of their tests', () => {
  const results = [passed('1', 'one', 1500), passed('2', 'two', 1000), failed('3', 'two', 1000), passed('4', 'quick', 10)];
  expect(slowestFiles(results, 2)).toEqual(['    2.0 s  two', '    1.5 s  one']);
});

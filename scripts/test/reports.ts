/** Reads the JSON reports of Vitest and Playwright. A test that was skipped or retried counts as failed. */
import { relative } from 'node:path';
import { stripVTControlCharacters } from 'node:util';

export const BROWSER_TESTS = 'tests/e2e';

export interface Tally {
  readonly passed: number;
  readonly failed: number;
}

export interface TestResult {
  /** The name by which its runner can repeat the test: a file for Vitest, and a line of `--test-list` for Playwright. */
  readonly name: string;
  readonly hasPassed: boolean;
  readonly file: string;
  readonly durationMs: number;
  /** The runner's message and stack trace, if it gave any. */
  readonly error: string | undefined;
}

/** The tests that are tagged `long`, the others, or both. */
export type UnitSelection = 'long' | 'quick' | 'all';

interface VitestTest {
  readonly status: string;
  readonly tags: readonly string[];
  readonly duration?: number;
  readonly failureMessages?: readonly string[];
}

interface VitestFile {
  readonly name: string;
  readonly status: string;
  readonly message?: string;
  readonly assertionResults: readonly VitestTest[];
}

/** The report also lists the tests that the selection excluded. */
export function readVitestReport(report: string, selection: UnitSelection): readonly TestResult[] {
  const files: readonly VitestFile[] = JSON.parse(report).testResults;
  return files.flatMap((file) => {
    const name = relative('.', file.name);
    const selected = file.assertionResults.filter(
      ({ tags }) => selection === 'all' || tags.includes('long') === (selection === 'long'),
    );
    const results = selected.map(
      ({ status, duration = 0, failureMessages }): TestResult => ({
        name,
        hasPassed: status === 'passed',
        file: name,
        durationMs: duration,
        error: failureMessages?.[0],
      }),
    );
    // A file can also fail while it loads, or in a hook.
    if (file.status === 'failed' && results.every(({ hasPassed }) => hasPassed))
      results.push({ name, hasPassed: false, file: name, durationMs: 0, error: file.message });
    return results;
  });
}

interface PlaywrightTest {
  readonly projectName: string;
  readonly status: string;
  readonly results: readonly {
    readonly duration: number;
    readonly error?: { readonly stack?: string; readonly message?: string };
  }[];
}

interface PlaywrightSuite {
  readonly title: string;
  readonly suites?: readonly PlaywrightSuite[];
  readonly specs: readonly { readonly title: string; readonly tests: readonly PlaywrightTest[] }[];
}

export function readPlaywrightReport(report: string): readonly TestResult[] {
  const files: readonly PlaywrightSuite[] = JSON.parse(report).suites;
  return files.flatMap((file) => resultsOfSuite(file, file.title, `${BROWSER_TESTS}/${file.title}`));
}

function resultsOfSuite({ specs, suites = [] }: PlaywrightSuite, path: string, file: string): readonly TestResult[] {
  const own = specs.flatMap(({ title, tests }) =>
    tests.map(({ projectName, status, results }) => ({
      name: `[${projectName}] › ${path} › ${title}`,
      hasPassed: status === 'expected',
      file,
      durationMs: results[0]?.duration ?? 0,
      error: results[0]?.error?.stack ?? results[0]?.error?.message,
    })),
  );
  return [...own, ...suites.flatMap((suite) => resultsOfSuite(suite, `${path} › ${suite.title}`, file))];
}

/** Returns a line for each of the files whose tests took longest in sum. Tests overlap, so the sums exceed the elapsed time. */
export function slowestFiles(results: readonly TestResult[], count: number): readonly string[] {
  const durations = new Map<string, number>();
  for (const { file, durationMs } of results) durations.set(file, (durations.get(file) ?? 0) + durationMs);
  const ranked = [...durations].sort(([, a], [, b]) => b - a);
  return ranked.slice(0, count).map(([file, durationMs]) => `${(durationMs / 1000).toFixed(1).padStart(7)} s  ${file}`);
}

/** Returns a line for each failed test, with the first line of its error and the place in its file at which it failed. */
export function describeFailures(results: readonly TestResult[]): readonly string[] {
  return results
    .filter(({ hasPassed }) => !hasPassed)
    .map(({ name, file, error = '' }) => {
      const text = stripVTControlCharacters(error);
      const [summary] = text.split('\n');
      const lineNumber = text.split(`${file}:`)[1]?.match(/^\d+/)?.[0];
      const place = lineNumber === undefined ? name : `${name}, line ${lineNumber}`;
      return summary ? `${place}: ${summary}` : place;
    });
}

/** A runner that exits non-zero or runs no tests counts as one failure, even if no test failed. */
export function tallyOf(results: readonly TestResult[], exitCode: number): Tally {
  const passed = results.filter(({ hasPassed }) => hasPassed).length;
  const hasRunnerFailed = exitCode !== 0 || results.length === 0;
  return { passed, failed: Math.max(results.length - passed, Number(hasRunnerFailed)) };
}

/**
 * Updates the names of the failed tests. A shard keeps the failures of the other shards, and a runner that ran no test keeps all.
 * Any other run replaces them.
 */
export function failuresAfter(earlier: readonly string[], results: readonly TestResult[], isShard: boolean): readonly string[] {
  const notRun = earlier.filter((name) => !results.some((result) => result.name === name));
  const kept = isShard || results.length === 0 ? notRun : [];
  const failed = results.filter(({ hasPassed }) => !hasPassed).map(({ name }) => name);
  return [...new Set([...kept, ...failed])];
}

/**
 * Runs one suite. The last line is the total, `N passed, N failed`; a skipped test counts as failed. Exits non-zero on any failure.
 *
 *     npm test               types, lint, imports, the build, the tests not tagged `long`, and the browser tests tagged `@main-flow`
 *     npm run test:slow      every other test; it builds the page unless ETCDSCOPE_BUILT is 1
 *     npm run test:quick     `npm test` without the build, the browser and the lint rule noFloatingPromises, which infers types
 */
import { spawn } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { obtainChromium } from './findChromium.ts';

/** The result of one step. */
export interface Tally {
  readonly passed: number;
  readonly failed: number;
}

interface Step {
  readonly name: string;
  readonly run: () => Promise<Tally>;
}

const REPORTS = join('test-results', 'reports');
const TSX = ['node_modules/tsx/dist/cli.mjs'];
const VITEST = ['node_modules/vitest/vitest.mjs', 'run'];

function staticChecks(...lintOptions: readonly string[]): readonly Step[] {
  return [
    // Parallel checkers repeat each other's work, and the unit tests keep the other cores busy anyway.
    { name: 'types', run: () => check([...TSX, 'scripts/checks/typecheck.ts', '--checkers', '1']) },
    { name: 'lint', run: () => check(['node_modules/@biomejs/biome/bin/biome', 'check', ...lintOptions, '.']) },
    { name: 'imports', run: () => check([...TSX, 'scripts/checks/checkImports.ts']) },
  ];
}

const BUILD: Step = {
  name: 'build',
  run: () =>
    check(
      ['node_modules/vite/bin/vite.js', 'build', '--mode', 'single'],
      [...TSX, 'scripts/checks/checkSize.ts'],
      [...TSX, 'scripts/build/buildCli.ts'],
    ),
};
const QUICK_TESTS: Step = { name: 'unit', run: () => unitTests(false) };
const LONG_TESTS: Step = { name: 'long', run: () => unitTests(true) };
/** The tag of tests/e2e/fixtures.ts. */
const MAIN_FLOW = '@main-flow';
const MAIN_FLOWS: Step = {
  name: 'main flows',
  run: () => browserTests('main-flows', `--grep=${MAIN_FLOW}`, { ETCDSCOPE_BUILT: '1' }),
};
const OTHER_FLOWS: Step = { name: 'browser', run: () => browserTests('browser', `--grep-invert=${MAIN_FLOW}`) };

/** The lists of a stage run in parallel; the steps of a list run in order. */
type Stage = readonly (readonly Step[])[];
/** The browser tests run alone, because the page's animations and timeouts depend on the CPU that it gets. */
const DEFAULT: readonly Stage[] = [[staticChecks(), [BUILD], [QUICK_TESTS]], [[MAIN_FLOWS]]];
const SLOW: readonly Stage[] = [[[LONG_TESTS]], [[OTHER_FLOWS]]];
const QUICK: readonly Stage[] = [[staticChecks('--skip=nursery/noFloatingPromises'), [QUICK_TESTS]]];

interface VitestReport {
  readonly testResults: readonly {
    readonly assertionResults: readonly { readonly status: string; readonly tags: readonly string[] }[];
  }[];
}

/**
 * Tallies the long or the other tests of a Vitest JSON report, which also lists those that the filter excluded. Skipped and todo tests
 * count as failed, and so does a file that failed to load, which only the exit code reveals.
 */
export function tallyVitest(report: string, exitCode: number, isLong: boolean): Tally {
  const { testResults } = JSON.parse(report) as VitestReport; // its documented form
  const tests = testResults.flatMap((file) => file.assertionResults).filter(({ tags }) => tags.includes('long') === isLong);
  const passed = tests.filter(({ status }) => status === 'passed').length;
  return withExitCode({ passed, failed: tests.length - passed }, exitCode);
}

/** Tallies a Playwright JSON report by the same rules. A flaky test counts as failed. */
export function tallyPlaywright(report: string, exitCode: number): Tally {
  const { stats } = JSON.parse(report) as { stats: { expected: number; unexpected: number; flaky: number; skipped: number } }; // its documented form
  return withExitCode({ passed: stats.expected, failed: stats.unexpected + stats.flaky + stats.skipped }, exitCode);
}

/** A suite that exits non-zero or runs no tests counts as one failure, even if no test failed. */
function withExitCode(tally: Tally, exitCode: number): Tally {
  const isEmpty = tally.passed + tally.failed === 0;
  return tally.failed === 0 && (exitCode !== 0 || isEmpty) ? { ...tally, failed: 1 } : tally;
}

/** Runs commands until one fails; together they count as one test. */
async function check(...commands: readonly (readonly string[])[]): Promise<Tally> {
  for (const command of commands) if ((await node(command)) !== 0) return { passed: 0, failed: 1 };
  return { passed: 1, failed: 0 };
}

/** The files in a folder that may have long tests, or other tests. Vitest would load the rest only to skip their tests. */
export function testFiles(folder: string, isLong: boolean): readonly string[] {
  const mayHaveTests = (text: string) => (isLong ? /@module-tag long|\btags\b/.test(text) : !text.includes('@module-tag long'));
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((path) => join(folder, path))
    .filter((path) => /\.test\.tsx?$/.test(path) && mayHaveTests(readFileSync(path, 'utf8')));
}

async function unitTests(isLong: boolean): Promise<Tally> {
  const report = newReport(isLong ? 'long' : 'unit');
  const options = isLong ? ['--tagsFilter=long', '--reporter=default'] : ['--tagsFilter=!long', '--reporter=minimal'];
  const code = await node([...VITEST, ...options, '--reporter=json', `--outputFile.json=${report}`, ...testFiles('tests', isLong)]);
  return read(report, (text) => tallyVitest(text, code, isLong));
}

async function browserTests(name: string, filter: string, env: Readonly<Record<string, string>> = {}): Promise<Tally> {
  let path: string;
  try {
    const chromium = obtainChromium();
    path = chromium.path;
    console.log(`Chromium: ${path} (${chromium.source})`);
  } catch (error) {
    console.log(error instanceof Error ? error.message : error);
    return { passed: 0, failed: 1 };
  }
  const report = newReport(name);
  const code = await node(['node_modules/@playwright/test/cli.js', 'test', filter, '--reporter=list,json'], {
    ...env,
    CHROME: path,
    PLAYWRIGHT_JSON_OUTPUT_FILE: report,
  });
  return read(report, (text) => tallyPlaywright(text, code));
}

/** Returns the path for a step's report, after deleting that of an earlier run. */
function newReport(name: string): string {
  const path = join(REPORTS, `${name}.json`);
  mkdirSync(REPORTS, { recursive: true });
  rmSync(path, { force: true });
  return path;
}

/** A runner that could not even start leaves no report. */
function read(report: string, tally: (text: string) => Tally): Tally {
  return existsSync(report) ? tally(readFileSync(report, 'utf8')) : { passed: 0, failed: 1 };
}

/** Runs a Node script with inherited output, and returns its exit code; 1 if it was killed by a signal. */
function node(command: readonly string[], env: Readonly<Record<string, string>> = {}): Promise<number> {
  return new Promise((fulfil, reject) => {
    const child = spawn(process.execPath, command, { stdio: 'inherit', env: { ...process.env, ...env } });
    child.on('error', reject);
    child.on('exit', (code) => fulfil(code ?? 1));
  });
}

async function main(stages: readonly Stage[]): Promise<void> {
  const tallies: Tally[] = [];
  const lines: string[] = [];
  const runAll = async (steps: readonly Step[]) => {
    for (const step of steps) await runOne(step);
  };
  const count = stages.flat(2).length;
  let started = 0;
  const runOne = async ({ name, run }: Step) => {
    console.log(`\n── ${++started}/${count} ${name}`);
    const start = performance.now();
    const tally = await run();
    tallies.push(tally);
    const seconds = ((performance.now() - start) / 1000).toFixed(1);
    const verdict = tally.failed === 0 ? 'ok    ' : 'FAILED';
    lines.push(`${verdict} ${name.padEnd(10)} ${tally.passed} passed, ${tally.failed} failed, ${seconds} s`);
  };
  for (const lists of stages) await Promise.all(lists.map(runAll));
  const passed = tallies.reduce((total, tally) => total + tally.passed, 0);
  const failed = tallies.reduce((total, tally) => total + tally.failed, 0);
  console.log(`\n${lines.join('\n')}\n\n${passed} passed, ${failed} failed`);
  if (failed > 0) process.exitCode = 1;
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href)
  await main(process.argv.includes('--quick') ? QUICK : process.argv.includes('--slow') ? SLOW : DEFAULT);

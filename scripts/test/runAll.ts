/**
 * Runs all CI steps: types, lint, imports, build and bundle size, in parallel with the unit tests and simulations; then the browser
 * tests. The last line is the total, `N passed, N failed`; a skipped test counts as failed. Exits non-zero on any failure.
 *
 *     npm test
 *     npm run test:quick
 *
 * The quick run does the three static checks and, in parallel, the unit tests and simulations that are not tagged `long`
 * (vitest.config.ts). It skips the lint rule noFloatingPromises, which infers types across the project. Its output and exit
 * code have the same form.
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
  readonly run: (done: ReadonlyMap<string, Tally>) => Promise<Tally>;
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
const UNIT: Step = { name: 'unit', run: () => report('unit', ['--reporter=default'], tallyVitest) };
const BROWSER: Step = { name: 'browser', run: (done) => browser(done.get('build')?.failed === 0) };

/** The lists of a stage run in parallel; the steps of a list run in order. */
type Stage = readonly (readonly Step[])[];
/** The browser tests run alone, because the page's animations and timeouts depend on the CPU that it gets. */
const FULL: readonly Stage[] = [[[...staticChecks(), BUILD], [UNIT]], [[BROWSER]]];
const QUICK: readonly Stage[] = [[staticChecks('--skip=nursery/noFloatingPromises'), [{ name: 'unit', run: quickTests }]]];

/**
 * Tallies a Vitest JSON report. Skipped and todo tests count as failed, and so does a file that failed to load, which only the exit
 * code reveals.
 */
export function tallyVitest(report: string, exitCode: number): Tally {
  const { numPassedTests, numTotalTests } = JSON.parse(report) as { numPassedTests: number; numTotalTests: number }; // its documented form
  return withExitCode({ passed: numPassedTests, failed: numTotalTests - numPassedTests }, exitCode);
}

/** Tallies a Vitest run that was filtered by tag, where the report lists the excluded tests as pending. */
export function tallyTagged(report: string, exitCode: number): Tally {
  const { numPassedTests, numFailedTests } = JSON.parse(report) as { numPassedTests: number; numFailedTests: number }; // its documented form
  return withExitCode({ passed: numPassedTests, failed: numFailedTests }, exitCode);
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

function quickTests(): Promise<Tally> {
  return report('quick', ['--tagsFilter', '!long', '--reporter=minimal', ...quickFiles('tests')], tallyTagged);
}

/** The test files in a folder that are not tagged `long` as a whole. Vitest would load the others only to skip them. */
export function quickFiles(folder: string): readonly string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((path) => join(folder, path))
    .filter((path) => /\.test\.tsx?$/.test(path) && !readFileSync(path, 'utf8').includes('@module-tag long'));
}

async function report(name: string, options: readonly string[], tally: typeof tallyVitest): Promise<Tally> {
  const path = join(REPORTS, `${name}.json`);
  const code = await node([...VITEST, ...options, '--reporter=json', `--outputFile.json=${path}`]);
  return read(path, code, tally);
}

async function browser(isBuilt: boolean): Promise<Tally> {
  let path: string;
  try {
    const chromium = obtainChromium();
    path = chromium.path;
    console.log(`Chromium: ${path} (${chromium.source})`);
  } catch (error) {
    console.log(error instanceof Error ? error.message : error);
    return { passed: 0, failed: 1 };
  }
  const report = join(REPORTS, 'browser.json');
  const code = await node(['node_modules/@playwright/test/cli.js', 'test', '--reporter=list,json'], {
    CHROME: path,
    ETCDSCOPE_BUILT: isBuilt ? '1' : '0',
    PLAYWRIGHT_JSON_OUTPUT_FILE: report,
  });
  return read(report, code, tallyPlaywright);
}

/** A runner that could not even start leaves no report. */
function read(report: string, code: number, tally: (report: string, exitCode: number) => Tally): Tally {
  return existsSync(report) ? tally(readFileSync(report, 'utf8'), code) : { passed: 0, failed: 1 };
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
  rmSync(REPORTS, { recursive: true, force: true });
  mkdirSync(REPORTS, { recursive: true });
  const done = new Map<string, Tally>();
  const lines: string[] = [];
  const runAll = async (steps: readonly Step[]) => {
    for (const step of steps) await runOne(step);
  };
  const count = stages.flat(2).length;
  let started = 0;
  const runOne = async ({ name, run }: Step) => {
    console.log(`\n── ${++started}/${count} ${name}`);
    const start = performance.now();
    const tally = await run(done);
    done.set(name, tally);
    const seconds = ((performance.now() - start) / 1000).toFixed(1);
    const verdict = tally.failed === 0 ? 'ok    ' : 'FAILED';
    lines.push(`${verdict} ${name.padEnd(10)} ${tally.passed} passed, ${tally.failed} failed, ${seconds} s`);
  };
  for (const lists of stages) await Promise.all(lists.map(runAll));
  const passed = [...done.values()].reduce((total, tally) => total + tally.passed, 0);
  const failed = [...done.values()].reduce((total, tally) => total + tally.failed, 0);
  console.log(`\n${lines.join('\n')}\n\n${passed} passed, ${failed} failed`);
  if (failed > 0) process.exitCode = 1;
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) await main(process.argv.includes('--quick') ? QUICK : FULL);

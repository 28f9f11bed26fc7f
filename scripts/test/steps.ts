/**
 * The steps of a suite. Each starts a checker or a test runner. A runner leaves its report and its list of failures in `REPORTS`.
 */
import { spawn } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { TEST_FILE } from './affectedTests.ts';
import {
  failuresAfter,
  readPlaywrightReport,
  readVitestReport,
  type Tally,
  type TestResult,
  tallyOf,
  type UnitSelection,
} from './reports.ts';

export interface Step {
  readonly name: string;
  readonly run: () => Promise<Outcome>;
}

export interface Outcome extends Tally {
  /** A checker has none. */
  readonly results: readonly TestResult[];
}

/** A Node script and its arguments. */
type Command = readonly string[];
type Variables = Readonly<Record<string, string>>;

const REPORTS = join('test-results', 'reports');

const VITEST_OPTIONS: Readonly<Record<UnitSelection, readonly string[]>> = {
  long: ['--tagsFilter=long', '--reporter=default'],
  quick: ['--tagsFilter=!long', '--reporter=minimal'],
  all: ['--reporter=default'],
};

/** Runs commands until one fails; together they count as one test. */
export function checkStep(name: string, ...commands: readonly Command[]): Step {
  const run = async (): Promise<Outcome> => {
    for (const command of commands) if ((await node(command)) !== 0) return { passed: 0, failed: 1, results: [] };
    return { passed: 1, failed: 0, results: [] };
  };
  return { name, run };
}

/** @param args the test files, and further options for Vitest */
export function unitStep(name: string, selection: UnitSelection, args: readonly string[]): Step {
  const options = [...VITEST_OPTIONS[selection], '--reporter=json', `--outputFile.json=${reportPath(name)}`];
  const command = ['node_modules/vitest/vitest.mjs', 'run', ...options, ...args];
  return { name, run: () => runTests(name, command, {}, (report) => readVitestReport(report, selection)) };
}

export function browserStep(name: string, args: readonly string[], env: Variables = {}): Step {
  const command = ['node_modules/@playwright/test/cli.js', 'test', '--reporter=list,json', ...args];
  const variables = { ...env, PLAYWRIGHT_JSON_OUTPUT_FILE: reportPath(name) };
  return { name, run: () => runTests(name, command, variables, readPlaywrightReport) };
}

/** The files in a folder that may have long tests, or other tests. Vitest would load the rest only to skip their tests. */
export function testFiles(folder: string, isLong: boolean): readonly string[] {
  const mayHaveTests = (text: string) => (isLong ? /@module-tag long|\btags\b/.test(text) : !text.includes('@module-tag long'));
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((path) => join(folder, path))
    .filter((path) => TEST_FILE.test(path) && mayHaveTests(readFileSync(path, 'utf8')));
}

function reportPath(step: string): string {
  return join(REPORTS, `${step}.json`);
}

export function failuresPath(step: string): string {
  return join(REPORTS, `${step}-failed.txt`);
}

/** The tests of a step that failed when they last ran. */
export function readFailures(step: string): readonly string[] {
  const text = existsSync(failuresPath(step)) ? readFileSync(failuresPath(step), 'utf8') : '';
  return text.split('\n').filter((line) => line !== '');
}

async function runTests(
  step: string,
  command: Command,
  env: Variables,
  read: (report: string) => readonly TestResult[],
): Promise<Outcome> {
  const report = reportPath(step);
  mkdirSync(REPORTS, { recursive: true });
  rmSync(report, { force: true });
  const exitCode = await node(command, env);
  // A runner that could not start leaves no report.
  const results = existsSync(report) ? read(readFileSync(report, 'utf8')) : [];
  const failures = failuresAfter(readFailures(step), results, command.includes('--shard'));
  writeFileSync(failuresPath(step), failures.join('\n'));
  return { ...tallyOf(results, exitCode), results };
}

/** Runs a Node script with inherited output, and returns its exit code; 1 if it was killed by a signal. */
function node(command: Command, env: Variables = {}): Promise<number> {
  return new Promise((fulfil, reject) => {
    const child = spawn(process.execPath, command, { stdio: 'inherit', env: { ...process.env, ...env } });
    child.on('error', reject);
    child.on('exit', (code) => fulfil(code ?? 1));
  });
}

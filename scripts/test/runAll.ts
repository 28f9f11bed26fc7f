/**
 * Runs one suite, and lists its slowest files and its failed tests. The last line is the total, `N passed, N failed`; a skipped test
 * counts as failed. Exits non-zero on any failure.
 *
 *     npm test               types, lint, imports, the build, the tests not tagged `long`, and the browser tests
 *                            tagged `@main-flow`
 *     npm run test:slow      every other test; it builds the page unless ETCDSCOPE_BUILT is 1
 *       -- --shard 2/3       only the second of three parts
 *       -- --failed          only the unit test files and browser tests that failed when they last ran
 *     npm run test:quick     `npm test` without the build, the browser and the lint rule noFloatingPromises, which infers types
 *     npm run test:affected  imports, the unit and simulation tests that the uncommitted changes can reach, and the browser
 *                            tests of the changed parts of the page
 *       -- COMMIT            the changes since that commit instead
 */
import { parseArgs } from 'node:util';
import { affectedSpecs, specsAmong } from './affectedSpecs.ts';
import { affectedTests, buildGraph, changedFiles, readModules } from './affectedTests.ts';
import { obtainChromium } from './findChromium.ts';
import { describeFailures, slowestFiles, type Tally } from './reports.ts';
import { browserStep, checkStep, failuresPath, readFailures, type Step, testFiles, unitStep } from './steps.ts';

/**
 * The lists of a stage run in parallel; the steps of a list run in order. The browser tests have a stage to themselves, because the
 * page's animations and timeouts depend on the CPU that it gets.
 */
type Stage = readonly (readonly Step[])[];

const TSX = 'node_modules/tsx/dist/cli.mjs';
/** The tag of tests/e2e/fixtures.ts. */
const MAIN_FLOW = '@main-flow';
const SLOWEST_FILES_PER_STEP = 10;

const IMPORTS = checkStep('imports', [TSX, 'scripts/checks/checkImports.ts']);
const BUILD = checkStep(
  'build',
  ['node_modules/vite/bin/vite.js', 'build', '--mode', 'single'],
  [TSX, 'scripts/checks/checkSize.ts'],
  [TSX, 'scripts/build/buildCli.ts'],
);

function quickStage(...lintOptions: readonly string[]): Stage {
  // Parallel checkers repeat each other's work, and the unit tests keep the other cores busy anyway.
  const types = checkStep('types', [TSX, 'scripts/checks/typecheck.ts', '--checkers', '1']);
  const lint = checkStep(
    'lint',
    ['node_modules/@biomejs/biome/bin/biome', 'check', ...lintOptions, '.'],
    ['node_modules/prettier/bin/prettier.cjs', '--check', '**/*.md'],
  );
  return [[types, lint, IMPORTS], [unitStep('unit', 'quick', testFiles('tests', false))]];
}

function mainSuite(): readonly Stage[] {
  setUpChromium();
  const mainFlows = browserStep('main flows', [`--grep=${MAIN_FLOW}`], { ETCDSCOPE_BUILT: '1' });
  return [[...quickStage(), [BUILD]], [[mainFlows]]];
}

function slowSuite(args: readonly string[]): readonly Stage[] {
  const { shard, failed } = parseArgs({
    args: [...args],
    options: { shard: { type: 'string' }, failed: { type: 'boolean' } },
  }).values;
  if (failed && shard !== undefined) throw new Error('--failed repeats the failures of all shards, so leave out --shard.');
  if (shard !== undefined && !/^\d+\/\d+$/.test(shard)) throw new Error('--shard needs a value such as 2/3.');
  setUpChromium();
  if (failed) return failedTests();
  const options = shard === undefined ? [] : ['--shard', shard];
  const long = unitStep('long', 'long', [...options, ...testFiles('tests', true)]);
  const browser = browserStep('browser', [...options, `--grep-invert=${MAIN_FLOW}`]);
  return [[[long]], [[browser]]];
}

function failedTests(): readonly Stage[] {
  const steps = [
    unitStep('long', 'long', readFailures('long')),
    browserStep('browser', ['--test-list', failuresPath('browser')]),
  ].filter(({ name }) => readFailures(name).length > 0);
  if (steps.length === 0) throw new Error('No failed test is recorded. If a shard failed outside its tests, run that shard again.');
  for (const { name } of steps)
    console.log(`Repeating the tests in ${failuresPath(name)}. If you have renamed one, edit that file.`);
  return [[steps]];
}

function affectedSuite(args: readonly string[]): readonly Stage[] {
  const [commit = 'HEAD', ...others] = args;
  if (others.length > 0 || commit.startsWith('-')) throw new Error('usage: npm run test:affected -- [COMMIT]');
  const changed = changedFiles('.', commit);
  const modules = readModules('.');
  const graph = buildGraph(modules);
  const files = affectedTests(graph, changed);
  const specs = affectedSpecs(graph, specsAmong(modules), changed);
  console.log(`Files changed since ${commit}: ${changed.length}.`);
  console.log(`Test files that they can reach: ${files.length} of ${graph.tests.length}. Browser test files: ${specs.length}.`);
  // Both runners would take an empty list of files to mean all of them.
  const tests = files.length === 0 ? [] : [unitStep('affected', 'all', files)];
  if (specs.length === 0) return [[[IMPORTS], tests]];
  setUpChromium();
  return [[[IMPORTS, BUILD], tests], [[browserStep('page', specs, { ETCDSCOPE_BUILT: '1' })]]];
}

/** Runs before the first test, so that a question about `sudo` does not wait for a user who has walked away. */
function setUpChromium(): void {
  const { path, source } = obtainChromium();
  console.log(`Chromium: ${path} (${source})`);
  process.env.CHROME = path;
}

function chooseSuite([suite, ...args]: readonly string[]): readonly Stage[] {
  switch (suite) {
    case '--quick':
      return [quickStage('--skip=nursery/noFloatingPromises')];
    case '--slow':
      return slowSuite(args);
    case '--affected':
      return affectedSuite(args);
    default:
      return mainSuite();
  }
}

async function runSuite(stages: readonly Stage[]): Promise<void> {
  const tallies: Tally[] = [];
  const lines: string[] = [];
  const rankings: string[] = [];
  const runAll = async (steps: readonly Step[]) => {
    for (const step of steps) await runOne(step);
  };
  const count = stages.flat(2).length;
  let started = 0;
  const runOne = async ({ name, run }: Step) => {
    console.log(`\n── ${++started}/${count} ${name}`);
    const start = performance.now();
    const { results, ...tally } = await run();
    tallies.push(tally);
    if (results.length > 0) rankings.push(`\nSlowest files (${name}):`, ...slowestFiles(results, SLOWEST_FILES_PER_STEP));
    const seconds = ((performance.now() - start) / 1000).toFixed(1);
    const verdict = tally.failed === 0 ? 'ok    ' : 'FAILED';
    lines.push(`${verdict} ${name.padEnd(10)} ${tally.passed} passed, ${tally.failed} failed, ${seconds} s`);
    lines.push(...describeFailures(results).map((failure) => `FAILED ${failure}`));
  };
  for (const lists of stages) await Promise.all(lists.map(runAll));
  const passed = tallies.reduce((total, tally) => total + tally.passed, 0);
  const failed = tallies.reduce((total, tally) => total + tally.failed, 0);
  console.log([...rankings, '', ...lines, '', `${passed} passed, ${failed} failed`].join('\n'));
  if (failed > 0) process.exitCode = 1;
}

try {
  await runSuite(chooseSuite(process.argv.slice(2)));
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  console.log('\n0 passed, 1 failed');
  process.exitCode = 1;
}

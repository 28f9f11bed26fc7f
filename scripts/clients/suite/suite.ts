/**
 * Runs etcd's own client and API tests against served clusters. They are copied from Go's module cache; `cluster.go` is the
 * adapter.
 */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { text } from 'node:stream/consumers';
import { build } from 'vite';
import { NODE_TARGET } from '../../build/nodeTarget.ts';
import { SKIPPED_FILES, SKIPPED_TESTS } from './skipped.ts';

const MODULE = 'go.etcd.io/etcd/tests/v3';
/** The parts of the module that the packages below need. */
const PARTS = ['go.mod', 'go.sum', 'common', 'framework', 'integration'];
const PACKAGES = [
  'common',
  'integration',
  'integration/clientv3',
  'integration/clientv3/concurrency',
  'integration/clientv3/connectivity',
  'integration/clientv3/examples',
  'integration/clientv3/experimental/recipes',
  'integration/clientv3/lease',
  'integration/clientv3/naming',
];
/**
 * Failpoints that slow Raft down to provoke races. They need a special etcd build, and tests that use them would skip themselves.
 */
const FAILPOINT = /, integration2?\.WithFailpoint\("\w+", `.*?`\)/g;
/** Time limit per test, in seconds. The longest takes 80, mostly sleeping. */
const TIMEOUT_SECONDS = 120;
/** The tests mostly wait. */
const CONCURRENCY = 2;
/** Output of failed tests. */
const LOGS = resolve('test-results/suite');

type Verdict = 'passed' | 'failed' | 'leftOut';
export type Tally = Record<Verdict, number>;

/**
 * @param folder receives the build output
 * @param wanted packages and test name prefixes; empty: all
 */
export async function runSuite(folder: string, wanted: readonly string[]): Promise<Tally> {
  await buildServe(folder);
  const tests = copyTests(folder);
  const sum: Tally = { passed: 0, failed: 0, leftOut: 0 };
  const isNamed = (name: string) => wanted.length === 0 || wanted.includes(name);
  // If only packages are named, the others need not be compiled.
  const packages = wanted.every((word) => PACKAGES.includes(word)) ? PACKAGES.filter(isNamed) : PACKAGES;
  for (const name of packages) {
    const program = join(folder, `${name.replaceAll('/', '-')}.test`);
    const cwd = join(tests, name);
    run('go', ['test', '-c', '-trimpath', '-tags', 'integration', '-o', program, '.'], cwd);
    const isWanted = (test: string) => isNamed(name) || wanted.some((prefix) => test.startsWith(prefix));
    const listed = run(program, ['-test.list', '^(Test|Example)'], cwd).split('\n');
    const waiting = listed.filter((test) => /^(Test|Example)\w+$/.test(test) && isWanted(test));
    const tally: Tally = { passed: 0, failed: 0, leftOut: 0 };
    const runQueue = async () => {
      for (let test = waiting.shift(); test !== undefined; test = waiting.shift()) {
        const reason = SKIPPED_TESTS[test];
        const { end, why } =
          reason === undefined ? await runTest(program, test, cwd, folder) : { end: 'leftOut' as const, why: reason };
        tally[end]++;
        if (end !== 'passed') console.log(`${end === 'failed' ? 'FAIL' : 'left out:'} ${test}: ${why}`);
      }
    };
    await Promise.all(Array.from({ length: CONCURRENCY }, runQueue));
    for (const end of ['passed', 'failed', 'leftOut'] as const) sum[end] += tally[end];
    if (tally.passed + tally.failed + tally.leftOut > 0) console.log(`${name}: ${formatTally(tally)}`);
  }
  return sum;
}

function formatTally({ passed, failed, leftOut }: Tally): string {
  return `${passed} passed, ${failed} failed, ${leftOut} left out`;
}

/** Runs a test in its own process, so that a hang or panic affects no other. */
async function runTest(
  program: string,
  test: string,
  cwd: string,
  folder: string,
): Promise<{ readonly end: Verdict; readonly why: string }> {
  const env = { ...process.env, NO_PROXY: '127.0.0.1', ETCDSCOPE_SERVE: `${process.execPath} ${join(folder, 'serve.mjs')}` };
  const args = ['-test.v', `-test.timeout=${TIMEOUT_SECONDS}s`, '-test.run', `^${test}$`];
  const running = spawn(program, args, { cwd, env, stdio: ['ignore', 'pipe', 'pipe'] });
  const output = (await Promise.all([text(running.stdout), text(running.stderr), once(running, 'exit')])).slice(0, 2).join('');
  if (new RegExp(`^--- SKIP: ${test} `, 'm').test(output)) {
    return { end: 'leftOut', why: /^ +\w+\.go:\d+: (.+)\n--- SKIP/m.exec(output)?.[1] ?? 'skipped by the test itself' };
  }
  if (running.exitCode === 0) return { end: 'passed', why: '' };
  mkdirSync(LOGS, { recursive: true });
  const log = join(LOGS, `${test}.log`);
  writeFileSync(log, output);
  return {
    end: 'failed',
    why: output.includes('panic: test timed out') ? `timed out after ${TIMEOUT_SECONDS} seconds: ${log}` : log,
  };
}

/** Bundles `etcdscope serve` without the page. */
async function buildServe(folder: string): Promise<void> {
  const rolldownOptions = { input: { serve: 'src/cli/serve.ts' }, output: { entryFileNames: '[name].mjs' } };
  await build({
    configFile: false,
    publicDir: false,
    logLevel: 'warn',
    ssr: { noExternal: true },
    build: { ssr: true, outDir: folder, emptyOutDir: false, target: NODE_TARGET, rolldownOptions },
  });
}

/**
 * Copies etcd's tests, at the version of the Go client in go.mod, and swaps in our `cluster.go`.
 * @returns their folder
 */
function copyTests(folder: string): string {
  const [, version = ''] = /go\.etcd\.io\/etcd\/client\/v3 (v\S+)/.exec(readFileSync('scripts/clients/go/go.mod', 'utf8')) ?? [];
  const { Dir } = JSON.parse(run('go', ['mod', 'download', '-json', `${MODULE}@${version}`], folder)) as { readonly Dir: string };
  const tests = join(folder, 'tests');
  for (const part of PARTS) cpSync(join(Dir, part), join(tests, part), { recursive: true });
  run('chmod', ['-R', 'u+w', tests], folder); // Go's cache is read-only
  for (const file of SKIPPED_FILES) rmSync(join(tests, file));
  copyFileSync('scripts/clients/suite/cluster.go', join(tests, 'framework/integration/cluster.go'));
  for (const file of readdirSync(tests, { recursive: true, encoding: 'utf8' })) {
    if (!file.endsWith('.go')) continue;
    const code = readFileSync(join(tests, file), 'utf8');
    const changed = code.replace(FAILPOINT, '');
    if (changed !== code) writeFileSync(join(tests, file), changed);
  }
  // In etcd's repository, `replace` directives point to sibling modules. Here those come from the module proxy.
  const { Replace } = JSON.parse(run('go', ['mod', 'edit', '-json'], tests)) as { readonly Replace: readonly Replacement[] };
  run('go', ['mod', 'edit', ...Replace.map(({ Old }) => `-dropreplace=${Old.Path}`)], tests);
  return tests;
}

interface Replacement {
  readonly Old: { readonly Path: string };
}

/** @returns the program's standard output */
function run(program: string, args: readonly string[], cwd: string): string {
  const env = { ...process.env, GOFLAGS: '-mod=mod' };
  const { status, stdout, stderr, error } = spawnSync(program, args, { cwd, env, encoding: 'utf8' });
  if (status !== 0) throw new Error(`${program} ${args.join(' ')}: ${error?.message ?? stderr}`);
  return stdout;
}

/**
 * Mutation testing of the Raft engine: applies one mutant at a time to a copy of the tree and runs the engine's tests there. The
 * mutants are typical Raft implementation bugs, plus random ones. Results are in docs/dev/mutation.md.
 *
 *     npm run mutate                                  # all mutants
 *     npm run mutate -- caught-upstream drawn/17      # those whose id starts with one of these
 *     npm run mutate -- --list                        # lists them; fails if one no longer matches the source
 */
import { spawn } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { applyEdit } from './mutant.ts';
import { randomMutants } from './randomMutants.ts';
import { allMutants, GROUPS, type GroupedMutant, selectMutants } from './selectMutants.ts';

const ENGINE = 'src/engine/raft';
/** The files that are copied. Upstream's test data is not among them, so only this repository's tests can catch a mutant. */
const COPIED_PATHS = [
  'src/base',
  ENGINE,
  'src/cli/conformance',
  'src/cli/shared/parseArguments.ts',
  'src/cli/shared/installation.ts',
  'tests/setup.ts',
  'tests/cleanup',
  'tests/scale.ts',
  'tests/engine/raft',
  'tests/recorded/raft',
  'scripts/test/nativeLoader.js',
  'vitest.config.ts',
  'package.json',
];
/** No per-test timeout: on a busy machine it would count as catching the mutant. */
const VITEST_FLAGS = ['--bail', '1', '--pool', 'threads', '--testTimeout', '0'];
const TESTS = ['run', '--project', 'unit', ...VITEST_FLAGS, 'tests/engine/raft'];
/** A mutant counts as an endless loop after this multiple of the unmutated test time. */
const TIMEOUT_FACTOR = 4;

type Verdict = 'caught' | 'caught: endless' | 'survived';

const { values: options, positionals: wanted } = parseArgs({
  allowPositionals: true,
  options: {
    list: { type: 'boolean', default: false },
    seed: { type: 'string', default: '1' },
    drawn: { type: 'string', default: '80' },
    jobs: { type: 'string', default: '2' },
  },
});

/** The sources as of startup, in case the checkout changes during the run. */
const originals = new Map<string, string>();
const mutants = collect();
if (options.list) for (const one of mutants) console.info(describe(one));
else process.exitCode = await run();

function collect(): readonly GroupedMutant[] {
  const drawn = randomMutants(engineSources(), Number(options.drawn), generator(Number(options.seed)));
  const all = allMutants(drawn);
  // Validates every mutant, selected or not: one that no longer matches the source tests nothing.
  for (const one of all) mutate(one);
  return selectMutants(all, wanted);
}

function describe({ id, description }: GroupedMutant): string {
  return `${id.padEnd(20)} ${description}`;
}

async function run(): Promise<number> {
  const survivors: GroupedMutant[] = [];
  const queue = [...mutants];
  const work = async () => {
    const tree = copyTree();
    try {
      const startedAt = Date.now();
      const clean = await runTests(tree, Number.POSITIVE_INFINITY);
      if (clean !== 'survived') throw new Error('the tests fail even without a mutant');
      const limitMs = TIMEOUT_FACTOR * (Date.now() - startedAt);
      for (let one = queue.shift(); one !== undefined; one = queue.shift()) {
        const verdict = await testMutant(tree, one, limitMs);
        if (verdict === 'survived') survivors.push(one);
        console.info(`${verdict.padEnd(16)} ${describe(one)}`);
      }
    } finally {
      rmSync(tree, { recursive: true, force: true });
    }
  };
  await Promise.all(Array.from({ length: Math.max(1, Number(options.jobs)) }, work));
  for (const group of GROUPS) {
    const total = mutants.filter((one) => one.group === group).length;
    const survived = survivors.filter((one) => one.group === group).length;
    console.info(`${group.padEnd(16)} ${total - survived} of ${total} caught`);
  }
  // A drawn mutant may be equivalent, so its survival is no failure.
  return survivors.every(({ group }) => group === 'drawn') ? 0 : 1;
}

async function testMutant(tree: string, one: GroupedMutant, limitMs: number): Promise<Verdict> {
  const mutated = mutate(one);
  for (const [file, text] of mutated) writeFileSync(join(tree, file), text);
  try {
    return await runTests(tree, limitMs);
  } finally {
    for (const file of mutated.keys()) writeFileSync(join(tree, file), original(file));
  }
}

function original(file: string): string {
  const text = originals.get(file) ?? readFileSync(file, 'utf8');
  originals.set(file, text);
  return text;
}

/** @returns the mutated text of each changed file */
function mutate({ id, edits }: GroupedMutant): ReadonlyMap<string, string> {
  const texts = new Map<string, string>();
  for (const one of edits) {
    try {
      texts.set(one.file, applyEdit(texts.get(one.file) ?? original(one.file), one));
    } catch (error) {
      throw new Error(`${id} no longer matches the source`, { cause: error });
    }
  }
  return texts;
}

function runTests(tree: string, limitMs: number): Promise<Verdict> {
  return new Promise((fulfil, reject) => {
    const child = spawn(process.execPath, ['node_modules/vitest/vitest.mjs', ...TESTS], { cwd: tree, stdio: 'ignore' });
    let verdict: Verdict | undefined;
    const stop = () => {
      verdict = 'caught: endless';
      child.kill('SIGKILL');
    };
    const timer = limitMs === Number.POSITIVE_INFINITY ? undefined : setTimeout(stop, limitMs);
    child.on('error', reject);
    child.on('close', (code) => {
      clearTimeout(timer);
      fulfil(verdict ?? (code === 0 ? 'survived' : 'caught'));
    });
  });
}

/** Copies the files that the engine's tests need. Packages are symlinked individually, so that tool caches stay in the copy. */
function copyTree(): string {
  const tree = mkdtempSync(join(tmpdir(), 'etcdscope-mutate-'));
  for (const path of COPIED_PATHS) cpSync(path, join(tree, path), { recursive: true });
  for (const [file, text] of originals) writeFileSync(join(tree, file), text);
  mkdirSync(join(tree, 'node_modules'));
  for (const name of readdirSync('node_modules')) {
    if (!name.startsWith('.')) symlinkSync(join(process.cwd(), 'node_modules', name), join(tree, 'node_modules', name));
  }
  return tree;
}

function engineSources(): ReadonlyMap<string, string> {
  const files = readdirSync(ENGINE).filter(
    (name) => name.endsWith('.ts') && !['index.ts', 'types.ts', 'labHooks.ts'].includes(name),
  );
  return new Map(files.sort().map((name) => [`${ENGINE}/${name}`, original(`${ENGINE}/${name}`)]));
}

/** The linear congruential generator of Numerical Recipes. */
function generator(seed: number): (below: number) => number {
  let state = seed >>> 0;
  return (below) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * below);
  };
}

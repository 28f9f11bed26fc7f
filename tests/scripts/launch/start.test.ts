/**
 * When `npm start` builds, in a project whose page is only a title.
 *
 * @module-tag long
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, existsSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { beforeEach, expect, test, vi } from 'vitest';
import { isBuildCurrent } from '../../../scripts/build/buildStamp.ts';

const INPUTS = [
  'src/ui/app.ts',
  'public/begin.js',
  'docs/guide/learn.md',
  'GLOSSARY.md',
  'package-lock.json',
  'scripts/build/a.ts',
];
const OTHER_FILES = [
  'README.md',
  'src/ui/README.md',
  'src/cli/serve.ts',
  'docs/dev/performance.md',
  'tests/a.ts',
  'my-lesson.yaml',
];
/** `DURING_BUILD` is code that runs when the page has been written, before the last steps of the build. */
const CONFIG = `import * as fs from 'node:fs';
import { buildStamp } from ${JSON.stringify(resolve('scripts/build/buildStamp.ts'))};
export default ({ mode }) => ({ plugins: [{
  name: 'test',
  generateBundle() { if (mode === 'single') this.emitFile({ type: 'asset', fileName: 'etcdscope.html', source: '' }); },
  writeBundle() { new Function('fs', process.env.DURING_BUILD ?? '')(fs); },
}, buildStamp()] });`;

let cwd: string;

beforeEach(() => {
  cwd = mkdtempSync(join(tmpdir(), 'etcdscope-start-'));
  for (const file of [...INPUTS, ...OTHER_FILES]) {
    mkdirSync(dirname(join(cwd, file)), { recursive: true });
    writeFileSync(join(cwd, file), '');
  }
  writeFileSync(join(cwd, 'index.html'), '<title>page</title>');
  writeFileSync(join(cwd, 'vite.config.ts'), CONFIG);
  symlinkSync(resolve('node_modules'), join(cwd, 'node_modules'));
  return () => rmSync(cwd, { recursive: true });
});

async function run(args: string[], env = {}) {
  const child = spawn(process.execPath, args, { cwd, env: { PATH: process.env.PATH, ...env } });
  let stderr = '';
  child.stderr.on('data', (text) => (stderr += text));
  await once(child, 'close');
  return stderr;
}

/** The invalid base ends the command where the server would start. */
async function start(env = {}, args = ['--base', 'x']) {
  const stderr = await run(['--import', 'tsx', resolve('scripts/launch/start.ts'), ...args], env);
  return { builds: stderr.startsWith('Building the page'), serves: stderr.includes('--base starts') };
}

/** The check by which `npm start` decides, without its process and its build. */
function isCurrent(): boolean {
  vi.stubEnv('NODE_ENV', undefined);
  vi.stubEnv('ETCDSCOPE_PUBLISHED', undefined);
  const before = process.cwd();
  process.chdir(cwd);
  try {
    return isBuildCurrent();
  } finally {
    process.chdir(before);
  }
}

const REBUILT = { builds: true, serves: true };
const REUSED = { builds: false, serves: true };

test('it builds after an input has changed, and only then', { timeout: 180_000 }, async () => {
  expect(await start()).toEqual(REBUILT);
  for (const file of OTHER_FILES) appendFileSync(join(cwd, file), '\n');
  for (const file of INPUTS) utimesSync(join(cwd, file), 0, 0);
  expect(await start()).toEqual(REUSED);
  for (const file of INPUTS) {
    appendFileSync(join(cwd, file), '\n');
    expect(isCurrent(), file).toBe(false);
    writeFileSync(join(cwd, file), '');
    expect(isCurrent(), file).toBe(true);
  }
  expect(await start({ ETCDSCOPE_PUBLISHED: 'https://example.org/' })).toEqual(REBUILT);
});

test('an interrupted, outdated or damaged build is built again', { timeout: 180_000 }, async () => {
  expect(await start({ DURING_BUILD: 'process.kill(process.pid, "SIGKILL")' })).toEqual({ builds: true, serves: false });
  expect(await start({ DURING_BUILD: 'throw new Error("disk full")' })).toEqual({ builds: true, serves: false });
  expect(await start({ DURING_BUILD: 'fs.appendFileSync("GLOSSARY.md", "edited")' })).toEqual(REBUILT);
  expect(await start()).toEqual(REBUILT);
  expect(isCurrent()).toBe(true);
  rmSync(join(cwd, 'dist/begin.js'));
  expect(isCurrent()).toBe(false);
});

test('the single file stays, and is built again with the page', { timeout: 180_000 }, async () => {
  await run(['node_modules/vite/bin/vite.js', 'build', '--mode', 'single']);
  expect(await start()).toEqual(REUSED);
  appendFileSync(join(cwd, 'index.html'), '\n');
  expect(await start()).toEqual(REBUILT);
  expect(existsSync(join(cwd, 'dist/etcdscope.html'))).toBe(true);
});

test.each(['--help', '--version', '--prot', 'comment'])('%s builds nothing', { timeout: 60_000 }, async (arg) => {
  expect(await start({}, [arg])).toEqual({ builds: false, serves: false });
});

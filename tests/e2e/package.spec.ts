/**
 * The package, installed into an empty folder from a tarball and from a git URL: without the checkout, the program runs its
 * commands and serves the page.
 *
 * @covers scripts/build
 * @covers scripts/launch
 * @covers scripts/empty-package
 */
import { type ChildProcess, execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { expect, test } from '@playwright/test';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
/** npm 12 refuses git URLs by default. As a variable, the setting is harmless to an npm that does not know it. */
const ALLOW_GIT = { npm_config_allow_git: 'all' };

/** Returns npm's warnings. */
function npm(cwd: string, args: readonly string[], env = {}, expectedStatus = 0): string {
  const options = ['--prefer-offline', '--no-audit', '--no-fund', '--loglevel', 'warn'];
  const { status, stderr } = spawnSync('npm', [...args, ...options], { cwd, env: { ...process.env, ...env }, encoding: 'utf8' });
  expect(status, stderr).toBe(expectedStatus);
  return stderr;
}

/**
 * Samples of each kind: direct and indirect dependencies, code in workers and lazy chunks, fonts, and a library inside just-bash.
 */
const BUNDLED = {
  dist: ['react', 'scheduler', 'comlink', '@noble/hashes', 'uqr', 'just-bash', 're2js', '@fontsource-variable/inter'],
  bin: ['ws', '@noble/hashes', 'just-bash', 'sprintf-js', 're2js'],
};

/** Packing the whole build is slow, so only the test of the tarball does. */
const SAMPLE_OF_BUILD = ['bin', 'dist/index.html'];

let folder: string;
let server: ChildProcess | undefined;

test.beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'etcdscope-installed-'));
});

test.afterEach(async () => {
  if (server !== undefined) {
    server.kill();
    await once(server, 'close');
    server = undefined;
  }
  rmSync(folder, { recursive: true });
});

function run(...args: string[]): string {
  return execFileSync(join(folder, 'node_modules/.bin/etcdscope'), args, {
    cwd: folder,
    encoding: 'utf8',
    input: 'put a 1\nget a\n',
  });
}

test('installed from a tarball', async ({ page }) => {
  npm(folder, ['install', '--ignore-scripts', pack()]);
  expect(readdirSync(join(folder, 'node_modules')).filter((name) => !name.startsWith('.'))).toEqual(['etcdscope']);
  const filesOf = (root: string) =>
    ['bin', 'dist'].map((part) =>
      readdirSync(join(root, part), { recursive: true })
        .filter((name) => name !== 'builds.txt')
        .sort(),
    );
  expect(filesOf(join(folder, 'node_modules/etcdscope'))).toEqual(filesOf(ROOT));

  for (const [part, libraries] of Object.entries(BUNDLED)) {
    const notices = readFileSync(join(folder, 'node_modules/etcdscope', part, 'THIRD-PARTY-NOTICES.txt'), 'utf8');
    expect([...notices.matchAll(/^==== ([^ ,]+)/gm)].map(([, name]) => name)).toEqual(expect.arrayContaining(libraries));
  }
  expect(readdirSync(join(folder, 'node_modules/etcdscope/dist'))).toContain('etcdscope.html');
  expect(run('--version')).toMatch(/^\d+\.\d+\.\d+\n$/);
  expect(run('shell')).toBe('OK\na\n1\n');
  expect(JSON.parse(run('sim', '--duration', '2s', '--json'))).toMatchObject({ seed: 1, ok: true });

  const program = join(folder, 'node_modules/.bin/etcdscope');
  server = spawn(program, ['--port', '0'], { cwd: folder, stdio: ['ignore', 'pipe', 'inherit'] });
  if (server.stdout === null) throw new Error('stdout is not piped');
  for await (const address of createInterface({ input: server.stdout })) {
    await page.goto(address);
    break;
  }
  await page.waitForFunction(() => window.etcdscope?.run().state().phase === 'ready');
});

test('installed from a git URL, it is built once, but npm install in a checkout builds nothing', () => {
  const checkout = published();
  npm(folder, ['install', `git+${pathToFileURL(checkout)}`], ALLOW_GIT);
  const page = join(folder, 'node_modules/etcdscope/dist');
  expect(readdirSync(page)).toContain('index.html');
  expect(readFileSync(join(page, 'builds.txt'), 'utf8')).toBe('built\n');
  expect(readdirSync(join(folder, 'node_modules')).filter((name) => !name.startsWith('.'))).toEqual(['etcdscope']);
  expect(run('--version')).toMatch(/^\d+\.\d+\.\d+\n$/);

  npm(checkout, ['install']);
  expect(existsSync(join(checkout, 'dist'))).toBe(false);
});

test('a global install from a git URL fails, and names a way that works', () => {
  const url = `git+${pathToFileURL(published())}`;
  expect(npm(folder, ['install', '-g', '--prefix', folder, url], ALLOW_GIT, 1)).toContain('run "npm pack URL"');
  npm(folder, ['pack', url], ALLOW_GIT);
  expectGlobalInstall(folder, tarball());
});

test('npm install -g . in a fresh clone installs the command', () => expectGlobalInstall(published(), '.'));

test('npm pack --dry-run works in a fresh clone, and a failed npm pack changes no tracked file', () => {
  const cwd = published();
  npm(cwd, ['pack', '--dry-run']);
  const failed = spawnSync('npm', ['pack', '--pack-destination', './missing'], { cwd, encoding: 'utf8' });
  expect(failed.stderr).toContain('ENOENT');
  expect(execFileSync('git', ['status', '--short'], { cwd, encoding: 'utf8' })).toBe('');
});

function expectGlobalInstall(cwd: string, source: string): void {
  npm(cwd, ['install', '-g', '--prefix', folder, source], { npm_config_allow_scripts: 'etcdscope' });
  expect(execFileSync(join(folder, 'bin/etcdscope'), ['--version'], { encoding: 'utf8' })).toMatch(/^\d+\./);
}

function tarball(): string {
  return join(folder, String(readdirSync(folder).find((name) => name.endsWith('.tgz'))));
}

/** Packs the existing build. */
function pack(): string {
  npm(published(['bin', 'dist']), ['pack', '--pack-destination', folder]);
  return tarball();
}

/**
 * Commits the package's manifest and its install hook to a temporary repository, and returns its folder. Its build only copies the
 * existing one, because installing the build tools and building again would take a minute.
 */
function published(builtPaths = SAMPLE_OF_BUILD): string {
  const repository = join(folder, 'published');
  for (const path of ['.gitignore', 'scripts/build/preparePackage.js', 'scripts/launch/preflight.cjs', 'scripts/empty-package'])
    cpSync(join(ROOT, path), join(repository, path), { recursive: true });
  const { devDependencies, overrides, ...manifest } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'));
  manifest.devDependencies = { tool: 'file:scripts/empty-package' };
  manifest.scripts['build:package'] = 'test -e node_modules/tool && node copyBuild.cjs';
  writeFileSync(join(repository, 'package.json'), JSON.stringify(manifest));
  writeFileSync(
    join(repository, 'copyBuild.cjs'),
    `for (const part of ${JSON.stringify(builtPaths)}) require('node:fs').cpSync(${JSON.stringify(ROOT)} + part, part, { recursive: true });
    require('node:fs').appendFileSync('dist/builds.txt', 'built\\n');`,
  );
  npm(repository, ['install', '--package-lock-only']);
  const git = (...args: string[]) =>
    execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@example.org', ...args], { cwd: repository });
  git('init', '--quiet');
  git('add', '--all');
  git('commit', '--quiet', '--message', 'all');
  return repository;
}

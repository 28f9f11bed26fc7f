// The package, installed into an empty folder from a tarball and from a git URL: without the checkout, the program runs its commands
// and serves the page.
import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { expect, test } from '@playwright/test';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const npm = (folder: string, ...args: string[]) =>
  execFileSync('npm', [...args, '--prefer-offline', '--no-audit', '--no-fund', '--loglevel', 'error'], {
    cwd: folder,
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'inherit'],
  });

/** Samples of each kind: direct and indirect dependencies, code in workers and lazy chunks, fonts, and a library inside just-bash. */
const BUNDLED = {
  dist: ['react', 'scheduler', 'comlink', '@noble/hashes', 'uqr', 'just-bash', 're2js', '@fontsource-variable/inter'],
  bin: ['ws', '@noble/hashes', 'just-bash', 'minimatch', 're2js'],
};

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

test.setTimeout(480_000); // installing from git also installs the build tools

for (const source of ['a tarball', 'a git URL']) {
  test(`installed from ${source}`, async ({ page }) => {
    npm(folder, 'install', source === 'a tarball' ? pack() : published());
    expect(readdirSync(join(folder, 'node_modules')).filter((name) => !name.startsWith('.'))).toEqual(['etcdscope']);

    for (const [part, libraries] of Object.entries(BUNDLED)) {
      const notices = readFileSync(join(folder, 'node_modules/etcdscope', part, 'THIRD-PARTY-NOTICES.txt'), 'utf8');
      expect([...notices.matchAll(/^==== ([^ ,]+)/gm)].map(([, name]) => name)).toEqual(expect.arrayContaining(libraries));
    }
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
}

/** Packs the existing build. */
function pack(): string {
  npm(ROOT, 'pack', '--ignore-scripts', '--pack-destination', folder);
  return join(folder, String(readdirSync(folder)[0]));
}

/** Commits the working tree to a temporary repository, and returns its URL. */
function published(): string {
  const repository = join(folder, 'published.git');
  const git = (...args: string[]) =>
    execFileSync('git', [
      '-c',
      'user.name=a',
      '-c',
      'user.email=a@example.org',
      '--git-dir',
      repository,
      '--work-tree',
      ROOT,
      ...args,
    ]);
  git('init', '--quiet');
  git('add', '--all');
  git('commit', '--quiet', '--message', 'all');
  return `git+${pathToFileURL(repository)}`;
}

/** The checks before `npm start` and `npm test`, in a folder with two lockfiles and an npm that only prints its arguments. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import project from '../../../package.json' with { type: 'json' };

const VITE = { 'node_modules/vite': { version: '8.0.0' } };
const nativeFor = (os: string) => ({
  [`node_modules/binding-${os}`]: { version: '1.0.0', optional: true, os: [os], cpu: [process.arch] },
});
const INSTALLED = { ...VITE, ...nativeFor('linux') };

interface Setup {
  installed?: object | null;
  folders?: string[];
  node?: string;
  platform?: string;
  args?: string[];
  npmStatus?: number;
}

function preflight({
  installed = INSTALLED,
  folders = Object.keys(installed ?? {}),
  node = '26.0.0',
  platform = 'linux',
  args = [],
  npmStatus = 0,
}: Setup) {
  const cwd = mkdtempSync(join(tmpdir(), 'etcdscope-preflight-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  for (const folder of folders) mkdirSync(join(cwd, folder), { recursive: true });
  writeFileSync(join(cwd, 'package-lock.json'), JSON.stringify({ packages: { '': {}, ...INSTALLED, ...nativeFor('win32') } }));
  if (installed !== null) writeFileSync(join(cwd, 'node_modules/.package-lock.json'), JSON.stringify({ packages: installed }));
  writeFileSync(join(cwd, 'npm'), `#!/bin/sh\necho "ran npm $*"\nexit ${npmStatus}`, { mode: 0o755 });
  writeFileSync(
    join(cwd, 'system.cjs'),
    `Object.defineProperty(process.versions, 'node', { value: '${node}' }); Object.defineProperty(process, 'platform', { value: '${platform}' });`,
  );
  const command = ['--require', './system.cjs', resolve('scripts/launch/preflight.cjs'), ...args];
  const { status, stdout, stderr } = spawnSync(process.execPath, command, { cwd, env: { PATH: cwd }, encoding: 'utf8' });
  expect(stdout).toBe('');
  return { status, stderr };
}

test.each(['26.0.0', '26.15.1', '27.0.0'])('with Node %s and the locked dependencies, it does nothing', (node) => {
  expect(preflight({ node })).toEqual({ status: 0, stderr: '' });
});

test.each(['8.17.0', '20.19.0', '24.11.0', '25.9.0'])('Node %s gets one sentence, and no install', (node) => {
  expect(preflight({ node, installed: null })).toEqual({
    status: 1,
    stderr: `etcdscope needs Node 26 or newer, but this is ${node}: install it from https://nodejs.org.\n`,
  });
});

test.each([
  ['a fresh clone', { installed: null }],
  ['an interrupted install', { installed: null, folders: Object.keys(INSTALLED) }],
  ['a changed lockfile', { installed: { ...INSTALLED, 'node_modules/vite': { version: '7.0.0' } } }],
  ['a deleted package', { folders: ['node_modules/binding-linux'] }],
  ['an install for another system', { installed: { ...VITE, ...nativeFor('win32') } }],
])('after %s, it installs and says so first', (_case, state) => {
  expect(preflight(state)).toEqual({ status: 0, stderr: expect.stringMatching(/^Installing .*\nran npm ci --include=dev .*\n$/) });
});

test('a failed install stops the command', () => {
  expect(preflight({ installed: null, npmStatus: 1 })).toEqual({
    status: 1,
    stderr: expect.stringContaining('could not be installed'),
  });
});

test('on Windows, the page starts, and the tests ask for WSL before they install', () => {
  const argsOf = (script: string) => /^node scripts\/launch\/preflight\.cjs(.*?) && /.exec(script)?.[1]?.split(' ') ?? [];
  const installed = { ...VITE, ...nativeFor('win32') };
  expect(preflight({ platform: 'win32', installed, args: argsOf(project.scripts.start) })).toEqual({ status: 0, stderr: '' });
  expect(preflight({ platform: 'win32', installed: null, args: argsOf(project.scripts.test) })).toEqual({
    status: 1,
    stderr: expect.stringMatching(/^On Windows the tests need WSL.*\n$/),
  });
});

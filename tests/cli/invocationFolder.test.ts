/**
 * Paths in `npm run …` are relative to the folder where it was typed.
 *
 * @module-tag long
 */
import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { invocationFolder, packageRoot } from '../../src/cli/shared/installation.ts';
import { pathOf } from '../assignments/support.ts';

it('reads and writes files in the folder where npm was started', { timeout: 120_000 }, () => {
  const cwd = mkdtempSync(join(tmpdir(), 'etcdscope 作业 '));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const files = ['assignment-1.json', 'submission-1.json'];
  for (const file of files) copyFileSync(pathOf(file), join(cwd, file));
  const args = ['--prefix', packageRoot(), 'run', '-s', 'grade', '--', ...files, '--csv', 'out.csv'];
  const { status, stderr } = spawnSync('npm', args, { cwd, encoding: 'utf8' });
  expect(status, stderr).toBe(0);
  expect(readFileSync(join(cwd, 'out.csv'), 'utf8')).toContain('张三');
});

it('ignores the folder of a script that is not a command', () => {
  vi.stubEnv('INIT_CWD', tmpdir());
  vi.stubEnv('npm_lifecycle_script', 'etcdscope serve --keep data');
  expect(invocationFolder()).toBe('.');
});

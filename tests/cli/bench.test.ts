/**
 * The command line of `bench`: help, suite names and usage errors. No benchmark runs here.
 *
 * @module-tag long
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { runCli } from './support.ts';

describe('bench', () => {
  it('lists the suites in its help', () => {
    const { code, stdout } = runCli('bench', ['--help']);
    expect(code).toBe(0);
    expect(stdout).toMatch(/^usage: npm run -s bench/);
    expect(stdout).toMatch(/^ {2}ui {9}/m);
  });

  it('rejects and names an unknown suite or option', () => {
    const name = runCli('bench', ['ui', 'nothing']);
    expect([name.code, name.stdout]).toEqual([2, '']);
    expect(name.stderr).toMatch(/^bench: unknown name nothing: there is .*\bui\b/);
    const option = runCli('bench', ['--fast']);
    expect([option.code, option.stdout]).toEqual([2, '']);
    expect(option.stderr).toContain('bench: unknown option --fast');
  });
});

it('bundles and runs a module without the files of the page', () => {
  const folder = mkdtempSync(join(tmpdir(), 'etcdscope-built-'));
  try {
    writeFileSync(join(folder, 'measured.ts'), 'const says: string = typeof gc;\nconsole.log(says);\n');
    const args = ['node_modules/tsx/dist/cli.mjs', 'scripts/bench/buildAndRun.ts', join(folder, 'measured.ts')];
    const { status, stdout } = spawnSync(process.execPath, args, { encoding: 'utf8' });
    expect([status, stdout]).toEqual([0, 'function\n']);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
});

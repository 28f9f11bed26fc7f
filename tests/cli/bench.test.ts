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

function bench(...args: readonly string[]): { readonly status: number | null; readonly out: string; readonly err: string } {
  const { status, stdout, stderr } = spawnSync(process.execPath, ['node_modules/tsx/dist/cli.mjs', 'src/cli/bench.ts', ...args], {
    encoding: 'utf8',
  });
  return { status, out: stdout, err: stderr };
}

describe('bench', () => {
  it('lists the suites in its help', () => {
    const { status, out } = bench('--help');
    expect(status).toBe(0);
    expect(out).toMatch(/^usage: npm run -s bench/);
    expect(out).toMatch(/^ {2}ui {9}/m);
  });

  it('rejects and names an unknown suite or option', () => {
    const name = bench('ui', 'nothing');
    expect([name.status, name.out]).toEqual([2, '']);
    expect(name.err).toMatch(/^bench: unknown name nothing: there is .*\bui\b/);
    const option = bench('--fast');
    expect([option.status, option.out]).toEqual([2, '']);
    expect(option.err).toContain('bench: unknown option --fast');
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

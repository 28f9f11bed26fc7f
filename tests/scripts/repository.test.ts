/** The repository's own configuration: line endings in a Windows checkout, and the deployment without GitHub Pages. */
import { execFileSync, spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';

function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'etcdscope-repository-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

test('with core.autocrlf, sources are checked out with LF and test inputs unchanged', () => {
  const cwd = temporaryFolder();
  const git = (...args: string[]) =>
    execFileSync('git', ['-c', 'core.autocrlf=true', ...args], { cwd, env: { PATH: process.env.PATH }, stdio: 'pipe' });
  const files = Object.entries({ 'main.ts': 'a\nb\n', 'tests/mail/testdata/mail.eml': 'a\r\nb\n' });
  copyFileSync('.gitattributes', join(cwd, '.gitattributes'));
  mkdirSync(join(cwd, 'tests/mail/testdata'), { recursive: true });
  for (const [file, text] of files) writeFileSync(join(cwd, file), text);
  git('init');
  git('add', '.');
  git('checkout-index', '--all', '--prefix=copy/');
  for (const [file, text] of files) expect(readFileSync(join(cwd, 'copy', file), 'utf8')).toBe(text);
});

test.each([
  ['echo workflow', 0, 'source=workflow\n'],
  ['echo legacy', 0, 'source=legacy\n'],
  ['echo "gh: Not Found (HTTP 404)" >&2; return 1', 0, 'source=none\n'],
  ['echo "gh: HTTP 500" >&2; return 1', 1, ''],
])('the Pages check, when gh does `%s`, exits with %i', (gh, status, output) => {
  const { settings, build } = parse(readFileSync('.github/workflows/pages.yml', 'utf8')).jobs;
  const file = join(temporaryFolder(), 'output');
  writeFileSync(file, '');
  const result = spawnSync('sh', ['-ec', `gh() { ${gh}; }\n${settings.steps[0].run}`], { env: { GITHUB_OUTPUT: file } });
  expect([result.status, readFileSync(file, 'utf8')]).toEqual([status, output]);
  expect(build.if).toBe("needs.settings.outputs.source == 'workflow'");
});

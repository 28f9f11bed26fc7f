/**
 * The repository's own configuration: line endings in a Windows checkout, the CI script, and the deployment without GitHub Pages.
 */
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

/** Runs .ci/run with a shell command in place of each suite. */
function runCi(first: string, second: string) {
  const folder = temporaryFolder();
  const npm = `#!/bin/sh\ncase "$*" in test) ${first};; *test:slow) [ "$ETCDSCOPE_BUILT" = 1 ] && ${second};; esac`;
  writeFileSync(join(folder, 'npm'), npm, { mode: 0o755 });
  const run = spawnSync('.ci/run', { env: { PATH: `${folder}:${process.env.PATH}` }, encoding: 'utf8' });
  return { lines: run.stdout.trimEnd().split('\n'), status: run.status };
}

test.each([
  ['echo 3 passed, 0 failed', 'echo 4 passed, 0 failed', '7 passed, 0 failed', 0],
  ['echo 3 passed, 2 failed; exit 1', 'echo 4 passed, 0 failed', '7 passed, 2 failed', 1],
  ['echo 3 passed, 0 failed', 'echo 9 passed, 0 failed; echo Killed; exit 137', '3 passed, 1 failed', 1],
])('.ci/run sums `%s` and `%s`', (first, second, sum, expectedStatus) => {
  const { lines, status } = runCi(first, second);
  expect([lines.at(-1), status]).toEqual([sum, expectedStatus]);
});

test('.ci/run repeats the failures of the first suite above its total', () => {
  const { lines } = runCi('echo FAILED a.test.ts; echo 3 passed, 1 failed', 'echo 4 passed, 0 failed');
  expect(lines.slice(-3)).toEqual(['FAILED a.test.ts', '', '7 passed, 1 failed']);
});

/** Runs a step's script with `gh` replaced by a shell function. */
function runStep(script: string, gh: string): readonly [status: number | null, outputs: string] {
  const file = join(temporaryFolder(), 'output');
  writeFileSync(file, '');
  const { status } = spawnSync('sh', ['-ec', `gh() { ${gh}; }\n${script}`], { env: { GITHUB_OUTPUT: file } });
  return [status, readFileSync(file, 'utf8')];
}

test.each([
  ['echo workflow', 0, 'source=workflow\n'],
  ['echo legacy', 0, 'source=legacy\n'],
  ['echo "gh: Not Found (HTTP 404)" >&2; return 1', 0, 'source=none\n'],
  ['echo "gh: HTTP 500" >&2; return 1', 1, ''],
])('the Pages check, when gh does `%s`, exits with %i', (gh, status, output) => {
  const { settings } = parse(readFileSync('.github/workflows/pages.yml', 'utf8')).jobs;
  expect(runStep(settings.steps[0].run, gh)).toEqual([status, output]);
});

test('the condition of the Pages build reads an output that the check sets', () => {
  const { jobs } = parse(readFileSync('.github/workflows/pages.yml', 'utf8'));
  const [, job = '', output = '', wanted] = /^needs\.(\w+)\.outputs\.(\w+) == '(\w+)'$/.exec(jobs.build.if) ?? [];
  expect([jobs.build.needs].flat()).toContain(job);
  const [, stepId, name] = /steps\.(\w+)\.outputs\.(\w+)/.exec(jobs[job].outputs[output]) ?? [];
  const step = jobs[job].steps.find(({ id }: { id?: string }) => id === stepId);
  expect(runStep(step.run, 'echo workflow')).toEqual([0, `${name}=${wanted}\n`]);
});

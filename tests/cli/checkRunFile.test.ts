/** `sim --run FILE` on broken, legal, released and invalid files. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { parseCommandLine, UsageError } from '../../src/cli/shared/parseArguments.ts';
import { checkRunFile } from '../../src/cli/sim/checkRunFile.ts';
import { SIM_OPTIONS } from '../../src/cli/sim/parseSimArguments.ts';
import { writeRunFile } from '../../src/runs/index.ts';
import { SECOND, type UnsafeSwitch } from '../../src/sim/index.ts';
import { crash, journalOf, POWER_CUT, type Script, scenarioWith } from '../sim/checkers/monitoredRun.ts';

const folder = mkdtempSync(join(tmpdir(), 'run-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const check = (path: string, ...options: string[]) =>
  checkRunFile(path, parseCommandLine(['--run', path, ...options], SIM_OPTIONS));

function save(content: string | Buffer): string {
  const path = join(folder, 'run.json');
  writeFileSync(path, content);
  return path;
}

function fileOf(unsafe: readonly UnsafeSwitch[], script: Script, seconds: number): string {
  const rest = { title: '', place: { at: 0, isPlaying: false }, consoles: { tabs: [], front: 0 }, marks: [], digests: [] };
  return writeRunFile({ ...rest, scenario: scenarioWith(unsafe), journal: journalOf(script), end: Math.round(seconds * SECOND) });
}

test('names what a run violates, also if PowerShell saved it', () => {
  const file = fileOf(['no-fsync'], POWER_CUT, 6);
  const result = check(save(file));
  expect(result).toMatchObject({
    exitCode: 1,
    output: expect.stringMatching(/\(lostWrite\).*violated: durability, leaderCompleteness/s),
  });
  expect(check(save(Buffer.from(`\ufeff${file.replaceAll('\n', '\r\n')}`, 'utf16le')))).toEqual(result);
  expect(JSON.parse(check(save(file), '--json').output)).toMatchObject({ ok: false, unsafe: ['no-fsync'] });
  expect(check(save(fileOf([], POWER_CUT, 6))).exitCode).toBe(0);
});

test('plays on after an action at the very end', () => {
  expect(check(save(fileOf(['no-fsync'], POWER_CUT, 3.3))).output).toContain('(lostWrite)');
});

test('reports a loss without failing', () => {
  const script: Script = [...POWER_CUT.slice(0, 1), [3.2, crash(3), { type: 'forceNewCluster', member: 3 }]];
  expect(check(save(fileOf([], script, 4)))).toMatchObject({
    exitCode: 0,
    output: expect.stringContaining('acknowledged writes 1'),
  });
});

const RELEASED = ['tests/released/recorded/7237d82/run.etcdscope.json', 'tests/recorded/runs/everything.etcdscope.json'];

test.each(RELEASED)('%s violates nothing', (path) => {
  expect(check(path)).toMatchObject({ exitCode: 0, output: expect.stringContaining('all invariants hold') });
});

test('refuses a bad file, and options that the file decides', () => {
  expect(() => check(save('{"format": "etcdscope run 1",'))).toThrow(UsageError);
  expect(() => check(join(folder, 'missing.json'))).toThrow(UsageError);
  expect(() => check(save(fileOf([], [], 1)), '--seed', '2')).toThrow('--run cannot be combined with --seed');
});

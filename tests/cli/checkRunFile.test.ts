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
import { crash, isolate, journalOf, POWER_CUT, type Script, scenarioWith, send } from '../sim/checkers/monitoredRun.ts';
import { get } from '../sim/support.ts';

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
    output: expect.stringMatching(
      /acknowledged writes 1.*\ninvariants hold, except: 1 acknowledged write lost to --force-new-cluster on n3\n$/s,
    ),
  });
  expect(JSON.parse(check(save(fileOf([], script, 4)), '--json').output)).toMatchObject({
    ok: true,
    excused: [{ kind: 'lostWrite', invariant: 'durability', cause: 'forceNewCluster', member: 3, count: 1 }],
    undecided: [],
  });
});

test('names undecided checks in the last line', () => {
  const script: Script = [
    [2, isolate(3), crash(3), { type: 'forceNewCluster', member: 3 }],
    [3, send(1, get('x'))],
  ];
  expect(check(save(fileOf([], script, 4))).output).toMatch(/\ninvariants hold, except: .*1 check of Linearizability undecided\n$/);
});

test.each([
  ['tests/released/recorded/7237d82/run.etcdscope.json', 'all invariants hold'],
  // A write fails after auth or an alarm was active, which the model does not follow.
  ['tests/recorded/runs/everything.etcdscope.json', 'invariants hold, except: 1 check of Linearizability undecided'],
])('%s violates nothing', (path, verdict) => {
  const { exitCode, output } = check(path);
  expect([exitCode, output.split('\n').at(-2)]).toEqual([0, verdict]);
});

test('refuses a bad file, and options that the file decides', () => {
  expect(() => check(save('{"format": "etcdscope run 1",'))).toThrow(UsageError);
  expect(() => check(join(folder, 'missing.json'))).toThrow(UsageError);
  expect(() => check(save(fileOf([], [], 1)), '--seed', '2')).toThrow('--run cannot be combined with --seed');
});

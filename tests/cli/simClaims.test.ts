/** `etcdscope sim --claims`. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { parseCommandLine } from '../../src/cli/shared/parseArguments.ts';
import { checkSeed } from '../../src/cli/sim/claims/checkSeed.ts';
import { checkClaimsAndPrint, readClaimsConfig } from '../../src/cli/sim/claims/claimsCommand.ts';
import { drawPlan } from '../../src/cli/sim/claims/moments.ts';
import { SIM_OPTIONS } from '../../src/cli/sim/parseSimArguments.ts';
import { readRunFile } from '../../src/runs/index.ts';
import { ordinalsUpTo } from '../../src/sim/index.ts';
import { FAULT_VIEWS } from '../../src/view/fold/faults/table.ts';
import { runCli } from './support.ts';

const configOf = (...words: string[]) => readClaimsConfig(parseCommandLine(['--claims', ...words], SIM_OPTIONS));

describe('sim --claims', () => {
  it.each([
    ['--faults chaos', '--claims cannot be combined with --faults'],
    ['--search', '--claims cannot be combined with --search'],
    ['--seeds 9..1', 'is empty'],
    ['--out no/such/folder/run.json', 'there is no folder'],
  ])('refuses %s', (line, message) => {
    expect(() => configOf(...line.split(' '))).toThrow(message);
  });

  it('has the same results in child processes', { tags: 'long' }, () => {
    const { code, stdout } = runCli('sim', ['--claims', '--seeds', '1..2', '--jobs', '2', '--json']);
    const tolerates = (checkSeed(1).claims.tolerates ?? 0) + (checkSeed(2).claims.tolerates ?? 0);
    expect([code, JSON.parse(stdout)]).toMatchObject([0, { ok: true, runs: 2, claims: { tolerates } }]);
  });

  it('names a false claim, saves its run and exits with 1', { tags: 'long' }, async () => {
    const folder = mkdtempSync(join(tmpdir(), 'claims-'));
    const out = join(folder, 'false.json');
    vi.spyOn(FAULT_VIEWS.crash, 'effect').mockImplementation(() => {});
    const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const seed = ordinalsUpTo(200).find(
      (each) => drawPlan(each).disturbances.includes('crash') && checkSeed(each).falseClaims.length > 0,
    );
    expect(await checkClaimsAndPrint(configOf('--seed', `${seed}`, '--out', out))).toBe(1);
    const output = write.mock.calls.join('');
    expect(output).toMatch(/FALSE at \d+\.\d{6} s, [a-z ]+: \{"type":"\w+".*\n {4}active faults: /);
    expect(output).toContain(`--claims --seed ${seed} --out`);
    expect(readRunFile(readFileSync(out, 'latin1')).ok).toBe(true);
  });
});

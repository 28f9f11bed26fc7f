/** `etcdscope sim --search`. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { parseCommandLine } from '../../src/cli/shared/parseArguments.ts';
import { runExperiment } from '../../src/cli/sim/executePlan.ts';
import { SIM_OPTIONS } from '../../src/cli/sim/parseSimArguments.ts';
import { planRun } from '../../src/cli/sim/randomPlan.ts';
import { readSearchConfig } from '../../src/cli/sim/searchCommand.ts';
import { clusterKindOf, SECOND } from '../../src/sim/index.ts';
import { runCli } from './support.ts';

describe('sim --search', () => {
  it.each([
    ['--unsafe no-fsnyc --search', 'did you mean no-fsync?'],
    ['--unsafe B05 --search', '--unsafe knows count-only-own-vote, '],
    ['--unsafe no-fsync --search --timeout 120', '--timeout is like 20s'],
    ['--unsafe no-fsync --search --members 3', '--search cannot be combined with --members'],
    ['--unsafe no-fsync --out run.json', '--out needs --search'],
    ['--preset paper', '--preset needs --search'],
    ['--search --preset raft', '--preset is etcd or paper'],
    ['--search --preset etcd --unsafe keep-vote', "keep-vote runs on the paper's cluster"],
    ['--search --unsafe last-term-only,longest-log-wins', 'longest-log-wins and last-term-only replace the same rule'],
    ['--search no-fsync', 'unexpected word no-fsync'],
    ['--search --out no/such/folder/run.json', 'there is no folder'],
  ])('refuses %s', (line, message) => {
    expect(() => readSearchConfig(parseCommandLine(line.split(' '), SIM_OPTIONS))).toThrow(message);
  });

  it('prints stuck, names no violation and exits with 1', { tags: 'long' }, () => {
    const { code, stdout } = runCli('sim', ['--unsafe', 'strictly-newer-log', '--search', '--jobs', '1']);
    expect(stdout).toMatch(/schedule 2 is stuck.*\n.*n1 and n2 refuse each other’s votes because/);
    expect(stdout).not.toMatch(/violat|BROKEN/);
    expect(code).toBe(1);
  });

  it('writes the counterexample and exits with 1', { tags: 'long' }, () => {
    const folder = mkdtempSync(join(tmpdir(), 'search-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const out = join(folder, 'found.json');
    const { code, stdout } = runCli('sim', ['--unsafe', 'answer-before-commit', '--search', '--jobs', '1', '--out', out]);
    expect(stdout).toContain(`saved as ${out}`);
    expect(code).toBe(1);
    expect(JSON.parse(readFileSync(out, 'utf8'))).toMatchObject({ scenario: { members: 3, unsafe: ['answer-before-commit'] } });
  });
});

describe('sim without --search', () => {
  it('runs a mistake in Figure 2 on the paper’s cluster, and reports a lack of leaders as a failed recovery', () => {
    const plan = planRun({
      seed: 1,
      members: 3,
      duration: SECOND,
      faults: new Set(),
      clients: 1,
      rate: 1,
      unsafe: ['strictly-newer-log'],
    });
    expect(clusterKindOf(plan.scenario)).toBe('paper');
    expect(runExperiment(plan).violations.map(({ rule }) => rule)).toEqual(['recovery']);
  });
});

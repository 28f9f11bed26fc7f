/** `etcdscope sim --search`. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { parseCommandLine } from '../../src/cli/shared/parseArguments.ts';
import { SIM_OPTIONS } from '../../src/cli/sim/parseSimArguments.ts';
import { readSearchConfig } from '../../src/cli/sim/searchCommand.ts';
import { runCli } from './support.ts';

describe('sim --search', () => {
  it.each([
    ['--unsafe no-fsnyc --search', 'did you mean no-fsync?'],
    ['--unsafe B05 --search', '--unsafe knows count-only-own-vote, '],
    ['--unsafe no-fsync --search --timeout 120', '--timeout is like 20s'],
    ['--unsafe no-fsync --search --members 3', '--search cannot be combined with --members'],
    ['--unsafe no-fsync --out run.json', '--out needs --search'],
    ['--search no-fsync', 'unexpected word no-fsync'],
    ['--search --out no/such/folder/run.json', 'there is no folder'],
  ])('refuses %s', (line, message) => {
    expect(() => readSearchConfig(parseCommandLine(line.split(' '), SIM_OPTIONS))).toThrow(message);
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

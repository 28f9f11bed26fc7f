/**
 * Each command line recorded for a release (`RELEASE/commands.txt`) still has the same exit code and output. Output may gain
 * fields, and error messages may be reworded. For speed, simple lines run in this process, and in the others `npm run` starts a
 * bundle of the sources. One line also runs with npm itself.
 *
 * @module-tag long
 */
import { readdirSync, readFileSync } from 'node:fs';
import { delimiter } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { bundleFolder } from '../cli/support.ts';
import { type Answer, type Program, readObject, readPrograms, runLine } from './programs.ts';
import { canRunInProcess, runInProcess } from './runInProcess.ts';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const releases = readdirSync(new URL('recorded', import.meta.url));

describe.each(releases)('%s', (release) => {
  const files = fileURLToPath(new URL(`recorded/${release}/`, import.meta.url));
  const programs = readPrograms(readFileSync(`${files}commands.txt`, 'utf8'));

  function expectUnchanged(before: Program, now: Answer): void {
    expect(now.exit, now.stderr).toBe(before.exit);
    expect(errorPrefix(now.stderr)).toBe(errorPrefix(before.stderr));
    expectSame(now.stdout, before);
  }

  test.each(programs.map((program) => [program.line, program] as const))('%s', async (line, before) => {
    const now = canRunInProcess(line)
      ? await runInProcess(line, files)
      : runLine(line, ROOT, files, `${bundleFolder()}${delimiter}${process.env.PATH}`);
    expectUnchanged(before, now);
  });

  const withNpm = release === 'b20cb4c2' ? programs.slice(0, 1) : [];
  test.each(withNpm)('with npm and tsx: $line', (before) => expectUnchanged(before, runLine(before.line, ROOT, files)));
});

/** The command name that prefixes an error, as in `sim: …`; '' if there is no error. */
function errorPrefix(stderr: string): string {
  return stderr.split(':')[0] ?? '';
}

function expectSame(stdout: string, before: Program): void {
  const object = readObject(before.stdout);
  if (object !== undefined) expect(readObject(stdout)).toMatchObject(withLooseFields(object));
  else if (before.line.endsWith(' --help')) expect(optionsIn(stdout)).toEqual(expect.arrayContaining(optionsIn(before.stdout)));
  else if (before.stdout.startsWith('{')) expect(objectsIn(stdout)).toMatchObject(objectsIn(before.stdout));
  else expect(stdout.split('\n')).toEqual(before.stdout.split('\n').map((line) => expect.stringContaining(line)));
}

const objectsIn = (lines: string) => lines.trimEnd().split('\n').map(readObject);
const optionsIn = (help: string) => help.match(/--[a-z]+/g) ?? [];

/** Timings differ between runs, so only their type is compared. */
function withLooseFields(value: object): object {
  return JSON.parse(JSON.stringify(value), (name, item) => (name === 'elapsedMs' ? expect.any(Number) : item)) as object;
}

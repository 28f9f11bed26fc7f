/** Runs a recorded line in the test's own process, which saves starting Node and compiling the engine again. */
import { vi } from 'vitest';
import { type Answer, FILES } from './programs.ts';

/** A single command without shell syntax, which has finished once its module has been evaluated. */
const SYNCHRONOUS = /^npm run -s (sim(?= -- --run | -- --help)|logs|transcript) -- ([^$|&;<>'\\*]*)$/;

let runCount = 0;

export function canRunInProcess(line: string): boolean {
  return SYNCHRONOUS.test(line);
}

/** @param files the release's folder, absolute, with a trailing slash */
export async function runInProcess(line: string, files: string): Promise<Answer> {
  const [, command, words = ''] = SYNCHRONOUS.exec(line) ?? [];
  const args = [...words.matchAll(/"([^"]*)"|\S+/g)].map(([word, quoted]) => (quoted ?? word).replaceAll(FILES, files));
  const script = `../../src/cli/${command}.ts`;
  const stdout = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  const stderr = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  const textOf = ({ mock }: typeof stdout) => mock.calls.map(([text]) => String(text).replaceAll(files, FILES)).join('');
  const { argv, exitCode } = process;
  process.argv = [process.execPath, script, ...args];
  try {
    // With a new query, Node evaluates the module again, but not its imports.
    await import(`${script}?run=${runCount++}`);
    return { exit: Number(process.exitCode), stdout: textOf(stdout), stderr: textOf(stderr) };
  } finally {
    Object.assign(process, { argv, exitCode });
    stdout.mockRestore();
    stderr.mockRestore();
  }
}

/** Runs a CLI command as a child process, from a bundle of the current sources (scripts/test/bundleCommands.ts). */
import { execFileSync, spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));

type Command = 'bench' | 'grade' | 'logs' | 'serve' | 'shell' | 'sim' | 'trace' | 'transcript';

export interface CliResult {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** The worker's V8 flags (vitest.config.ts), which also save a command up to 40% of its CPU time. */
const V8_FLAGS = process.execArgv.filter((arg) => /^--(max-inlined-|max-semi-space-|interrupt-budget)/.test(arg));

let bundle: string | undefined;

/** The folder of the bundle. Each Vitest worker builds its own on first use. It also has an `npm` and a `node` for a shell's PATH. */
export function bundleFolder(): string {
  if (bundle === undefined) {
    const folder = join(ROOT, 'node_modules', '.cache', `commands-${process.env.VITEST_POOL_ID}`);
    execFileSync(process.execPath, ['--import', 'tsx', 'scripts/test/bundleCommands.ts', folder], { cwd: ROOT });
    writeFileSync(join(folder, 'node'), `#!/bin/sh\nexec "${process.execPath}" ${V8_FLAGS.join(' ')} "$@"\n`, { mode: 0o755 });
    bundle = folder;
  }
  return bundle;
}

/** The file that Node runs for a command. */
export function scriptOf(command: Command): string {
  return join(bundleFolder(), `${command}.js`);
}

/** @param input its standard input */
export function runCli(command: Command, args: readonly string[], input: string | Buffer = ''): CliResult {
  const result = spawnSync(process.execPath, [...V8_FLAGS, scriptOf(command), ...args], { cwd: ROOT, encoding: 'utf8', input });
  return { code: result.status, stdout: result.stdout, stderr: result.stderr };
}

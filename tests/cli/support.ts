/** Runs a CLI command as a child process. */
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));

export interface Ran {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** @param input its standard input */
export function runCli(command: 'serve' | 'shell' | 'sim' | 'transcript', args: readonly string[], input = ''): Ran {
  const ran = spawnSync(process.execPath, ['--import', 'tsx', `src/cli/${command}.ts`, ...args], {
    cwd: ROOT,
    encoding: 'utf8',
    input,
  });
  return { code: ran.status, stdout: ran.stdout, stderr: ran.stderr };
}

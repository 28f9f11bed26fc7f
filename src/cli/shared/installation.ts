/** Detects whether the CLI runs from a checkout or an installed package, for the command names in help texts and for its files. */
import { existsSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

/** A checkout runs the TypeScript sources; an installed package runs the bundle. */
export const isInstalled = !import.meta.url.endsWith('.ts');

export const PROGRAM = 'etcdscope';

/**
 * How the user invokes a command: `npm run -s sim --` or `etcdscope sim`.
 * @param isForHelp omits `-s`, as npm's banner does no harm
 */
export function invocationOf(command: string, isForHelp = false): string {
  if (command === PROGRAM) return isInstalled ? PROGRAM : 'npm start "--"'; // PowerShell can lose a bare --
  return isInstalled ? `${PROGRAM} ${command}` : `npm run ${isForHelp ? '' : '-s '}${command} --`;
}

/** The root of the checkout or installed package, with a trailing slash. */
export function packageRoot(): string {
  let folder = dirname(fileURLToPath(import.meta.url));
  while (!existsSync(join(folder, 'package.json')) && dirname(folder) !== folder) folder = dirname(folder);
  return join(folder, '/');
}

/**
 * The folder that the user's paths are relative to. npm runs scripts in the package's root, and names the user's folder in
 * `INIT_CWD`. That is ignored if it was inherited from another package's script or from the tests.
 */
export function invocationFolder(): string {
  const { INIT_CWD: folder, npm_lifecycle_script: script = '' } = process.env;
  const isOwnScript = script.includes('tsx src/cli/') && process.cwd() === resolve(packageRoot());
  return isOwnScript && folder !== undefined ? folder : '.';
}

/** Each command calls this before it uses a path. */
export function enterInvocationFolder(): void {
  const folder = invocationFolder();
  if (folder !== '.') process.chdir(folder);
}

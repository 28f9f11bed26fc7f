/**
 * npm's `prepare` hook: builds the package before it is packed, including installs from a git URL. A checkout builds on demand
 * instead (`npm start`).
 */
import { spawnSync } from 'node:child_process';

const { npm_command: command, npm_config_ignore_scripts: ignoreScripts, _PACOTE_NO_PREPARE_: nestedInstall } = process.env;
// Skips `npm ci` in a checkout, and the nested install of a git dependency, after which npm runs `prepare` again.
// Before version 11, `npm pack` runs this hook despite --ignore-scripts.
if (command !== 'ci' && ignoreScripts !== 'true' && nestedInstall === undefined) {
  const { status } = spawnSync('npm', ['run', 'build:package'], { stdio: 'inherit', shell: process.platform === 'win32' });
  process.exitCode = status ?? 1;
}

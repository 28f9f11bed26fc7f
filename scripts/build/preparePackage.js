/**
 * npm's `prepare` hook: builds the package when it is installed from a git URL or a folder. An install of a checkout's own
 * dependencies builds nothing.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, realpathSync, writeFileSync } from 'node:fs';

const { env } = process;
/** For a git URL, npm runs `npm install` in a temporary clone, with this variable set. */
const isGitClone = env._PACOTE_NO_PREPARE_ !== undefined;
const isGlobal = env.npm_config_global === 'true' || env.npm_config_location === 'global' || env.npm_command === 'link';
const isForOtherProject = realpathSync(env.npm_config_local_prefix ?? '.') !== realpathSync('.');
/** npm runs the hook again when it packs its temporary clone. This file tells that run not to build again. */
const BUILT_CLONE = 'node_modules/.etcdscope-built';

/** @param {string} command */
function run(command) {
  process.exitCode = spawnSync(command, { stdio: 'inherit', shell: true }).status ?? 1;
}

if (isGitClone && isGlobal) {
  // The install in the clone inherits -g, so npm would link to the clone and then delete it.
  console.error(
    'npm cannot install etcdscope globally from a git URL: run "npm pack URL", then "npm install -g ./FILE.tgz" with the file that it prints.',
  );
  process.exitCode = 1;
} else if (isGitClone) {
  run('npm run build:package');
  writeFileSync(BUILT_CLONE, '');
} else if ((isGlobal || isForOtherProject) && !existsSync(BUILT_CLONE)) {
  run('node scripts/launch/preflight.cjs && npm run build:package');
}

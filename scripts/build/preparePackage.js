/**
 * npm's `prepare` hook: builds the package when it is installed from a git URL or a folder. An install of a checkout's own
 * dependencies builds nothing. npm 11.16 and later warn about a package that has this hook, so `prepack` renames the hook in
 * package.json, and `postpack` restores it.
 */
import { spawnSync } from 'node:child_process';
import { readFileSync, realpathSync, writeFileSync } from 'node:fs';

const { env } = process;
/** For a git URL, npm runs `npm install` in a temporary clone, with this variable set. */
const isGitClone = env._PACOTE_NO_PREPARE_ !== undefined;
const isGlobal = env.npm_config_global === 'true' || env.npm_config_location === 'global' || env.npm_command === 'link';
const isForOtherProject = realpathSync(env.npm_config_local_prefix ?? '.') !== realpathSync('.');

/** @param {string} name */
function renameHook(name) {
  writeFileSync('package.json', readFileSync('package.json', 'utf8').replace(/"_?prepare":/, `"${name}":`));
}

/** @param {string} command */
function run(command) {
  process.exitCode = spawnSync(command, { stdio: 'inherit', shell: true }).status ?? 1;
}

if (env.npm_lifecycle_event === 'prepack') renameHook('_prepare');
else if (env.npm_lifecycle_event === 'postpack') renameHook('prepare');
else if (isGitClone && isGlobal) {
  // The install in the clone inherits -g, so npm would link to the clone and then delete it.
  console.error(
    'npm cannot install etcdscope globally from a git URL: run "npm pack URL", then "npm install -g ./FILE.tgz" with the file that it prints.',
  );
  process.exitCode = 1;
} else if (isGitClone) {
  run('npm run build:package');
  // Otherwise npm runs the hook again when it packs the clone.
  renameHook('_prepare');
} else if (isGlobal || isForOtherProject) run('node scripts/launch/preflight.cjs && npm run build:package');

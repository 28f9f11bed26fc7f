// @ts-check
/**
 * Runs before the npm scripts that work in a fresh clone: checks the version of Node, and installs the locked dependencies
 * unless they are in place. With `--posix` it also refuses Windows. It is CommonJS without newer syntax, so that an old Node can
 * parse it, and it prints to standard error only.
 */

/** The oldest major version that `engines` in package.json allows. */
const OLDEST_NODE = Number(require('../../package.json').engines.node.replace('>=', ''));
/** A nested npm inherits the options of the outer one, as in `npm pack --dry-run` or `npm install -g .`. These undo them. */
const IN_CHECKOUT = '--no-dry-run --no-global --location=project --no-install-links';
const INSTALL = `npm ci --include=dev ${IN_CHECKOUT} --no-audit --no-fund --loglevel=error`;

/** @typedef {{ version?: string, optional?: boolean, os?: string[], cpu?: string[] }} LockedPackage */

/**
 * @param {string} lockfile
 * @returns {Record<string, LockedPackage>} the packages by folder; none if the file is missing or damaged
 */
function packagesOf(lockfile) {
  try {
    return JSON.parse(require('node:fs').readFileSync(lockfile, 'utf8')).packages || {};
  } catch (_error) {
    return {};
  }
}

/**
 * npm writes its own lockfile into node_modules last, so an interrupted install has none.
 * @returns {boolean}
 */
function hasLockedDependencies() {
  const installed = packagesOf('node_modules/.package-lock.json');
  const locked = Object.entries(packagesOf('package-lock.json')).filter(([folder]) => folder.startsWith('node_modules/'));
  /** @type {(entry: [string, LockedPackage]) => boolean} */
  const isInstalled = ([folder, { version }]) => {
    const found = installed[folder];
    return found !== undefined && found.version === version && require('node:fs').existsSync(folder);
  };
  // None of these is installed if node_modules comes from another system, such as from Windows in WSL.
  const native = locked.filter(([, { os = [], cpu = [] }]) => os.includes(process.platform) && cpu.includes(process.arch));
  return locked.every((entry) => entry[1].optional || isInstalled(entry)) && (native.length === 0 || native.some(isInstalled));
}

/** @returns {string | undefined} why the command cannot run */
function preflight() {
  if (Number.parseInt(process.versions.node, 10) < OLDEST_NODE)
    return `etcdscope needs Node ${OLDEST_NODE} or newer, but this is ${process.versions.node}: install it from https://nodejs.org.`;
  if (process.argv.includes('--posix') && process.platform === 'win32')
    return 'On Windows the tests need WSL, because they start sh and bash: see https://learn.microsoft.com/windows/wsl/install. npm start works without it.';
  if (hasLockedDependencies()) return undefined;
  console.error('Installing the dependencies of package-lock.json (npm ci)...');
  // npm ci refuses the `--allow-scripts` of an outer global install. `allowScripts` in package.json applies instead.
  delete process.env.npm_config_allow_scripts;
  const { status } = require('node:child_process').spawnSync(INSTALL, { shell: true, stdio: ['ignore', 2, 2] });
  return status === 0
    ? undefined
    : 'The dependencies could not be installed. npm gives the reason above; correct it and try again.';
}

const problem = preflight();
if (problem !== undefined) {
  console.error(problem);
  process.exitCode = 1;
}

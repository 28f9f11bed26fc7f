/** Finds a Chromium for the browser tests, or installs one. */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { isatty } from 'node:tty';
import { chromium } from 'playwright';

/** A working browser executable; `source` says where it came from, for the log. */
export interface Chromium {
  readonly path: string;
  readonly source: string;
}

/** The system interface of the search; tests pass a fake. */
export interface Machine {
  readonly platform: NodeJS.Platform;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** The path of Playwright's own download, whether or not it exists. */
  readonly playwrightPath: string;
  readonly exists: (path: string) => boolean;
  readonly isRoot: boolean;
  /** Asks the user a question, and returns whether the answer is yes. Without a terminal, the answer is no. */
  readonly confirm: (question: string) => boolean;
  /** Runs a command and returns whether it succeeded. `show` passes its output through. */
  readonly run: (command: string, args: readonly string[], show: boolean) => boolean;
}

/** No background networking and no GPU, so that a laptop and a bare server behave the same. */
export const CHROMIUM_ARGS: readonly string[] = [
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  // A container's root may not open a sandbox, and its /dev/shm is too small for a page with nine workers.
  ...(process.getuid?.() === 0 ? ['--no-sandbox'] : []),
  '--disable-dev-shm-usage',
];

const PLAYWRIGHT = join(dirname(createRequire(import.meta.url).resolve('playwright/package.json')), 'cli.js');

/**
 * Looks for an installed browser: `$CHROME`, Playwright's download, PATH, then the usual locations. Skips any that fails to start,
 * for example for missing libraries.
 *
 * @returns undefined if there is none
 * @throws Error if `$CHROME` is set and does not start
 */
export function findChromium(machine: Machine = thisMachine()): Chromium | undefined {
  const requested = machine.env.CHROME;
  if (requested !== undefined && requested !== '') {
    if (!starts(machine, requested)) throw new Error(`CHROME is set to ${requested}, which does not start as a browser.`);
    return { path: requested, source: '$CHROME' };
  }
  const own = machine.playwrightPath;
  if (starts(machine, own)) return { path: own, source: "Playwright's own download" };
  const path = candidates(machine).find((candidate) => starts(machine, candidate));
  return path === undefined ? undefined : { path, source: 'found on this machine' };
}

/**
 * Finds a browser or installs one: Playwright's download, or, with root rights on Debian, the system package.
 *
 * @throws Error with the command to run, if both fail
 */
export function obtainChromium(machine: Machine = thisMachine(), log: (line: string) => void = console.error): Chromium {
  const found = findChromium(machine);
  if (found !== undefined) return found;
  log('No Chromium found; installing one: npx playwright install chromium');
  machine.run(process.execPath, [PLAYWRIGHT, 'install', 'chromium'], true);
  const own = machine.playwrightPath;
  if (starts(machine, own)) return { path: own, source: 'downloaded by Playwright just now' };
  const apt = aptGet(machine, 'Chromium');
  if (apt !== undefined) {
    // The package lists may be stale or missing, as in a fresh container. If the update fails, the old lists may still work.
    apt('update');
    for (const name of PACKAGES) {
      log(`That failed; trying the system package: apt-get install -y ${name}`);
      apt('install', '-y', '--no-install-recommends', name);
      const installed = findChromium(machine);
      if (installed !== undefined) return { path: installed.path, source: 'installed from Debian just now' };
    }
  }
  const line = isDebian(machine) ? 'sudo apt-get install -y chromium' : 'npx playwright install --with-deps chromium';
  throw new Error(
    `The browser tests need a Chromium, and none could be found or installed. Run\n\n    ${line}\n\nor set CHROME to the path of one. npm run test:quick needs no browser.`,
  );
}

function isDebian(machine: Machine): boolean {
  return machine.platform === 'linux' && machine.exists('/etc/debian_version');
}

/** The words before a command that run it as root. Outside CI, the user must agree to `sudo`. */
function rootPrefix(machine: Machine, software: string): readonly string[] | undefined {
  if (machine.isRoot) return [];
  const isCi = !['', '0', 'false'].includes(machine.env.CI ?? '');
  if (isCi) return ['sudo', '-n'];
  return machine.confirm(`Run "sudo apt-get update" and "sudo apt-get install" to install ${software}?`) ? ['sudo'] : undefined;
}

/**
 * Returns a function that runs apt-get as root; undefined on other systems, or without the user's consent to install `software`.
 */
export function aptGet(machine: Machine, software: string): ((...args: string[]) => boolean) | undefined {
  const prefix = isDebian(machine) ? rootPrefix(machine, software) : undefined;
  if (prefix === undefined) return undefined;
  return (...args) => {
    const [command = '', ...rest] = [...prefix, 'env', 'DEBIAN_FRONTEND=noninteractive', 'apt-get', ...args];
    return machine.run(command, rest, true);
  };
}

export function thisMachine(): Machine {
  return {
    platform: process.platform,
    env: process.env,
    playwrightPath: chromium.executablePath(),
    exists: existsSync,
    isRoot: process.getuid?.() === 0,
    confirm: (question) => {
      if (!isatty(0) || !isatty(2)) return false;
      process.stderr.write(`${question} [y/N] `);
      // Node's readline is asynchronous, and Playwright's configuration cannot wait for it.
      const { stdout } = spawnSync('head', ['-n', '1'], { stdio: ['inherit', 'pipe', 'inherit'], encoding: 'utf8' });
      return /^y(es)?$/i.test(stdout.trim());
    },
    run: (command, args, show) => {
      // The command's output is progress information, so it goes to standard error.
      const stdio = show ? (['ignore', 2, 2] as const) : 'ignore';
      return spawnSync(command, args, { stdio: stdio as 'ignore', timeout: 600_000 }).status === 0;
    },
  };
}

/** In order of preference. The headless shell opens a page with half the work, but not every Debian release has it. */
const PACKAGES = ['chromium-headless-shell', 'chromium'];

const NAMES = [
  'google-chrome',
  'google-chrome-stable',
  'chromium',
  'chromium-browser',
  'chrome',
  'microsoft-edge',
  'chromium-headless-shell',
];

function candidates(machine: Machine): string[] {
  const { env, platform } = machine;
  switch (platform) {
    case 'win32':
      return [env.PROGRAMFILES, env['PROGRAMFILES(X86)'], env.LOCALAPPDATA].flatMap((folder) =>
        folder === undefined
          ? []
          : [
              `${folder}\\Google\\Chrome\\Application\\chrome.exe`,
              `${folder}\\Chromium\\Application\\chrome.exe`,
              `${folder}\\Microsoft\\Edge\\Application\\msedge.exe`,
            ],
      );
    default: {
      const folders = (env.PATH ?? '').split(':').filter((folder) => folder !== '');
      const onPath = NAMES.flatMap((name) => folders.map((folder) => `${folder}/${name}`));
      const apps = ['Google Chrome', 'Chromium', 'Microsoft Edge'].map((app) => `/Applications/${app}.app/Contents/MacOS/${app}`);
      return platform === 'darwin' ? [...onPath, ...apps] : [...onPath, '/opt/google/chrome/chrome', '/snap/bin/chromium'];
    }
  }
}

/** Whether the executable exists and runs. On Windows `--version` would open a window, so only existence is checked. */
function starts(machine: Machine, path: string): boolean {
  return machine.exists(path) && (machine.platform === 'win32' || machine.run(path, ['--version'], false));
}

// Searches for a browser on fake machines: the search order, broken executables, installation, and the final error message.
import { describe, expect, it } from 'vitest';
import { findChromium, type Machine, obtainChromium } from '../../../scripts/test/findChromium.ts';

const DOWNLOAD = '/cache/ms-playwright/chrome';

interface FakeOptions {
  platform?: NodeJS.Platform;
  env?: Record<string, string>;
  /** Existing files; a browser among them starts unless it is in `broken`. */
  files?: string[];
  broken?: string[];
  /** The executables that the install commands create, if any. */
  playwrightInstalls?: string;
  aptInstalls?: string[];
  isRoot?: boolean;
  agrees?: boolean;
}

function machine(fake: FakeOptions): Machine & { readonly commands: string[] } {
  const { platform = 'linux', env = { PATH: '/usr/local/bin:/usr/bin' }, files = [], broken = [] } = fake;
  const existing = new Set(files);
  const commands: string[] = [];
  return {
    platform,
    env,
    playwrightPath: DOWNLOAD,
    commands,
    exists: (path) => existing.has(path),
    isRoot: fake.isRoot ?? false,
    confirm: () => fake.agrees ?? false,
    run: (command, args, show) => {
      if (!show) return existing.has(command) && !broken.includes(command) && args[0] === '--version';
      const line = [command, ...args].join(' ').replace(/^.* (?=install chromium)/, 'playwright ');
      commands.push(line);
      const installs = line.startsWith('playwright')
        ? fake.playwrightInstalls
        : line.includes('apt-get install')
          ? fake.aptInstalls?.find((path) => line.endsWith(` ${path.replace(/.*\//, '')}`))
          : '';
      if (installs) existing.add(installs);
      return installs !== undefined;
    },
  };
}

describe('an installed browser', () => {
  const allPaths = ['/my/chrome', DOWNLOAD, '/usr/local/bin/chromium', '/usr/bin/google-chrome', '/opt/google/chrome/chrome'];

  it('is taken from $CHROME first', () => {
    const found = findChromium(machine({ env: { CHROME: '/my/chrome', PATH: '/usr/bin' }, files: allPaths }));
    expect(found).toEqual({ path: '/my/chrome', source: '$CHROME' });
  });

  it("then from Playwright's own download", () => {
    expect(findChromium(machine({ files: allPaths }))).toEqual({ path: DOWNLOAD, source: "Playwright's own download" });
  });

  it('then by its names on PATH, then in the usual places', () => {
    const without = (...missing: string[]) => machine({ files: allPaths.filter((file) => !missing.includes(file)) });
    expect(findChromium(without(DOWNLOAD))?.path).toBe('/usr/bin/google-chrome');
    expect(findChromium(without(DOWNLOAD, '/usr/bin/google-chrome'))?.path).toBe('/usr/local/bin/chromium');
    expect(findChromium(without(DOWNLOAD, '/usr/bin/google-chrome', '/usr/local/bin/chromium'))?.path).toBe(
      '/opt/google/chrome/chrome',
    );
  });

  it('is found where macOS and Windows keep it', () => {
    const mac = '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome';
    const windows = 'C:\\Program Files\\Google\\Chrome\\Application\\chrome.exe';
    expect(findChromium(machine({ platform: 'darwin', files: [mac] }))?.path).toBe(mac);
    expect(findChromium(machine({ platform: 'win32', env: { PROGRAMFILES: 'C:\\Program Files' }, files: [windows] }))?.path).toBe(
      windows,
    );
  });

  it('is skipped if it does not start', () => {
    const found = findChromium(machine({ files: [DOWNLOAD, '/usr/bin/chromium'], broken: [DOWNLOAD] }));
    expect(found).toEqual({ path: '/usr/bin/chromium', source: 'found on this machine' });
  });

  it('is never a fallback for a broken $CHROME', () => {
    const wrong = machine({ env: { CHROME: '/nowhere', PATH: '/usr/bin' }, files: allPaths });
    expect(() => findChromium(wrong)).toThrow('CHROME is set to /nowhere, which does not start as a browser.');
  });
});

describe('a missing browser', () => {
  const silent = () => undefined;

  it('is downloaded by Playwright', () => {
    const bare = machine({ playwrightInstalls: DOWNLOAD });
    expect(findChromium(bare)).toBeUndefined();
    expect(obtainChromium(bare, silent)).toEqual({ path: DOWNLOAD, source: 'downloaded by Playwright just now' });
    expect(bare.commands).toEqual(['playwright install chromium']);
  });

  it('is installed on Debian as root or with sudo in CI, if the download fails or does not start', () => {
    const debian = { files: ['/etc/debian_version'], aptInstalls: ['/usr/bin/chromium-headless-shell', '/usr/bin/chromium'] };
    const asRoot = machine({ ...debian, isRoot: true });
    const shell = '/usr/bin/chromium-headless-shell';
    expect(obtainChromium(asRoot, silent)).toEqual({ path: shell, source: 'installed from Debian just now' });
    expect(asRoot.commands).toEqual([
      'playwright install chromium',
      'env DEBIAN_FRONTEND=noninteractive apt-get update',
      'env DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends chromium-headless-shell',
    ]);
    const older = machine({ ...debian, aptInstalls: ['/usr/bin/chromium'], isRoot: true });
    expect(obtainChromium(older, silent).path).toBe('/usr/bin/chromium');
    const bySudo = machine({ ...debian, env: { CI: 'true', PATH: '/usr/bin' }, playwrightInstalls: DOWNLOAD, broken: [DOWNLOAD] });
    expect(obtainChromium(bySudo, silent).path).toBe(shell);
    expect(bySudo.commands[2]).toMatch(/^sudo -n env .* apt-get install -y/);
  });

  it.each([{}, { CI: 'false' }])('is installed with sudo outside CI only if the user agrees (%j)', (env) => {
    const debian = { env: { ...env, PATH: '/usr/bin' }, files: ['/etc/debian_version'], aptInstalls: ['/usr/bin/chromium'] };
    const refusing = machine(debian);
    expect(() => obtainChromium(refusing, silent)).toThrow('sudo apt-get install');
    expect(refusing.commands).toEqual(['playwright install chromium']);
    const agreeing = machine({ ...debian, agrees: true });
    expect(obtainChromium(agreeing, silent).path).toBe('/usr/bin/chromium');
    expect(agreeing.commands.at(-1)).toMatch(/^sudo env .* apt-get install -y/);
  });

  it('is reported with the command that installs it', () => {
    const line = (fake: FakeOptions) => {
      try {
        return obtainChromium(machine(fake), silent).path;
      } catch (error) {
        return /\n\n {4}(.*)\n\n/.exec(String(error))?.[1];
      }
    };
    expect(line({ files: ['/etc/debian_version'] })).toBe('sudo apt-get install -y chromium');
    expect(line({ files: ['/etc/debian_version'], isRoot: true })).toBe('sudo apt-get install -y chromium');
    expect(line({})).toBe('npx playwright install --with-deps chromium');
    expect(line({ platform: 'darwin' })).toBe('npx playwright install --with-deps chromium');
  });

  it('is installed with each command logged', () => {
    const logged: string[] = [];
    const debian = machine({ files: ['/etc/debian_version'], aptInstalls: ['/usr/bin/chromium'], isRoot: true });
    obtainChromium(debian, (line) => logged.push(line));
    expect(logged).toEqual([
      expect.stringContaining('npx playwright install chromium'),
      expect.stringContaining('apt-get install -y chromium-headless-shell'),
      expect.stringContaining('apt-get install -y chromium'),
    ]);
  });
});

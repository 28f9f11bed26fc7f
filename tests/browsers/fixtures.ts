/** Gives a test a browser with an empty profile, on the served page or on a copy of the single file. */
import { copyFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { test as base } from '@playwright/test';
import { serve } from '../../src/cli/page/staticServer.ts';
import { type Program, type StartProgram, startProgram } from './driver.ts';
import { launchFirefox } from './firefox.ts';
import { Tab } from './tab.ts';
import { launchWebKit } from './webkit.ts';

export interface Target {
  readonly engine: 'firefox' | 'webkit';
  readonly source: 'served' | 'file';
}

export const test = base.extend<Target & { address: string; tab: Tab }>({
  engine: ['firefox', { option: true }],
  source: ['served', { option: true }],
  address: async ({ source }, use, info) => {
    if (source === 'file') {
      const copy = info.outputPath('第 1 课.html');
      copyFileSync('dist/etcdscope.html', copy);
      return use(pathToFileURL(copy).href);
    }
    const server = await serve({ root: 'dist' });
    await use(server.url);
    await server.close();
  },
  tab: async ({ engine, address }, use, info) => {
    const home = mkdtempSync(join(tmpdir(), 'etcdscope-browser-'));
    const programs: Program[] = [];
    const start: StartProgram = (command, args, env) => {
      const program = startProgram(command, args, { PATH: process.env.PATH, HOME: home, LANG: 'C.UTF-8', ...env });
      programs.unshift(program);
      return program;
    };
    try {
      const driver = await (engine === 'firefox' ? launchFirefox(start, home) : launchWebKit(start));
      await driver.navigate(address);
      await use(new Tab(driver));
      // WebKit's driver never answers a request for a screenshot here.
      if (info.status === 'failed' && engine === 'firefox')
        writeFileSync(info.outputPath('failure.png'), await driver.screenshot(), 'base64');
    } finally {
      for (const program of programs) await program.stop();
      rmSync(home, { recursive: true, maxRetries: 5 });
    }
  },
});

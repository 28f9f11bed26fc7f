/** Drives WebKitGTK's MiniBrowser over classic WebDriver. It has no headless mode, so it gets a virtual display. */
import { spawnSync } from 'node:child_process';
import { expect } from '@playwright/test';
import { freePorts } from '../../scripts/clients/freePorts.ts';
import { type Driver, type StartProgram, WINDOW_SIZE } from './driver.ts';

export async function launchWebKit(start: StartProgram): Promise<Driver> {
  const screen = `${WINDOW_SIZE.width}x${WINDOW_SIZE.height}x24`;
  const display = await start('Xvfb', ['-displayfd', '1', '-screen', '0', screen]).printed(/^\d+(?=\n)/m);
  const port = await freePorts(1);
  // Without a GPU, compositing takes most of the CPU.
  const { group } = start('WebKitWebDriver', [`--port=${port}`], { DISPLAY: `:${display}`, WEBKIT_DISABLE_COMPOSITING_MODE: '1' });
  const send = async (path: string, body?: object) => {
    const response = await fetch(`http://127.0.0.1:${port}/${path}`, body && { method: 'POST', body: JSON.stringify(body) });
    const { value } = await response.json();
    if (!response.ok) throw new Error(`${path}: ${value.error}: ${value.message}`);
    return value;
  };

  await expect(() => send('status')).toPass();
  const { sessionId } = await send('session', { capabilities: { alwaysMatch: { timeouts: { script: 300_000 } } } });
  const session = `session/${sessionId}`;
  await send(`${session}/window/rect`, WINDOW_SIZE);
  return {
    navigate: (url) => send(`${session}/url`, { url }),
    reload: () => send(`${session}/refresh`, {}),
    evaluate: (expression) => send(`${session}/execute/sync`, { script: `return ${expression}`, args: [] }),
    perform: (source) => send(`${session}/actions`, { actions: [source] }),
    // The protocol does not list workers, but each has a named thread.
    async countWorkers() {
      const { stdout } = spawnSync('ps', ['-L', '-o', 'comm=', '--sid', String(group)], { encoding: 'utf8' });
      return stdout.split('\n').filter((name) => name === 'WebCore: Worker').length;
    },
    screenshot: () => send(`${session}/screenshot`),
  };
}

/** Measures how the page arrives from `etcdscope`: for one student on a slow network, and for a whole class at once. */
import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { Agent, get } from 'node:http';
import type { Browser, Page } from 'playwright';
import type { BenchFigure } from '../../src/cli/bench/figure.ts';
import { median } from './median.ts';
import { PLAIN_HTTP_HEADERS, startThrottlingProxy, type Transfer } from './throttlingProxy.ts';

interface Goal {
  readonly query: string;
  /** Resolves when the goal is reached. */
  reach(page: Page): Promise<unknown>;
}

const PROMPT = '[data-region="prompt"] input';
const ROUNDS = 3;
const TIMEOUT_MS = 30_000;
const CLASS_SIZE = 100;
/** A browser's limit for one server. */
const CONNECTIONS = 6;

export const GOALS: Readonly<Record<'cluster' | 'lesson' | 'version' | 'pipe', Goal>> = {
  cluster: { query: '', reach: (page) => until(page, '((run) => run && run.live() > run.openAt)(window.etcdscope?.run())') },
  lesson: { query: '?lesson=L05', reach: (page) => until(page, `document.querySelector('[data-lesson][data-step="0"]') !== null`) },
  version: { query: '', reach: (page) => answer(page, 'version', 'API version') },
  pipe: { query: '', reach: (page) => answer(page, 'version | tr a-z A-Z', 'API VERSION') },
};

/** Makes the server's process answer each message with its CPU time. */
const CPU_REPORTER = 'data:text/javascript,process.on("message", () => process.send(process.cpuUsage()))';

export async function measurePageLoad(browser: Browser, log: (line: string) => void): Promise<BenchFigure[]> {
  const server = fork('src/cli/etcdscope.ts', ['--port', '0', '--no-open'], {
    execArgv: ['--import', 'tsx', '--import', CPU_REPORTER],
    stdio: ['ignore', 'pipe', 'inherit', 'ipc'],
  });
  try {
    const url = String(await once(server.stdout ?? server, 'data')).trim();
    const figures: BenchFigure[] = [];
    const paths = new Set<string>();
    for (const [name, goal] of Object.entries(GOALS)) {
      const loads: Load[] = [];
      for (let round = 0; round < ROUNDS; round++) loads.push(await load(browser, url, goal));
      const transfers = loads.at(-1)?.transfers ?? [];
      log(`${name}: ${transfers.map(({ path, bytes }) => `${path.replace('/assets/', '')} ${bytes}`).join(', ')}`);
      for (const { path } of transfers) paths.add(path);
      figures.push(
        { id: `ui/load/${name}/time`, value: median(loads.map(({ ms }) => ms)), unit: 'ms' },
        { id: `ui/load/${name}/size`, value: median(loads.map((each) => sizeOf(each.transfers))) / 1_000, unit: 'kB' },
        { id: `ui/load/${name}/requests`, value: median(loads.map((each) => each.transfers.length)), unit: 'count' },
      );
    }
    return [...figures, ...(await loadAsClass(server, url, [...paths]))];
  } finally {
    server.kill();
  }
}

interface Load {
  readonly ms: number;
  /** Everything that was transferred until the goal, whether the goal needed it or not. */
  readonly transfers: readonly Transfer[];
}

/** Loads the page through the proxy, with an empty cache. */
export async function load(browser: Browser, url: string, { query, reach }: Goal): Promise<Load> {
  const proxy = await startThrottlingProxy(url);
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  try {
    const start = performance.now();
    await page.goto(proxy.url + query, { waitUntil: 'commit' });
    await reach(page);
    return { ms: performance.now() - start, transfers: structuredClone(proxy.transfers) };
  } finally {
    await page.close();
    proxy.close();
  }
}

function sizeOf(transfers: readonly Transfer[]): number {
  return transfers.reduce((sum, { bytes }) => sum + bytes, 0);
}

/** Checks in every frame; a locator would wait up to half a second between two checks. */
function until(page: Page, condition: string): Promise<unknown> {
  return page.evaluate(`new Promise(function check(resolve, reject) {
    if (${condition}) resolve();
    else if (performance.now() > ${TIMEOUT_MS}) reject(new Error('timed out: ' + check));
    else requestAnimationFrame(() => check(resolve, reject));
  })`);
}

/** Enters a line as soon as there is a prompt. */
async function answer(page: Page, line: string, output: string): Promise<void> {
  await until(page, `document.querySelector('${PROMPT}:not([inert] *)') !== null`);
  await page.fill(PROMPT, line);
  await page.keyboard.press('Enter');
  await until(page, `document.querySelector('[data-region="prompt"]').textContent.includes('${output}')`);
}

/** Every student requests the files of all goals at once, unthrottled. Rejects unless each arrives whole. */
async function loadAsClass(server: ChildProcess, url: string, paths: readonly string[]): Promise<BenchFigure[]> {
  const cpuMs = async () => {
    server.send('');
    const [{ user, system }] = await once(server, 'message');
    return (user + system) / 1_000;
  };
  const download = (path: string, agent: Agent) =>
    new Promise((resolve, reject) => {
      get(url + path.slice(1), { agent, headers: PLAIN_HTTP_HEADERS }, (response) => {
        if (response.statusCode !== 200) reject(new Error(`${path}: ${response.statusCode}`));
        response.on('error', reject).on('end', resolve).resume();
      }).on('error', reject);
    });
  const agents = Array.from({ length: CLASS_SIZE }, () => new Agent({ keepAlive: true, maxSockets: CONNECTIONS }));
  const cpuBefore = await cpuMs();
  const start = performance.now();
  await Promise.all(agents.flatMap((agent) => paths.map((path) => download(path, agent))));
  const id = `ui/load/students=${CLASS_SIZE}`;
  return [
    { id: `${id}/time`, value: performance.now() - start, unit: 'ms' },
    { id: `${id}/server-cpu`, value: (await cpuMs()) - cpuBefore, unit: 'ms' },
    { id: `${id}/requests`, value: CLASS_SIZE * paths.length, unit: 'count' },
  ];
}

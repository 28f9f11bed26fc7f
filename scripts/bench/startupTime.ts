/**
 * Measures the time from navigation to first contentful paint and to a running cluster. Playwright is not used: with an inspector
 * attached, the browser records source positions for every function, which costs about 60 ms. The page reports its own timings
 * instead. Each start uses a new browser, and so a cold cache.
 */
import { spawn } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { type PreviewServer, preview } from 'vite';
import { CHROMIUM_ARGS, obtainChromium } from '../test/findChromium.ts';
import { median } from './median.ts';

export interface StartupTimes {
  /** ms from navigation. */
  readonly content: number;
  readonly alive: number;
}

export interface StartupTarget {
  readonly name: string;
  /** Folder of the built page. */
  readonly root: string;
  /** An expression, evaluated every frame: the ms since navigation at which the page came alive, or a falsy value before that. */
  readonly startTimeExpression: string;
}

/** etcdscope is alive once virtual time advances, which needs a leader and running workers. */
export const ETCDSCOPE: StartupTarget = {
  name: 'etcdscope',
  root: 'dist',
  startTimeExpression: '((run) => run && run.live() > run.openAt && performance.now())(window.etcdscope?.run())',
};

const ROUNDS = 14;
/** Delay before navigating, so that the browser's own startup is over; ms. */
const WARM_UP_MS = 1_500;
const TIMEOUT_MS = 30_000;

/** Starts the pages alternately. @returns the medians, by page name */
export async function measureStartup(pages: readonly StartupTarget[]): Promise<ReadonlyMap<string, StartupTimes>> {
  const starts = new Map(pages.map(({ name }): [string, StartupTimes[]] => [name, []]));
  for (let round = 0; round < ROUNDS; round++) {
    // Alternates the order, because each start affects the next.
    const orderedPages = round % 2 === 0 ? pages : [...pages].reverse();
    for (const page of orderedPages) starts.get(page.name)?.push(await start(page));
  }
  const medianOf = (times: readonly StartupTimes[], field: keyof StartupTimes) => median(times.map((one) => one[field]));
  return new Map(
    [...starts].map(([name, times]) => [name, { content: medianOf(times, 'content'), alive: medianOf(times, 'alive') }]),
  );
}

async function start({ root, startTimeExpression, name }: StartupTarget): Promise<StartupTimes> {
  let onTimes: (times: StartupTimes) => void = () => undefined;
  const reported = new Promise<StartupTimes>((resolve, reject) => {
    onTimes = resolve;
    setTimeout(() => reject(new Error(`${name} did not start`)), TIMEOUT_MS).unref();
  });
  const server = await serveInstrumented(root, startTimeExpression, (times) => onTimes(times));
  const folder = mkdtempSync(join(tmpdir(), 'etcdscope-start-'));
  const first = join(folder, 'first.html');
  writeFileSync(first, `<script>setTimeout(() => location.replace('${server.resolvedUrls?.local[0]}'), ${WARM_UP_MS})</script>`);
  const args = [...CHROMIUM_ARGS, '--headless', '--remote-debugging-port=0', '--window-size=1280,800', '--lang=en-GB'];
  const browser = spawn(obtainChromium().path, [...args, `--user-data-dir=${join(folder, 'profile')}`, `file://${first}`], {
    stdio: 'ignore',
    detached: true, // the executable may be a wrapper script, so the whole process group is killed
  });
  const exited = new Promise((resolve) => browser.once('exit', resolve));
  try {
    return await reported;
  } finally {
    if (browser.pid !== undefined) process.kill(-browser.pid, 'SIGKILL');
    await exited;
    await server.close();
    rmSync(folder, { recursive: true, force: true, maxRetries: 5, retryDelay: 200 });
  }
}

/** Serves the page with an injected script that reports its timings. */
function serveInstrumented(root: string, timeExpression: string, onTimes: (times: StartupTimes) => void): Promise<PreviewServer> {
  // The page's CSP would block the inline script.
  const page = readFileSync(join(root, 'index.html'), 'utf8').replace(/<meta[^>]*Content-Security-Policy[^>]*>/, '');
  const instrumented = page.replace('<head>', () => `<head><script>${timingScript(timeExpression)}</script>`);
  const configurePreviewServer = ({ middlewares }: PreviewServer) => {
    middlewares.use((request: IncomingMessage, response, next) => {
      if (request.method === 'POST')
        void text(request).then((times) => onTimes(JSON.parse(times) as StartupTimes)); // sent by `timingScript`
      else if (request.url !== '/') return next();
      response.setHeader('Content-Type', 'text/html');
      response.end(request.method === 'POST' ? '' : instrumented);
    });
  };
  return preview({
    configFile: false,
    logLevel: 'error',
    build: { outDir: root },
    preview: { host: '127.0.0.1', port: 0 },
    plugins: [{ name: 'watched', configurePreviewServer }],
  });
}

/** Runs in the page. A string, because tsx wraps functions in a helper that the page lacks. */
const timingScript = (timeExpression: string) => `(() => {
  const look = () => {
    const alive = ${timeExpression};
    if (!(alive > 0)) return requestAnimationFrame(look);
    setTimeout(() => {
      const content = performance.getEntriesByName('first-contentful-paint')[0]?.startTime;
      navigator.sendBeacon('/', JSON.stringify({ content, alive }));
    }, 500);
  };
  requestAnimationFrame(look);
})()`;

/** Drives Firefox over WebDriver BiDi, which it speaks without a driver program. */
import { EventEmitter, once } from 'node:events';
import { WebSocket } from 'ws';
import { type Driver, type StartProgram, WINDOW_SIZE } from './driver.ts';

/**
 * While the driver listens for new workers, about one `new Worker` in a hundred never returns if a worker calls it (Firefox 153, on
 * any page). This script removes the listener, which a browser without a driver does not have either.
 */
const REMOVE_WORKER_LISTENER = `ChromeUtils.unregisterProcessActor('WebDriverWorkerListener')`;

/** Counts the page's dedicated workers by the memory reports of their JavaScript runtimes, as in about:memory. */
const COUNT_WORKERS = `new Promise((resolve) => {
  const workers = new Set();
  const onReport = (_process, path) => {
    const worker = path.match(/^explicit.workers.*?, 0x\\w+\\)/)?.[0];
    if (worker && !worker.includes('workers(chrome)') && !worker.includes('sw.js')) workers.add(worker);
  };
  Cc['@mozilla.org/memory-reporter-manager;1']
    .getService(Ci.nsIMemoryReporterManager)
    .getReports(onReport, null, () => resolve(workers.size), null, false);
})`;

export async function launchFirefox(start: StartProgram, profile: string): Promise<Driver> {
  const flags = ['--headless', '--no-remote', '--remote-debugging-port=0', '--remote-allow-system-access'];
  const firefox = start('firefox-esr', [...flags, '--profile', profile]);
  const socket = new WebSocket(`${await firefox.printed(/ws:\/\/\S+(?=\n)/)}/session`);
  await once(socket, 'open');
  const replies = new EventEmitter();
  socket.on('message', (data) => {
    const message = JSON.parse(String(data));
    replies.emit(String(message.id), message);
  });
  let lastId = 0;
  const send = async (method: string, params: object) => {
    socket.send(JSON.stringify({ id: ++lastId, method, params }));
    const [reply] = await once(replies, String(lastId));
    if (reply.type === 'error') throw new Error(`${method}: ${reply.message}`);
    return reply.result;
  };
  const evaluate = async (context: string, expression: string) => {
    const outcome = await send('script.evaluate', { expression, target: { context }, awaitPromise: true });
    if (outcome.type === 'exception') throw new Error(outcome.exceptionDetails.text);
    return outcome.result.value;
  };

  await send('session.new', { capabilities: {} });
  const browserWindow = (await send('browsingContext.getTree', { 'moz:scope': 'chrome' })).contexts[0].context;
  await evaluate(browserWindow, REMOVE_WORKER_LISTENER);
  const { context } = await send('browsingContext.create', { type: 'tab' });
  await send('browsingContext.setViewport', { context, viewport: WINDOW_SIZE });
  return {
    navigate: (url) => send('browsingContext.navigate', { context, url, wait: 'complete' }),
    reload: () => send('browsingContext.reload', { context, wait: 'complete' }),
    evaluate: (expression) => evaluate(context, expression),
    perform: (source) => send('input.performActions', { context, actions: [source] }),
    countWorkers: () => evaluate(browserWindow, COUNT_WORKERS),
    screenshot: async () => (await send('browsingContext.captureScreenshot', { context })).data,
  };
}

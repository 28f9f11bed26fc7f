/** Drives Firefox over WebDriver BiDi, which it speaks without a driver program. */
import { EventEmitter, once } from 'node:events';
import { WebSocket } from 'ws';
import { type Driver, type StartProgram, WINDOW_SIZE } from './driver.ts';

export async function launchFirefox(start: StartProgram, profile: string): Promise<Driver> {
  const firefox = start('firefox-esr', ['--headless', '--no-remote', '--profile', profile, '--remote-debugging-port=0']);
  const socket = new WebSocket(`${await firefox.printed(/ws:\/\/\S+(?=\n)/)}/session`);
  await once(socket, 'open');
  const replies = new EventEmitter();
  const workers = new Set<string>();
  socket.on('message', (data) => {
    const message = JSON.parse(String(data));
    const { id, method, params } = message;
    if (method === 'script.realmCreated' && params.type === 'dedicated-worker') workers.add(params.realm);
    else if (method === 'script.realmDestroyed') workers.delete(params.realm);
    else replies.emit(String(id), message);
  });
  let lastId = 0;
  const send = async (method: string, params: object) => {
    socket.send(JSON.stringify({ id: ++lastId, method, params }));
    const [reply] = await once(replies, String(lastId));
    if (reply.type === 'error') throw new Error(`${method}: ${reply.message}`);
    return reply.result;
  };

  await send('session.new', { capabilities: {} });
  await send('session.subscribe', { events: ['script.realmCreated', 'script.realmDestroyed'] });
  const { context } = await send('browsingContext.create', { type: 'tab' });
  await send('browsingContext.setViewport', { context, viewport: WINDOW_SIZE });
  return {
    navigate: (url) => send('browsingContext.navigate', { context, url, wait: 'complete' }),
    reload: () => send('browsingContext.reload', { context, wait: 'complete' }),
    async evaluate(expression) {
      const outcome = await send('script.evaluate', { expression, target: { context }, awaitPromise: true });
      if (outcome.type === 'exception') throw new Error(outcome.exceptionDetails.text);
      return outcome.result.value;
    },
    perform: (source) => send('input.performActions', { context, actions: [source] }),
    countWorkers: async () => workers.size,
    screenshot: async () => (await send('browsingContext.captureScreenshot', { context })).data,
  };
}

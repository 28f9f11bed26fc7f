// @vitest-environment happy-dom
/** The cleanup of tests/setup.ts. */
import { once } from 'node:events';
import { createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it, vi } from 'vitest';
import { cancelCallbacks } from './callbacks.ts';
import { resetDocument } from './document.ts';
import { expectHandlesClosed, openHandles } from './handles.ts';

it.for([1, 2])('starts test %i without the stubs and listeners of the other', () => {
  const isPrevented = !window.dispatchEvent(new Event('probe', { cancelable: true }));
  const found = [isPrevented, 'probe' in globalThis, 'PROBE' in process.env, vi.isFakeTimers(), vi.isMockFunction(Math.random)];
  expect(found).not.toContain(true);
  window.addEventListener('probe', (event) => event.preventDefault());
  vi.stubGlobal('probe', 1).stubEnv('PROBE', '1').useFakeTimers().spyOn(Math, 'random');
});

it('lets a short timeout fire, and ends every kind of loop', async () => {
  const short = vi.fn();
  const tick = vi.fn();
  const frame = (): void => tick(requestAnimationFrame(frame));
  const poll = (): void => tick(setTimeout(poll));
  frame();
  poll();
  setInterval(tick);
  setTimeout(short, 5);
  await cancelCallbacks();
  expect(short).toHaveBeenCalledOnce();
  tick.mockClear();
  await sleep(5); // timers fire in order, so a remaining loop would come first
  expect(tick).not.toHaveBeenCalled();
});

it('reports a server until it is closed', async () => {
  const before = openHandles();
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  await expect(expectHandlesClosed(before, 1)).rejects.toThrow('TCPServerWrap');
  await once(server.close(), 'close');
  await expectHandlesClosed(before);
});

it('resets the document and the address', () => {
  document.body.append('text');
  document.documentElement.lang = 'zh';
  history.replaceState(null, '', '?seed=2');
  resetDocument();
  expect([document.documentElement.outerHTML, location.search]).toEqual(['<html><head></head><body></body></html>', '']);
});

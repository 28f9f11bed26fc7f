/** The compiler protocol, with the worker's side on this thread. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { nextTask } from '../../src/compiler/index.ts';
import { CompilerClient } from '../../src/workers/compiler/compilerClient.ts';
import { createCompilerHandler } from '../../src/workers/compiler/createCompilerHandler.ts';
import type { CompilerReply, CompilerRequest } from '../../src/workers/compiler/protocol.ts';

const LESSON = 'title: t\nsteps:\n  - say: s\n';
const { signal } = new AbortController();

class FakeWorker extends EventTarget {
  readonly terminate = vi.fn();
  readonly reply = vi.fn((data: CompilerReply) => this.dispatchEvent(new MessageEvent('message', { data })));
  postMessage: (request: CompilerRequest) => void = createCompilerHandler(this.reply);
}

/** Only the first worker can be unresponsive. */
function setUp(isResponsive: boolean) {
  const worker = new FakeWorker();
  if (!isResponsive) worker.postMessage = () => {};
  const start = vi.fn((): EventTarget => new FakeWorker()).mockReturnValueOnce(worker);
  return { worker, start, client: new CompilerClient(() => start() as Worker), controller: new AbortController() };
}

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] }));
afterEach(() => void vi.useRealTimers());

it('cancels a compilation, skips a cancelled one in the queue, and keeps the worker', async () => {
  const { worker, start, client, controller } = setUp(true);
  const cancelled = [LESSON, LESSON].map((text) => client.compile(text, controller.signal).catch(({ name }: Error) => name));
  worker.addEventListener('message', () => queueMicrotask(() => controller.abort()));
  expect(await Promise.all(cancelled)).toEqual(['AbortError', 'AbortError']);
  expect((await client.compile(LESSON, signal)).stepLines).toEqual([3]);
  expect(worker.reply.mock.calls.map(([{ type }]) => type).filter((type) => type !== 'progress')).toEqual(['stopped', 'result']);
  vi.runAllTimers();
  expect(worker.terminate).not.toHaveBeenCalled();
  expect(start).toHaveBeenCalledOnce();
});

it('refuses after 30 s of compiling, at the line that was playing', async () => {
  const { worker, client } = setUp(false);
  const result = client.compile(LESSON, signal);
  await vi.advanceTimersByTimeAsync(60_000);
  worker.reply({ type: 'progress', line: 1 });
  vi.advanceTimersByTime(29_999);
  worker.reply({ type: 'progress', line: 7 });
  vi.advanceTimersByTime(1);
  expect(await result).toMatchObject({ refusal: 'time', problems: [{ line: 7, message: expect.stringContaining('30 s') }] });
  expect(worker.terminate).toHaveBeenCalledOnce();
});

it.each(['ignores a cancellation', 'cannot load'])('replaces a worker that %s', async (fault) => {
  const { worker, client, controller } = setUp(false);
  const result = client.compile(LESSON, controller.signal);
  await nextTask();
  if (fault === 'cannot load') worker.dispatchEvent(new Event('error'));
  else {
    worker.reply({ type: 'progress', line: 1 });
    controller.abort();
    vi.advanceTimersByTime(1_000);
  }
  await expect(result).rejects.toThrow();
  expect((await client.compile(LESSON, signal)).stepLines).toEqual([3]);
});

/**
 * The scripting API's `whenIdle`, on which the other specs rely. Those of autosave check that it waits for storage.
 *
 * @covers src/ui/app/scriptingApi.ts
 */
import { expect } from '@playwright/test';
import { test } from './fixtures.ts';
import { inPage, openPage } from './helpers.ts';

test('a paused page is idle only once a slow query is answered', async ({ page }) => {
  await openPage(page);
  const isAnsweredWhenIdle = await inPage(page, async (run) => {
    MessagePort.prototype.postMessage = new Proxy(MessagePort.prototype.postMessage, {
      async apply(post, port, args) {
        const delayFrames = args[0]?.path?.[0] === 'query' ? 30 : 0;
        for (let frame = 0; frame < delayFrames; frame++) await new Promise(requestAnimationFrame);
        Reflect.apply(post, port, args);
      },
    });
    let isAnswered = false;
    void run.query('leases', run.live()).then(() => {
      isAnswered = true;
    });
    await window.etcdscope?.whenIdle();
    return isAnswered;
  });
  expect(isAnsweredWhenIdle).toBe(true);
});

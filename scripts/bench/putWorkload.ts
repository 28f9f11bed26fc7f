/** Generates load on the page's cluster during a benchmark. */
import type { Page } from 'playwright';

/** Starts sending puts at a constant rate, round-robin over ten keys. */
export async function startPutWorkload(page: Page, perSecond: number): Promise<void> {
  await page.evaluate(`(() => {
    let call = 900_000;
    const run = window.etcdscope.run();
    setInterval(() => {
      call++;
      const request = { type: 'put', key: 'k' + (call % 10), value: 'v' + call, lease: '0000000000000000', prevKv: false, ignoreValue: false, ignoreLease: false };
      run.act({ type: 'call', client: 9, call, endpoints: [1], request, timeout: 5e6, requireLeader: false, text: '' });
    }, ${1_000 / perSecond});
  })()`);
}

/** Generates load on the page's cluster during a benchmark. */
import type { Page } from 'playwright';
import { utf8Encode, ZERO_ID } from '../../src/base/index.ts';

/** The action of a put, without its call number. */
export const PUT = {
  type: 'call',
  client: 9,
  endpoints: [1],
  request: {
    type: 'put',
    key: utf8Encode('k'),
    value: utf8Encode('v'),
    lease: ZERO_ID,
    prevKv: false,
    ignoreValue: false,
    ignoreLease: false,
  },
  timeout: 5e6,
  requireLeader: false,
  text: '',
} as const;

/** Starts sending puts at a constant rate, round-robin over ten keys. */
export async function startPutWorkload(page: Page, perSecond: number): Promise<void> {
  await page.evaluate(`(() => {
    let call = 900_000;
    const put = ${JSON.stringify(PUT)};
    const run = window.etcdscope.run();
    setInterval(() => {
      call++;
      run.act({ ...put, call, request: { ...put.request, key: 'k' + (call % 10), value: 'v' + call } });
    }, ${1_000 / perSecond});
  })()`);
}

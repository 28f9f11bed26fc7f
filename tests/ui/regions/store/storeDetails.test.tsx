// @vitest-environment happy-dom
/** The Store's details over a real run: a watch event and an expired lease each lead to their explanation. */
import { act } from 'react';
import { expect, it } from 'vitest';
import { toId64 } from '../../../../src/base/index.ts';
import { defaultPut } from '../../../../src/console/program/defaultRequests.ts';
import { ENGLISH, loadMessages } from '../../../../src/i18n/index.ts';
import { SECOND } from '../../../../src/sim/index.ts';
import { AppProvider, createAppServices } from '../../../../src/ui/core/appContext.tsx';
import { createSettings } from '../../../../src/ui/core/stores/settings.ts';
import { LeaseList } from '../../../../src/ui/regions/store/details/LeaseList.tsx';
import { WatchList } from '../../../../src/ui/regions/store/details/WatchList.tsx';
import { watch } from '../../../sim/support.ts';
import { createSceneRun } from '../../inlineRun.ts';
import { createTestRoot } from '../../testRoot.ts';

it('explains a lease’s expiry, and each of the watch events that it caused', { tags: 'long' }, async () => {
  const run = createSceneRun('single');
  const id = toId64(0xabcn);
  const requests = [
    { ...watch('a', 0), rangeEnd: 'c' },
    { type: 'leaseGrant', id, ttl: 2 },
    defaultPut('a', '1', id),
    defaultPut('b', '2', id),
  ] as const;
  for (const [at, request] of requests.entries()) {
    run.act({
      type: 'call',
      client: 1,
      call: 10 + at,
      endpoints: [1],
      request,
      timeout: undefined,
      requireLeader: false,
      text: '',
    });
    await run.advanceTo(run.live() + SECOND / 10);
  }
  await run.advanceTo(run.live() + 3 * SECOND);

  const app = createAppServices(document.documentElement, createSettings(undefined), run, () => run);
  const page = document.createElement('div');
  const root = createTestRoot(page);
  await act(async () =>
    root.render(
      <AppProvider app={app}>
        <WatchList />
        <LeaseList member={1} />
      </AppProvider>,
    ),
  );
  /** Waits for the historian's answer to render it. */
  const find = async (selector: string): Promise<HTMLElement> => {
    await act(() => new Promise((resolve) => setTimeout(resolve, 20)));
    return page.querySelector<HTMLElement>(selector) ?? find(selector);
  };
  const explain = async (item: string) => {
    const button = await find(`${item} [aria-expanded]`);
    await act(async () => button.click());
    return (await find(`${item} [data-why]`)).textContent;
  };
  expect(await explain('[data-expired-lease="abc"]')).toContain('Lease abc, with a TTL of 2\u00a0s, ran out');
  expect((await find('li[data-state="synced"] > div')).textContent).toMatch(/Synced\. n1 is at revision 6, [^.]+\.$/);
  // Both deletions have the same revision.
  expect(await explain('[data-watch-events="4"] > ol > li:nth-child(1)')).toContain('DELETE event for b at revision 6');
  expect(await explain('[data-watch-events="4"] > ol > li:nth-child(2)')).toContain('DELETE event for a at revision 6');
});

it('words the states of watches and leases as sentences, because they follow each other on a line', async () => {
  for (const { watches, leases } of [ENGLISH.storeDetails, (await loadMessages('zh')).storeDetails]) {
    const states = [watches.synced, watches.behind, watches.blocked, watches.cancelled, leases.remaining('5', '9'), leases.paused];
    const reasons = [watches.syncedWhy('n1', 7), watches.from(3), watches.only.put, watches.endedWhy, leases.pausedWhy];
    expect([...states, ...reasons].filter((text) => !/[.。]$/.test(text))).toEqual([]);
  }
});

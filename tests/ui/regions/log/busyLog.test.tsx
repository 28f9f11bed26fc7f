// @vitest-environment happy-dom
/** How little of the log changes while a busy cluster is playing, and in a jump. */
import { act } from 'react';
import { flushSync } from 'react-dom';
import { expect, it } from 'vitest';
import { AppProvider, createAppServices } from '../../../../src/ui/core/appContext.tsx';
import { createSettings } from '../../../../src/ui/core/stores/settings.ts';
import { DataTable } from '../../../../src/ui/regions/data/DataTable.tsx';
import { ReplicatedLog } from '../../../../src/ui/regions/log/ReplicatedLog.tsx';
import { createSceneRun, put } from '../../inlineRun.ts';
import { createTestRoot } from '../../testRoot.ts';

/** Shows the log and the table of a playing run. The test supplies the animation frames. */
async function showPlayingRun() {
  const run = createSceneRun('open');
  const app = createAppServices(document.documentElement, createSettings(undefined), run, () => run);
  app.scheduler.attach(undefined);
  const page = document.body.appendChild(document.createElement('div'));
  await act(async () => {
    createTestRoot(page).render(
      <AppProvider app={app}>
        <ReplicatedLog />
        <DataTable />
      </AppProvider>,
    );
    run.setSpeed(1);
    run.play();
    run.animate(0);
  });
  let call = 10;
  return {
    run,
    page,
    firstIndex: () => Number(page.querySelector('section')?.dataset.first),
    firstCell: () => page.querySelector<HTMLElement>('td[data-member]'),
    /** Commits these numbers of writes in turn, and leaves the last ones open. */
    load: (value: string, ...counts: readonly number[]) =>
      act(async () => {
        for (const count of counts) {
          for (let i = 0; i < count; i++) run.act(put(call++, 1, 'k', value));
          run.animate(call * 1_000);
        }
      }),
  };
}

it('shows one moment with the table, and leaves the cells in their columns until one is focused', { tags: 'long' }, async () => {
  const { page, firstIndex, firstCell, load } = await showPlayingRun();
  await load('old', 30, 5);
  const element = firstCell();
  const index = firstIndex();
  await load('new', 5, 5);
  expect(page.querySelector('[data-key="k"] code')?.textContent).toBe('new');
  expect(firstIndex()).toBeGreaterThan(index + 5);
  expect(firstCell()).toBe(element);
  await act(async () => element?.focus());
  expect(document.activeElement?.textContent).toMatch(new RegExp(`Index ${firstIndex()}, .* applied on n1`));
});

it('keeps the elements of its cells in a jump, and of its first group in a partition', { tags: 'long' }, async () => {
  const { run, firstIndex, firstCell, load } = await showPlayingRun();
  const advance = () => act(() => run.advanceTo(run.live() + 500_000));
  await load('old', 40);
  await advance();
  const earlier = { time: run.live() - 1, index: firstIndex() };
  await load('new', 40);
  await advance();
  const element = firstCell();
  await act(async () => run.seek(earlier.time));
  expect(firstCell()?.dataset.index).toBe(String(earlier.index));
  expect(firstCell()).toBe(element);
  await act(async () => {
    run.backToLive();
    run.act({ type: 'cut', cause: 'hand', links: [1, 2, 3, 4].flatMap((other) => [[5, other] as const, [other, 5] as const]) });
  });
  await advance();
  expect(element?.closest('tbody')?.dataset.island).toBe('A');
  expect(firstCell()).toBe(element);
});

it('shows the last entries after the render of a pause', { tags: 'long' }, async () => {
  const { run, firstIndex, load } = await showPlayingRun();
  await load('old', 30, 5);
  const index = firstIndex();
  await act(async () => {
    for (let call = 100; call < 110; call++) run.act(put(call, 1, 'k', 'new'));
    run.passTime(1_000_000);
    for (let call = 110; call < 115; call++) run.act(put(call, 1, 'k', 'new'));
    run.passTime(1_000_001);
    flushSync(run.pause);
    expect(firstIndex()).toBe(index);
  });
  expect(firstIndex()).toBeGreaterThan(index);
});

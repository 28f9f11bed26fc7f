// @vitest-environment happy-dom
/** How little of the log changes while a busy cluster is playing. */
import { act } from 'react';
import { expect, it, vi } from 'vitest';
import { AppProvider, createAppServices } from '../../../../src/ui/core/appContext.tsx';
import type { Painter } from '../../../../src/ui/core/rendering/frameScheduler.ts';
import { createSettings } from '../../../../src/ui/core/stores/settings.ts';
import { DataTable } from '../../../../src/ui/regions/data/DataTable.tsx';
import { ReplicatedLog } from '../../../../src/ui/regions/log/ReplicatedLog.tsx';
import { createSceneRun, put } from '../../inlineRun.ts';
import { createTestRoot } from '../../testRoot.ts';

it('redraws twice a second and leaves the cells in their columns, until one is focused', { tags: 'long' }, async () => {
  const run = createSceneRun('open');
  const app = createAppServices(document.documentElement, createSettings(undefined), run, () => run);
  // The test supplies the frames.
  app.scheduler.attach(undefined);
  const painters = new Set<Painter>();
  vi.spyOn(app.scheduler, 'register').mockImplementation((painter) => {
    painters.add(painter);
    return () => painters.delete(painter);
  });
  const page = document.body.appendChild(document.createElement('div'));
  const root = createTestRoot(page);
  const render = (hasTable: boolean) =>
    root.render(
      <AppProvider app={app}>
        <ReplicatedLog />
        {hasTable && <DataTable />}
      </AppProvider>,
    );
  await act(async () => {
    render(false);
    run.setSpeed(1);
    run.play();
    run.animate(0);
  });
  let call = 10;
  /** Commits 30 writes, leaves 5 more open, and paints. */
  const load = async (paintAtMs: number) => {
    await act(async () => {
      for (const count of [30, 5]) {
        for (let i = 0; i < count; i++) run.act(put(call++, 1, 'k', `${paintAtMs}`));
        run.animate(call * 1_000);
      }
    });
    await act(async () => {
      for (const paint of painters) paint(run, paintAtMs);
    });
  };
  const firstIndex = () => Number(page.querySelector('section')?.dataset.first);
  await load(0);
  const element = page.querySelector<HTMLElement>('td[data-member]');
  const index = firstIndex();
  // A table that appears later shows the log's moment.
  await act(async () => render(true));
  const value = () => page.querySelector('[data-key="k"] code')?.textContent;
  await load(100);
  expect([firstIndex(), value()]).toEqual([index, '0']);
  await load(500);
  expect(value()).toBe('500');
  expect(firstIndex()).toBeGreaterThan(index + 30);
  expect(page.querySelector<HTMLElement>('td[data-member]')).toBe(element);
  await act(async () => element?.focus());
  expect(document.activeElement?.textContent).toMatch(new RegExp(`Index ${firstIndex()}, .* applied on n1`));
});

// @vitest-environment happy-dom
/** The entry and request views over a real run, and the hit test of requests on the stage. */
import { act, type ReactNode } from 'react';
import { expect, it, vi } from 'vitest';
import { AppProvider, createAppServices } from '../../../../src/ui/core/appContext.tsx';
import { HasInspector } from '../../../../src/ui/core/selection/inspectorContext.ts';
import { createSettings } from '../../../../src/ui/core/stores/settings.ts';
import { ReplicatedLog } from '../../../../src/ui/regions/log/ReplicatedLog.tsx';
import { InspectorPanel } from '../../../../src/ui/regions/panels/inspector/InspectorPanel.tsx';
import { WAIT_TIMEOUT_MS } from '../../../scale.ts';
import { createSceneRun } from '../../inlineRun.ts';
import { createTestRoot } from '../../testRoot.ts';

async function render(children: ReactNode) {
  const run = createSceneRun('healed');
  const app = createAppServices(document.documentElement, createSettings(undefined), run, () => run);
  const page = document.createElement('div');
  const root = createTestRoot(page);
  await act(async () =>
    root.render(
      <AppProvider app={app}>
        <HasInspector value>{children}</HasInspector>
      </AppProvider>,
    ),
  );
  /** Clicks the element once the historian's report has rendered it. */
  const click = async (selector: string, text = '') => {
    const find = () => [...page.querySelectorAll<HTMLElement>(selector)].find((each) => each.textContent.includes(text));
    await vi.waitUntil(() => act(async () => find()), { timeout: WAIT_TIMEOUT_MS });
    await act(async () => find()?.click());
  };
  return { app, run, page, click };
}

it('leads from a cell to the entry that it replaced, its request and the event of a step', { tags: 'long' }, async () => {
  const { app, run, page, click } = await render(
    <>
      <ReplicatedLog />
      <InspectorPanel />
    </>,
  );
  await click('td[data-member="1"][data-term="3"][data-kind="noop"]');
  expect(app.arrangement.getState().panels).toEqual(['inspector']);
  await click('button', 'Term 2: put color red');
  await click('[data-entry-state="overwritten"]');
  expect(page.querySelectorAll('[data-holding="other"]')).toHaveLength(5);
  await click('button', 'Content');
  await click('dd button', 'put color red');
  await click('[data-request-state="waiting"]');
  expect(page.querySelector('[data-lost]')).not.toBeNull();
  expect([...page.querySelectorAll('[data-inspected] tbody th')].map((cell) => cell.textContent.trim())).toEqual([
    'Replicate not finished',
    'Committed',
    'Apply and reply',
  ]);
  await click('button', 'Formats');
  expect(page.querySelector('[data-form="etcdctl"]')?.textContent).toBe('etcdctl --endpoints=http://n1:2379 put color red');
  await click('button', 'Steps');
  await click('[data-part="client"] button');
  expect(run.playhead()).toBe(2_301_000);
});

// @vitest-environment happy-dom
/** A hint in the scrollback gains a write's outcome once it is known at the playhead, and loses it on rewinding. */
import { act } from 'react';
import { expect, it } from 'vitest';
import { createSession } from '../../../../src/console/index.ts';
import { AppProvider, createAppServices } from '../../../../src/ui/core/appContext.tsx';
import { createSettings } from '../../../../src/ui/core/stores/settings.ts';
import { useOutputScroll } from '../../../../src/ui/regions/console/output/useOutputScroll.ts';
import { Scrollback } from '../../../../src/ui/regions/console/Scrollback.tsx';
import type { Frame } from '../../../../src/view/index.ts';
import { frameOf, memberOf } from '../../../view/buildFrame.ts';
import { createSceneRun } from '../../inlineRun.ts';
import { createTestRoot } from '../../testRoot.ts';

it('shows the outcome of a write as of the playhead', { tags: 'long' }, async () => {
  const entryOfCall = new Map([[7, { term: 1, index: 2, kind: 'put', key: 'color', value: 'red', call: 7 } as const]]);
  const withCommit = (index: number) => frameOf([memberOf(1, '1 1', index)], { entryOfCall });
  let frame: Frame = withCommit(1);
  const listeners = new Set<() => void>();
  const subscribe = (listener: () => void) => {
    listeners.add(listener);
    return () => listeners.delete(listener);
  };
  const run = { ...createSceneRun('open'), discreteFrame: () => frame, subscribe };
  const app = createAppServices(document.documentElement, createSettings(undefined), run, () => run);
  const hint = { code: 'refused', error: 'timeout', outcome: 'open', open: { call: 7 } } as const;
  const session = { ...createSession([]), lines: [{ number: 0, command: 0, at: 0, kind: 'hint', hint } as const] };
  const tab = { client: 1, member: 1, session, begun: '', asked: [], seen: 0 };
  const Output = () => <Scrollback tab={tab} until={1} label="" scroll={useOutputScroll(tab)} />;
  const page = document.createElement('div');
  const root = createTestRoot(page);
  await act(async () =>
    root.render(
      <AppProvider app={app}>
        <Output />
      </AppProvider>,
    ),
  );
  const textAt = async (at: Frame) => {
    frame = at;
    await act(async () => {
      for (const listener of listeners) listener();
    });
    return page.querySelector('[data-kind="hint"]')?.textContent;
  };
  expect(await textAt(withCommit(1))).toMatch(/unknown at that point\.$/);
  expect(await textAt(withCommit(2))).toMatch(/unknown at that point\. It was later committed as entry 2\.$/);
  expect(await textAt(withCommit(1))).toMatch(/unknown at that point\.$/);
});

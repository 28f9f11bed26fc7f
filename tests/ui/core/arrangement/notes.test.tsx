// @vitest-environment happy-dom
/** While a run opens, no annotation shows during the replay, and a question appears before the page could reveal its answer. */

import { act } from 'react';
import { expect, it } from 'vitest';
import { AppProvider, createAppServices } from '../../../../src/ui/core/appContext.tsx';
import { useArrangement } from '../../../../src/ui/core/hooks.ts';
import { createSettings } from '../../../../src/ui/core/stores/settings.ts';
import type { Run, RunState } from '../../../../src/workers/index.ts';
import { createSceneRun } from '../../inlineRun.ts';
import { createTestRoot } from '../../testRoot.ts';

function AnnotationTexts() {
  return useArrangement(({ notes }) => notes).map(({ text }) => String(text));
}

it('shows no annotation until the run reaches its opening time, then shows it synchronously', { tags: 'long' }, () => {
  const fake = createSceneRun('partition');
  const listeners = new Set<() => void>();
  const answers = [{ text: 'yes', isRight: true, why: '' }];
  const marks = [{ type: 'question' as const, at: fake.playhead(), text: 'really?', answers }];
  let state: RunState = { ...fake.state(), phase: 'starting', annotations: { title: '', marks } };
  const run: Run = {
    ...fake,
    state: () => state,
    subscribe: (listener) => {
      listeners.add(listener);
      return () => void listeners.delete(listener);
    },
  };
  const app = createAppServices(document.documentElement, createSettings(undefined), run, () => run);
  const page = document.createElement('div');
  const root = createTestRoot(page);
  act(() =>
    root.render(
      <AppProvider app={app}>
        <AnnotationTexts />
      </AppProvider>,
    ),
  );
  expect(page.textContent).toBe('');

  // No animation frame passes in between.
  act(() => {
    state = { ...state, phase: 'ready' };
    for (const listener of listeners) listener();
  });
  expect(page.textContent).toBe('really?');
  app.scheduler.attach(undefined);
});

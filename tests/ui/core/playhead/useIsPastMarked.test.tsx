// @vitest-environment happy-dom
/** The page marks the past in free play only. */
import { flushSync } from 'react-dom';
import { expect, test } from 'vitest';
import { freshScenario } from '../../../../src/sim/index.ts';
import { AppProvider } from '../../../../src/ui/core/appContext.tsx';
import { useIsPastMarked } from '../../../../src/ui/core/playhead/useIsPastMarked.ts';
import type { Activity } from '../../../../src/ui/core/stores/activity.ts';
import { replaceRun } from '../../../../src/ui/session/replaceRun.ts';
import { openInlineRun } from '../../inlineRun.ts';
import { createInlineApp, pass } from '../../learn/tutorial/inlineApp.ts';
import { createTestRoot } from '../../testRoot.ts';

const Mark = () => String(useIsPastMarked());

test.each<[string, Activity, boolean, boolean]>([
  ['free play', { type: 'free' }, false, true],
  ['a run with notes that is only watched', { type: 'free' }, true, false],
  ['the tutorial', { type: 'tutorial', row: 1 }, false, false],
])('%s', async (_, activity, hasNote, isMarked) => {
  const app = createInlineApp(false);
  const run = openInlineRun(freshScenario(3, 1), [], 2_000_000);
  replaceRun(app, { run, activity });
  await pass(app, 0.1);
  if (hasNote) run.setAnnotations({ title: '', marks: [{ type: 'caption', at: 1_500_000, text: 'Look.' }] });
  const element = document.createElement('div');
  const root = createTestRoot(element, { usesAct: false });
  function mark(): string {
    flushSync(() =>
      root.render(
        <AppProvider app={app}>
          <Mark />
        </AppProvider>,
      ),
    );
    return element.textContent;
  }
  expect(mark()).toBe('false');
  run.seek(1_000_000);
  expect(mark()).toBe(String(isMarked));
});

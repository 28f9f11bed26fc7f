// @vitest-environment happy-dom
/** The wording of the short legend below the log. */
import { flushSync } from 'react-dom';
import { expect, test } from 'vitest';
import { ENGLISH } from '../../../../src/i18n/index.ts';
import { zh } from '../../../../src/i18n/zh/index.ts';
import { AppProvider, createAppServices, MessagesProvider } from '../../../../src/ui/core/appContext.tsx';
import { createSettings } from '../../../../src/ui/core/stores/settings.ts';
import { Legend } from '../../../../src/ui/regions/log/Legend.tsx';
import { createSceneRun } from '../../inlineRun.ts';
import { createTestRoot } from '../../testRoot.ts';

test.each([
  ['English', ENGLISH, ['Colour shows the term.', 'Red marks a fault.']],
  ['Chinese', zh, ['颜色表示任期', '红色表示故障']],
])('the legend has real cells, and whole phrases in %s', (_, messages, phrases) => {
  const run = createSceneRun('open');
  const app = createAppServices(document.documentElement, createSettings(undefined), run, () => run);
  const page = document.createElement('div');
  const root = createTestRoot(page, { usesAct: false });
  flushSync(() =>
    root.render(
      <AppProvider app={app}>
        <MessagesProvider messages={messages}>
          <Legend />
        </MessagesProvider>
      </AppProvider>,
    ),
  );
  const shown = [...page.querySelectorAll('p:not([data-fills]) > span')];
  expect(shown.map(({ textContent }) => textContent)).toEqual(phrases);
  const samples = [...page.querySelectorAll<HTMLElement>('[data-fill]')];
  expect(samples.map(({ dataset }) => `${dataset.fill} ${dataset.term}`)).toEqual(['memory 2', 'disk 2', 'applied 2', 'applied 2']);
});

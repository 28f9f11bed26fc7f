// @vitest-environment happy-dom
/** The headline in the Simple and the Detailed view. */
import { act } from 'react';
import { expect, onTestFinished, test } from 'vitest';
import { ENGLISH } from '../../../src/i18n/index.ts';
import { type Fault, freshScenario, MILLISECOND } from '../../../src/sim/index.ts';
import { DrawnParts } from '../../../src/ui/app/layouts/parts/DrawnParts.tsx';
import { PageText } from '../../../src/ui/app/layouts/parts/texts.tsx';
import { AppProvider, type AppServices, createAppServices, MessagesProvider } from '../../../src/ui/core/appContext.tsx';
import { HasInspector } from '../../../src/ui/core/inspectorContext.ts';
import { createSettings } from '../../../src/ui/core/stores/settings.ts';
import { openInlineRun, put } from '../inlineRun.ts';
import { createTestRoot } from '../testRoot.ts';

/** A key is put at 3000 ms. */
function visit(stored: object, ms = 2_900, faults: readonly Fault[] = []): AppServices {
  const journal = [
    ...faults.map((action, order) => ({ at: 1, order, action })),
    { at: 3_000 * MILLISECOND, order: faults.length, action: put(1, 1, 'pet', 'cat') },
  ];
  const run = openInlineRun(freshScenario(3, 1), journal, 3_500 * MILLISECOND);
  onTestFinished(run.dispose);
  run.seek(ms * MILLISECOND);
  const settings = createSettings({ read: () => stored, write: () => undefined });
  return createAppServices(document.documentElement, settings, run, () => run);
}

function renderHeadline(app: AppServices): HTMLElement {
  // happy-dom has no font loading.
  Object.defineProperty(document, 'fonts', { value: new EventTarget(), configurable: true });
  const page = document.createElement('div');
  act(() =>
    createTestRoot(page).render(
      <AppProvider app={app}>
        <MessagesProvider messages={ENGLISH}>
          <HasInspector value>
            <DrawnParts>
              <PageText form="row" />
            </DrawnParts>
          </HasInspector>
        </MessagesProvider>
      </AppProvider>,
    ),
  );
  return page;
}

const headlineOf = (app: AppServices) => renderHeadline(app).textContent;

test.each([
  ['beside the Store', true, []],
  ['beside the log', false, []],
  ['with a member down', true, [{ type: 'crash', member: 3 }]],
] as const)('the large line is the result %s', (_, isShown, faults) => {
  const app = visit({}, 3_400, faults);
  app.arrangement.dispatch({ type: 'set', showsStore: isShown });
  expect(renderHeadline(app).querySelector('h2')?.textContent).toMatch(/^Stored: pet = cat\./);
});

test('the headline has the state or a result, but no heartbeats, Why? or Faults', () => {
  expect(headlineOf(visit({}))).toMatch(/leads.*Why\?.*heartbeat.*Faults/);
  expect(headlineOf(visit({ view: 'simple' }))).not.toMatch(/Why\?|heartbeat|Faults/);
  expect(headlineOf(visit({ view: 'simple' }, 3_400))).toMatch(/Stored: pet = cat.*revision/);
});

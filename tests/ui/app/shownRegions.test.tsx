// @vitest-environment happy-dom
/** The headline and the tabs in the Simple and the Detailed view, and the toast beside an Undo button. */
import { act, type ReactNode } from 'react';
import { expect, onTestFinished, test } from 'vitest';
import { ENGLISH } from '../../../src/i18n/index.ts';
import { type Fault, freshScenario, MILLISECOND } from '../../../src/sim/index.ts';
import { DrawnParts } from '../../../src/ui/app/layouts/parts/DrawnParts.tsx';
import { PageText } from '../../../src/ui/app/layouts/parts/texts.tsx';
import { Toasts } from '../../../src/ui/components/Toasts.tsx';
import { AppProvider, type AppServices, createAppServices, MessagesProvider } from '../../../src/ui/core/appContext.tsx';
import { HasInspector } from '../../../src/ui/core/selection/inspectorContext.ts';
import { createSettings } from '../../../src/ui/core/stores/settings.ts';
import { ViewTabs } from '../../../src/ui/regions/views/ViewTabs.tsx';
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

function render(app: AppServices, content: ReactNode): HTMLElement {
  // happy-dom has no font loading.
  Object.defineProperty(document, 'fonts', { value: new EventTarget(), configurable: true, writable: true });
  const page = document.createElement('div');
  act(() =>
    createTestRoot(page).render(
      <AppProvider app={app}>
        <MessagesProvider messages={ENGLISH}>
          <HasInspector value>
            <DrawnParts>{content}</DrawnParts>
          </HasInspector>
        </MessagesProvider>
      </AppProvider>,
    ),
  );
  return page;
}

const renderHeadline = (app: AppServices) => render(app, <PageText form="row" />);
const headlineOf = (app: AppServices) => renderHeadline(app).textContent;

test.each([
  ['beside the Store', 'store', []],
  ['beside the log', 'log', []],
  ['with a member down', 'store', [{ type: 'crash', member: 3 }]],
] as const)('the large line is the result %s', (_, view, faults) => {
  const app = visit({}, 3_400, faults);
  app.arrangement.dispatch({ type: 'set', view });
  expect(renderHeadline(app).querySelector('h2')?.textContent).toMatch(/^Stored: pet = cat\./);
});

test('the headline has the state or a result, but no heartbeats, Why? or Faults', () => {
  expect(headlineOf(visit({}))).toMatch(/leads.*Why\?.*heartbeat.*Faults/);
  expect(headlineOf(visit({ view: 'simple' }))).not.toMatch(/Why\?|heartbeat|Faults/);
  expect(headlineOf(visit({ view: 'simple' }, 3_400))).toMatch(/Stored: pet = cat.*revision/);
});

test('Simple has tabs for the Raft log and the Store, and keeps one for a requested view', () => {
  const app = visit({ view: 'simple' });
  const page = render(app, <ViewTabs toolsRef={null} />);
  const tabs = () => [...page.querySelectorAll<HTMLElement>('fieldset button')];
  const ids = () => tabs().map(({ dataset }) => dataset.switchTo);
  expect(ids()).toEqual(['log', 'store']);
  const { run } = app.runs.getState();
  act(() => {
    run.setAnnotations({ title: '', marks: [{ type: 'caption', at: run.playhead(), text: '', show: { view: 'events' } }] });
    app.arrangement.refresh();
  });
  act(() => tabs()[1]?.click());
  expect([app.arrangement.getState().view, ids()]).toEqual(['store', ['log', 'store', 'events']]);
});

test.each([true, false])('a fault has no toast beside an Undo button (%s), but a refusal is always drawn', (hasUndo) => {
  const app = visit({}, 3_500);
  const page = render(app, <Toasts hasUndo={hasUndo} />);
  act(() => app.actions.stop(2));
  expect(page.textContent.includes('n2')).toBe(!hasUndo);
  expect(page.querySelector('[data-action="undo"]') === null).toBe(hasUndo);
  act(() => app.actions.setAnnotations(['line', 'Note deleted'], []));
  expect(page.querySelector('[data-tone="done"]')?.textContent).toBe(`Note deleted${hasUndo ? '' : ENGLISH.chrome.undo}`);
  act(() => app.actions.refuse('Not now'));
  expect(page.querySelector('[data-tone="refused"]')?.textContent).toBe('Not now');
});

test('the row of tabs ends with Maximize, and then Close for a panel', () => {
  const app = visit({});
  const page = render(app, <ViewTabs toolsRef={null} />);
  const last = (count: number) => [...page.querySelectorAll('button')].slice(-count);
  act(() => app.arrangement.dispatch({ type: 'showPanel', panel: 'memberLog' }));
  const { workbench, panels } = ENGLISH;
  expect(last(2).map((button) => button.getAttribute('aria-label'))).toEqual([
    workbench.maximize.panel,
    panels.close(panels.names.memberLog),
  ]);
  act(() => last(1)[0]?.click());
  expect(last(1)[0]?.dataset.action).toBe('maximize');
});

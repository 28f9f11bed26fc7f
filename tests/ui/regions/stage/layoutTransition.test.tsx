// @vitest-environment happy-dom
/** How members reach their positions in a new box. */
import { act } from 'react';
import { expect, it, onTestFinished, vi } from 'vitest';
import { freshScenario } from '../../../../src/sim/index.ts';
import { AppProvider, createAppServices } from '../../../../src/ui/core/appContext.tsx';
import { createSettings } from '../../../../src/ui/core/stores/settings.ts';
import { layoutStage, positionOf, type StageLayout, withLabels } from '../../../../src/ui/regions/stage/geometry/layout.ts';
import { useLayoutTransition } from '../../../../src/ui/regions/stage/geometry/useLayoutTransition.ts';
import { openInlineRun } from '../../inlineRun.ts';
import { createTestRoot } from '../../testRoot.ts';

const TALL = layoutStage(3, { width: 1000, height: 600 });
const LOW = layoutStage(3, { width: 1000, height: 380 });
const yOf = (layout: StageLayout) => positionOf(layout, 2).y;

/** Both functions return the y of n2. */
function mount(animatesResize: boolean) {
  const run = openInlineRun(freshScenario(3, 1), [], 0);
  onTestFinished(run.dispose);
  const app = createAppServices(document.documentElement, createSettings(undefined), run, () => run);
  vi.spyOn(app.tokens, 'ms').mockReturnValue(200);
  const register = vi.spyOn(app.scheduler, 'register').mockReturnValue(() => undefined);
  const page = document.createElement('div');
  const root = createTestRoot(page);
  const rendered: number[] = [];
  function Position({ target }: { target: StageLayout }) {
    rendered.push(yOf(useLayoutTransition(target, animatesResize)));
    return rendered.at(-1);
  }
  const after = (change: () => void) => {
    act(change);
    return Number(page.textContent);
  };
  const show = (target: StageLayout) =>
    after(() =>
      root.render(
        <AppProvider app={app}>
          <Position target={target} />
        </AppProvider>,
      ),
    );
  show(TALL);
  return { run, rendered, show, paintAt: (ms: number) => after(() => register.mock.lastCall?.[0](run, ms)) };
}

it('moves members gradually between stops, also if their labels change on the way', () => {
  const { show, paintAt } = mount(true);
  expect([show(LOW), paintAt(0)]).toEqual([yOf(TALL), yOf(TALL)]);
  const between = paintAt(50);
  expect(between).toBeLessThan(yOf(TALL));
  expect(between).toBeGreaterThan(yOf(LOW));
  expect([show(withLabels(LOW, true)), paintAt(60), paintAt(260)]).toEqual([between, between, yOf(LOW)]);
});

it('follows any other resize at once', () => {
  expect(mount(false).show(LOW)).toBe(yOf(LOW));
});

it('does not draw the members at their target before they have moved there', () => {
  const { show, rendered } = mount(true);
  show(LOW);
  expect(rendered).not.toContain(yOf(LOW));
});

it('moves members to make room for a new one, but not after a jump of the playhead', async () => {
  const larger = layoutStage(4, TALL.box);
  const { run, show } = mount(false);
  await act(() => run.advanceTo(2_000_000));
  act(() => run.step('row'));
  await act(() => run.whenIdle());
  expect(show(larger)).toBe(yOf(TALL));
  act(() => run.seek(0));
  const largest = layoutStage(5, TALL.box);
  expect(show(largest)).toBe(yOf(largest));
});

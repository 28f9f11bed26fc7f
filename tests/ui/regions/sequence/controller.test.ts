// @vitest-environment happy-dom
/** The sequence diagram does no work for a paint that changes nothing. */
import { expect, test, vi } from 'vitest';
import { ENGLISH } from '../../../../src/i18n/index.ts';
import { createAppServices } from '../../../../src/ui/core/appContext.tsx';
import { createSettings } from '../../../../src/ui/core/stores/settings.ts';
import { createController } from '../../../../src/ui/regions/sequence/controller.ts';
import { diagramLabels } from '../../../../src/ui/regions/sequence/labels.ts';
import { createSceneRun } from '../../inlineRun.ts';

test('the burst is searched for again only after the playhead has passed an event', () => {
  const run = createSceneRun('open');
  const app = createAppServices(document.documentElement, createSettings(undefined), run, () => run);
  app.scheduler.attach(undefined);
  vi.spyOn(app.tokens, 'fontWidthFactor').mockReturnValue(1);
  const controller = createController(app);
  const canvas = document.createElement('canvas');
  const size = { width: 800, height: 400, pixelRatio: 1 };
  const labels = diagramLabels(ENGLISH);
  // The search reads the filter.
  const { filter } = app.sequence.getState();
  const readFilter = vi.fn(() => filter.hidden);
  app.sequence.setState({ filter: Object.defineProperty({ ...filter }, 'hidden', { get: readFilter }) });

  controller.paint(canvas, size, labels);
  readFilter.mockClear();
  controller.paint(canvas, size, labels);
  expect(readFilter).not.toHaveBeenCalled();
  run.seek(1_600_000);
  controller.paint(canvas, size, labels);
  expect(controller.painted()?.input.range.from).toBeLessThan(1_600_000);
});

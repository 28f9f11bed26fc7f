/** An exported image takes its arrangement and its state from the page. */
import { expect, it } from 'vitest';
import { keptStateOf } from '../../../../src/ui/core/keptState.ts';
import { createSettings } from '../../../../src/ui/core/stores/settings.ts';
import { userStateOf } from '../../../../src/ui/core/stores/userState.ts';
import { createImageApp, freezePage } from '../../../../src/ui/features/imageExport/freezePage.ts';
import { arrangeImage, IMAGE_LAYOUTS } from '../../../../src/ui/features/imageExport/imageArrangement.ts';
import { LAPTOP, PHONE, visit } from '../../core/arrangement/page.ts';

it.each(IMAGE_LAYOUTS)('arranges %s on a phone as on a laptop', (layout) => {
  expect(arrangeImage(freezePage(visit(PHONE)), layout)).toEqual(arrangeImage(freezePage(visit(LAPTOP)), layout));
});

it('follows the choices on the page, except the maximized region', () => {
  const page = visit();
  page.dispatch({ type: 'set', viewMode: 'simple', view: 'store', storeMember: 2, maximized: 'stage' });
  const frozen = freezePage(page);
  const { drawn, disclosure } = page.shown();
  expect(arrangeImage(frozen, 'whole')).toMatchObject({
    disclosure,
    storeMember: 2,
    desktop: { grid: 'columns', column: 'store' },
  });
  expect(arrangeImage(frozen, 'whole').drawn).toEqual(drawn);
  expect(arrangeImage(frozen, 'log')).toMatchObject({ hasData: true, desktop: { grid: 'maximized', column: 'log' } });
});

it('has the state of the page, and cannot change it', () => {
  const page = visit();
  page.pageState.setState({ showsProgress: true });
  userStateOf(page.runs.getState().run).setState({ clearedAt: 5 });
  keptStateOf(page).keep('log.isZoomed', () => true);
  const frozen = freezePage(page);
  const image = createImageApp(frozen, arrangeImage(frozen, 'whole'), page.root, createSettings(undefined));
  expect(image.pageState.getState().showsProgress).toBe(true);
  expect(userStateOf(frozen.run).getState().clearedAt).toBe(5);
  expect(keptStateOf(image).restoredOr('log.isZoomed', false)).toBe(true);
  image.pageState.getState().followKey('other');
  expect(page.pageState.getState().followedKey).not.toBe('other');
});

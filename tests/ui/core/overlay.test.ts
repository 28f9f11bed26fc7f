/** The overlay store: exclusive dialogs replace each other, and every other overlay stays open until it is closed. */
import { expect, it } from 'vitest';
import { createOverlayStore } from '../../../src/ui/core/stores/overlay.ts';

it('replaces an exclusive dialog, and leaves banners and error dialogs open', () => {
  const store = createOverlayStore();
  const { open, close } = store.getState();
  open('tutorialBar', { number: 3 });
  open('savedRuns');
  open('openError', { name: 'a.json', error: { code: 'unreadable', message: 'gone' } });
  expect(Object.keys(store.getState().opened)).toEqual(['tutorialBar', 'savedRuns', 'openError']);
  open('share');
  close('savedRuns');
  close('openError');
  open('tutorialBar', { number: 4 });
  expect(store.getState().opened).toEqual({ tutorialBar: { number: 4 }, share: {} });
});

/** The overlay store: exclusive dialogs replace each other, and every other overlay stays open until it is closed. */
import { expect, it } from 'vitest';
import { createOverlayStore } from '../../../src/ui/core/stores/overlay.ts';

it('replaces an exclusive dialog, and leaves banners and error dialogs open', () => {
  const store = createOverlayStore();
  const { open, close } = store.getState();
  open('unknownLink', { kind: 'lab', id: '3' });
  open('savedRuns');
  open('openError', { name: 'a.json', error: { code: 'unreadable', message: 'gone' } });
  expect(Object.keys(store.getState().opened)).toEqual(['unknownLink', 'savedRuns', 'openError']);
  open('share');
  close('savedRuns');
  close('openError');
  open('unknownLink', { kind: 'lab', id: '4' });
  expect(store.getState().opened).toEqual({ unknownLink: { kind: 'lab', id: '4' }, share: {} });
});

// @vitest-environment happy-dom
/** A click goes to the pressed control if the page, and not the pointer, has moved. */
import { act } from 'react';
import { expect, it, vi } from 'vitest';
import { useClickGuard } from '../../../../src/ui/core/pointer/useClickGuard.ts';
import { createTestRoot } from '../../testRoot.ts';

const PRESS = { bubbles: true, cancelable: true, clientX: 10, clientY: 10, detail: 1 };
const BOX = new DOMRect(0, 0, 100, 20);
const MOVED = new DOMRect(0, 50, 100, 20);

function Buttons({ onClick }: { readonly onClick: (name: string) => void }) {
  useClickGuard();
  return ['pressed', 'other'].map((name) => <button key={name} id={name} type="button" onClick={() => onClick(name)} />);
}

it.each([
  ['the control has moved, and the mouse clicks the common ancestor', MOVED, 'body', {}, ['pressed']],
  ['the control has moved, and a tap hits another', MOVED, '#other', {}, ['pressed']],
  ['the control has moved, and still gets the click', MOVED, '#pressed', {}, ['pressed']],
  ['the pointer has moved too', MOVED, 'body', { clientY: 30 }, []],
  ['the control is covered, as by the backdrop of its menu', BOX, 'body', {}, []],
  ['the control is hidden', new DOMRect(), 'body', {}, []],
  ['the keyboard activates another', MOVED, '#other', { detail: 0 }, ['other']],
])('%s', async (_, box, target, release, expected) => {
  const clicked: string[] = [];
  const root = createTestRoot(document.body.appendChild(document.createElement('div')));
  await act(async () => root.render(<Buttons onClick={(name) => clicked.push(name)} />));
  const measure = vi.spyOn(Element.prototype, 'getBoundingClientRect').mockReturnValue(BOX);
  document.querySelector('#pressed')?.dispatchEvent(new PointerEvent('pointerdown', PRESS));
  measure.mockReturnValue(box);
  document.querySelector(target)?.dispatchEvent(new MouseEvent('click', { ...PRESS, ...release }));
  expect(clicked).toEqual(expected);
});

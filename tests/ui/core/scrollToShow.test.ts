// @vitest-environment happy-dom
/** Which box scrolls to show an element, and how far. */
import { expect, it, onTestFinished } from 'vitest';
import { scrollToShow } from '../../../src/ui/core/rendering/scrollToShow.ts';

function addBox(parent: Element, overflowY: string): Element {
  const box = parent.appendChild(document.createElement('div'));
  onTestFinished(() => box.remove());
  box.style.overflowY = overflowY;
  box.scrollTop = 200;
  return Object.defineProperties(box, { clientHeight: { value: 100 }, scrollHeight: { value: 1000 } });
}

it.each([
  ['in view', 40, 20, 200],
  ['above', -30, 20, 170],
  ['below', 150, 20, 270],
  ['taller than the box', 150, 300, 350],
])('scrolls only the nearest scrolling box for an element that is %s', (_, top, height, expected) => {
  const outer = addBox(document.body, 'auto');
  const list = addBox(outer, 'auto');
  const clipped = addBox(list, 'hidden');
  const row = clipped.appendChild(document.createElement('p'));
  row.getBoundingClientRect = () => new DOMRect(0, top, 0, height);
  scrollToShow(row);
  expect([outer.scrollTop, list.scrollTop, clipped.scrollTop]).toEqual([200, expected, 200]);
});
